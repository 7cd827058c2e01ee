// Tells many sockets of one core the same thing. A notice is one buffer that all of them share; who cannot take it now
// skips to the newest later (bulletin.hpp). The sockets stand in a compact ring that is walked in slices, so that a
// receipt never waits for a whole round. Each slice takes what is newest then: of ten thousand phones the last gets a
// tally that is as fresh as the first one's was. A socket may also follow one topic, whose newest notice it then gets
// in the same rounds, and in the same send as its other news.
#pragma once

#include "server/net/bulletin.hpp"
#include "server/net/core.hpp"
#include "server/net/topic_notices.hpp"

#include <chrono>
#include <cstdint>
#include <optional>
#include <string_view>
#include <vector>

namespace sawt::net {

class socket_loop;
class websocket;

// One buffer for all cores: the text in its WebSocket frame.
frame framed(std::string_view text);

// It ends before the io_context of its sockets does.
class fan_out {
public:
    // Notices with a subject go round at most once in `pace`; what comes meanwhile replaces them, and costs nobody
    // anything. The others never wait.
    void set_pace(std::chrono::milliseconds pace) { pace_ = pace; }

    // Such a round takes at least this long, so that it is no burst on a network that the sockets share.
    void set_spread(std::chrono::milliseconds spread) { spread_ = spread; }

    // On a busy core, such a round is spread over more time (load_control.hpp), up to this limit. At first it is zero.
    // A higher limit applies only after the next whole round, which can carry a warning.
    void set_interval_limit(std::chrono::milliseconds limit);

    // The time from one round to the next that the load asks for, and the time that is in effect.
    std::chrono::milliseconds wanted_interval() const;
    std::chrono::milliseconds interval() const;

    // From now on. A socket listens to one fan_out; it leaves by itself when it closes.
    void add(websocket& who);
    void remove(websocket& who);

    // `text` is framed(); of a subject only the newest counts, also for the followers of a topic.
    void tell(std::string_view subject, frame text);

    // Replaces what this listener follows. It gets the topic's newest notice at once, and the next one too unless many
    // begin to follow together.
    void follow(websocket& who, topic_id topic);

    // Replaces the topic's notice.
    void tell_followers(topic_id topic, std::string_view subject, frame text);

    // Sends everything that was told so far at full speed.
    void hurry();

    // How many do not take what waits for them.
    std::size_t behind() const { return behind_; }

private:
    friend class websocket;

    // How far a socket has read.
    struct position {
        bulletin::mark common;
        bulletin::mark followed;
    };

    struct place {
        websocket* who;
        topic_id topic;
        position seen;
        int descriptor;       // -1: not by a plain send, since something waits there, or the socket encrypts
        std::uint32_t round;  // the last that came by
        bool owed = false;    // something waited there when it did: the news follows by itself
    };

    void start_round(bool is_urgent);
    void begin(moment at);
    void begin_in_time(bool has_waited);
    void go_on(socket_loop& on, int yields);
    void walk(socket_loop& on);
    moment::duration send_spacing(socket_loop& on) const;
    void walk_later(socket_loop& on, moment::duration after_last);
    bool cancel_pause();

    void send_now(websocket& who);
    frame news_after(bulletin::mark seen, const topic_notices::notice* followed);

    // What it has not seen, and now has. Null where there is nothing, and for who has missed what had to be read, and
    // is told that it is behind.
    frame take_news(websocket& who);
    frame take_owed(websocket& who);  // the same, for whom the round has passed by
    bool must_read(const websocket& who) const;
    void set_waiting(websocket& who, bool waits);  // while it waits, the walk passes it by

    std::vector<place> places_;
    bulletin notices_;
    topic_notices topics_;
    std::vector<websocket*> new_followers_;  // they get their topic's next notice ahead of the round
    std::size_t cursor_ = 0;
    std::size_t steps_left_ = 0;
    std::size_t waiting_ = 0;  // who has something to be sent that is not with the kernel yet
    std::size_t behind_ = 0;   // of these, for whom the kernel takes nothing more
    bool walking_ = false;
    bool resting_ = false;  // something is to be told when rest_ ends
    std::uint32_t round_ = 0;
    position told_{};  // what was newest when the round began: everybody has as much when it ends
    std::chrono::milliseconds pace_{0};
    std::chrono::milliseconds spread_{0};
    moment next_round_{};
    std::optional<core_timer> rest_;

    std::size_t round_start_ = 0;  // the cursor then
    bool is_urgent_ = false;       // this round
    std::chrono::milliseconds limit_{0};
    std::chrono::milliseconds limit_after_round_{0};
    std::chrono::milliseconds newest_limit_{0};
    moment next_slice_{};
    std::optional<core_timer> pause_;  // between two slices
};

}  // namespace sawt::net
