// The phones of one thread: their connections, what they say and what they hear. The thread has one epoll, one buffer
// to read into and, where there are several, a table of descriptors of its own. All members belong to that thread until
// it has ended; then whoever joined it reads the figures.
#pragma once

#include "server/auth/channel.hpp"
#include "tests/load/arrivals.hpp"
#include "tests/load/course.hpp"
#include "tests/load/dialect.hpp"
#include "tests/load/ledger.hpp"
#include "tests/load/options.hpp"
#include "tests/load/pace.hpp"

#include <array>
#include <functional>
#include <memory>
#include <queue>
#include <random>
#include <string>
#include <unordered_map>
#include <vector>

namespace sawt::load {

struct phone {
    enum class state : std::uint8_t { away, connecting, upgrading, upgraded, greeted, there };
    arrivals::place has;        // the newest tally it has, while it is there and reads
    std::int64_t heard_us = 0;  // or when it last asked
    std::int64_t lost_us = 0;   // since when it is away
    std::int64_t pace_us = 0;   // the interval that the server has announced
    int socket = -1;
    std::uint32_t last_ballot = no_ballot;
    std::uint32_t window_ms = 0;  // when the ten seconds began in which the server counts its messages
    std::uint16_t in_window = 0;
    std::uint8_t waiting = 0;   // ballots without an answer
    std::uint8_t failures = 0;  // to connect, since it was last there for a while
    state is = state::away;
    bool reads = true;
    bool votes_on = false;  // casts again with each receipt
};

struct traffic {
    std::uint64_t frames = 0;
    std::uint64_t bytes = 0;
    std::uint64_t tallies = 0;   // deliveries: a tally that is newer than what the phone had
    std::uint64_t repeated = 0;  // one that is not
};

class crowd {
public:
    struct share {
        std::uint32_t thread = 0;
        std::uint32_t first = 0;  // of all phones
        std::uint32_t phones = 0;
        bool publishes = false;  // has the connection that publishes, after its phones
    };

    crowd(const options& asked, const dialect& speaks, share mine, std::string_view run, course& with,
        first_arrivals& firsts);
    ~crowd();

    void run();

    // Figures, for the time after run().
    arrivals tallies;
    ledger ballots;
    traffic measured;               // from `ready` to the end of `finish`
    histogram age_us;               // how old the newest tally of a phone was when the next one came
    histogram lag_us;               // how long after the first phone of all a phone had a tally
    histogram late_us;              // how long after its time a ballot left: what this program costs the measurement
    std::uint64_t not_sent = 0;     // ballots whose phone was away, or had said as much as the server takes from one
    histogram back_us;              // from losing the connection to being welcomed again
    std::int64_t connected_us = 0;  // when the last phone was upgraded, welcomed, …
    std::int64_t welcomed_us = 0;
    std::uint64_t lost_connections = 0;  // that nobody here meant to lose
    std::uint64_t stalled = 0, stalled_closed = 0;
    std::uint32_t without_newest = 0;  // readers who lacked the last tally when the time for it was over
    std::map<std::string, std::uint64_t, std::less<>> byes;

private:
    using number = std::uint32_t;

    // crowd.cpp: the thread's course
    void enter(step next);
    bool is_through() const;
    void turn();
    void sweep();
    bool stalls(number who) const;
    void stall();
    void count_stalled();

    // crowd_links.cpp: connections
    void connect(number who);
    void connect_more();
    void ask_upgrade(number who);
    void take_upgrade(number who, std::string_view& bytes);
    void take_key(number who, std::string_view message);
    void greet(number who);
    void greet_more();
    void arrive(number who, std::int64_t stamp);
    void lose(number who, int retry_ms = -1);
    void come_back();
    void leave(number who);
    void cut();

    // crowd_hearing.cpp: what comes in
    void read(number who, bool to_the_end);
    bool take_frames(number who, std::string_view& bytes);
    void take(number who, std::string_view message);
    void take_tally(phone& one, arrivals::place which);

    // crowd_votes.cpp: what goes out
    void plan();
    void vote();
    void vote_on(number who);
    bool may_send(phone& one);
    void cast(number who);
    void cast_again(number who);
    void say(number who, std::string_view message);
    void add_frame(opcode what, std::string_view payload);
    void flush(number who);

    const options& asked_;
    const dialect& speaks_;
    const share mine_;
    course& course_;
    first_arrivals& firsts_;
    step step_ = step::connect;
    bool told_ = false;

    int epoll_ = -1;
    std::int64_t now_us_ = 0;
    std::int64_t swept_us_ = 0, began_us_ = 0;
    std::int64_t ready_us_ = 0;
    std::int64_t newest_entry_ = 0;  // that a receipt named, or that was published
    std::vector<phone> phones_;      // the publisher is the last
    std::vector<std::string> tokens_;
    std::vector<std::optional<auth::channel>> channels_;
    const auth::key_pair keys_ = auth::key_pair::random();  // one for all, which costs the server no less
    std::vector<char> buffer_;
    std::unordered_map<number, std::string> unfinished_;  // what has come in part
    std::string request_, out_, message_;
    std::minstd_rand random_;

    struct known_message {
        std::string text;
        bool is_tally = false;
        arrivals::place tally;
    };
    std::array<known_message, 4> known_;
    std::size_t newest_known_ = 0;

    struct due {
        std::int64_t at_us;
        number who;
        bool operator>(const due& other) const { return at_us > other.at_us; }
    };
    std::priority_queue<due, std::vector<due>, std::greater<>> returning_;
    number next_to_connect_ = 0, next_to_greet_ = 0;
    number connecting_ = 0, greeting_ = 0, upgraded_ = 0, there_ = 0;

    std::vector<pace> paces_;
    pace churn_;
    number next_voter_ = 0;
    traffic so_far_, at_start_;
};

}  // namespace sawt::load
