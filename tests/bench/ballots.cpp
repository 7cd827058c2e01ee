// What a ballot costs from the text of its message to the text of its receipt, without sockets: `bench_ballots
// [ballots] [memory|sqlite]`. Voters with several ballots in flight speak through read_message, the room and
// log_writer, and each receipt brings the next ballot. It prints figures and judges none: on a shared machine only the
// processor time of the two threads means something, and figures of one run beside each other.
#include "server/log/log_writer.hpp"
#include "server/room/room.hpp"
#include "tests/bench/live_bytes.hpp"
#include "tests/log/scratch.hpp"

#include <algorithm>
#include <array>
#include <atomic>
#include <chrono>
#include <cstdio>
#include <cstdlib>
#include <ctime>
#include <mutex>
#include <string_view>

using namespace sawt;
using namespace sawt::log::test;
using room::member_id;

namespace {

constexpr const char* code = "482913";

// In canonical form, as entry 1 keeps it. A sample that exists for this measurement only.
constexpr const char* agenda_text =
    R"({"groups":[{"id":"designers","name":"Designers"},{"id":"manufacturers","name":"Manufacturers"},{"id":"tanneries","name":"Tanneries"}],)"
    R"("items":[{"id":"priorities","kind":"vote","method":"dots","options":[{"id":"A","text":"A"},{"id":"B","text":"B"},{"id":"C","text":"C"},{"id":"D","text":"D"},)"
    R"({"id":"E","text":"E"},{"id":"F","text":"F"}],"params":{"cap":3,"dots":5},"title":"Priorities"}],"languages":["en"],"sample":true,"sawt":1,"title":"Sample for a measurement"})";

constexpr std::array groups{"designers", "manufacturers", "tanneries"};

// Of this thread, in microseconds.
double thread_us() {
    timespec now{};
    ::clock_gettime(CLOCK_THREAD_CPUTIME_ID, &now);
    return static_cast<double>(now.tv_sec) * 1e6 + static_cast<double>(now.tv_nsec) / 1e3;
}

double seconds_since(std::chrono::steady_clock::time_point start) {
    return std::chrono::duration<double>(std::chrono::steady_clock::now() - start).count();
}

// The room's home, as server/hall makes one: one batch is with the log at a time, and what comes meanwhile is the next.
class home final : public room::room_port {
public:
    home(log::event_log& log, std::uint32_t voters)
        : voters_(voters),
          tokens_(voters + 1),
          writer_(log),
          room_(core::identity({"facilitator-key", "stage-key", "organiser-key", "secret", ""}), *this, 100'000'000) {
        const auto first = log.found({code, "{}"}, {code, agenda_text}, morning).value();
        room_.replay(std::get<entry>(read_entry(first.line)), first.leaf);
        say(0, R"({"type":"hello","role":"facilitator","key":"facilitator-key"})");
        say(0, R"({"type":"act","id":"open-0001","do":"open","item":"priorities"})");
        finish();
    }

    void append(log::proposal what) override {
        batch_.push_back(std::move(what));
        if (!writing_) submit();
    }
    void keep_key(const core::round_id&, const std::optional<core::sealing_key>&) override {}  // no vote here is secret
    void welcome(member_id to, core::role, std::string text) override {
        bytes_out_ += text.size();
        if (auto& token = tokens_[to.number]; token[0] == 0 && to.number != 0)
            text.copy(token.data(), token.size(), text.find("\"token\":\"") + 9);
    }
    void subscribe_to_questions(member_id) override {}
    void broadcast_questions(room::frame) override {}
    void reply(member_id to, std::string text) override {
        bytes_out_ += text.size();
        if (text.find("\"receipt\"") == text.npos) std::exit((std::printf("not a receipt: %s\n", text.c_str()), 1));
        ++receipts_;
        if (to.number != 0) free_.push_back(static_cast<std::uint32_t>(to.number));
    }
    void broadcast(core::role, const std::string&, room::frame text) override { bytes_out_ += text->size(); }
    void count(room::count_key, std::shared_ptr<const round_votes>) override {}
    room::random_bytes random() override {
        room::random_bytes bytes{};
        ++made_;
        std::copy_n(reinterpret_cast<const unsigned char*>(&made_), sizeof made_, bytes.begin());
        return bytes;
    }
    std::size_t behind() override { return 0; }
    std::int64_t stopwatch_us() override { return 0; }
    void dismiss(member_id, std::string_view, core::language) override {}

    void say(std::uint64_t who, std::string_view text) { room_.say({0, who}, core::read_message(text), now_ms_); }

    // With the token of an earlier call, a phone that comes back.
    void greet_all() {
        for (std::uint32_t who = 1; who <= voters_; ++who) {
            const auto& kept = tokens_[who];
            const std::string token =
                kept[0] == 0 ? std::string{} : R"("token":")" + std::string(kept.data(), kept.size()) + R"(",)";
            say(who,
                R"({"type":"hello","role":"voter",)" + token + R"("group":")" + groups[who % groups.size()] + "\"}");
        }
        finish();
    }
    void leave_all() {
        for (std::uint32_t who = 1; who <= voters_; ++who) room_.leave({0, who});
    }

    void vote(std::uint64_t ballots, std::uint32_t in_flight) {
        receipts_ = 0;
        free_.clear();
        for (std::uint32_t round = 0; round < in_flight; ++round)
            for (std::uint32_t who = 1; who <= voters_; ++who) free_.push_back(who);
        std::uint64_t said = 0;
        std::vector<std::uint32_t> ready;
        while (receipts_ < ballots) {
            ready.swap(free_);
            for (const std::uint32_t who : ready) {
                if (said == ballots) break;
                say(who, next_cast(++said));
                if (said % 64 == 0) take_answer();
            }
            ready.clear();
            if (free_.empty() || said == ballots) wait_for_answer();
        }
    }

    // All that was said is in the log, and answered.
    void finish() {
        while (writing_) wait_for_answer();
        std::vector<log::proposal>().swap(batch_);
    }

    double log_us() const { return log_us_; }

private:
    using result = boost::system::result<std::vector<log::placed>>;

    // Different points for neighbours, as people have them.
    std::string_view next_cast(std::uint64_t n) {
        static constexpr std::string_view points[] = {R"({"A":3,"C":2})", R"({"B":1,"D":2,"F":2})", R"({"C":3})",
            R"({"A":1,"B":1,"C":1,"D":1,"E":1})", R"({"E":2,"F":3})"};
        char id[32];
        std::snprintf(id, sizeof id, "%024llu", static_cast<unsigned long long>(n));
        message_.assign(R"({"type":"cast","id":")")
            .append(id)
            .append(R"(","item":"priorities","round":1,"ballot":{"points":)")
            .append(points[n % std::size(points)])
            .append("}}");
        return message_;
    }

    void submit() {
        writing_ = true;
        const std::size_t how_many = batch_.size();
        writer_.submit(std::exchange(batch_, {}), [this, how_many](result places) {
            const std::scoped_lock lock(mutex_);
            answer_.emplace(std::move(places), how_many);
            log_us_ = thread_us();
            there_.store(true, std::memory_order_release);
            there_.notify_one();
        });
        batch_.reserve(std::min<std::size_t>(how_many, 4096));
    }

    void take_answer() {
        if (!there_.load(std::memory_order_acquire)) return;
        std::optional<std::pair<result, std::size_t>> answered;
        {
            const std::scoped_lock lock(mutex_);
            answered.swap(answer_);
            there_.store(false, std::memory_order_relaxed);
        }
        writing_ = false;
        if (!batch_.empty()) submit();
        room_.follow(answered->first.value(), now_ms_);
    }

    void wait_for_answer() {
        there_.wait(false, std::memory_order_acquire);
        take_answer();
    }

    const std::uint32_t voters_;
    std::int64_t now_ms_ = std::int64_t{morning} * 1000;
    std::uint64_t made_ = 0;
    std::vector<std::array<char, 34>> tokens_;  // by voter, from 1
    std::vector<std::uint32_t> free_;           // a voter for each ballot that may be sent
    std::uint64_t receipts_ = 0;
    std::uint64_t bytes_out_ = 0;
    std::string message_;
    std::vector<log::proposal> batch_;
    bool writing_ = false;

    std::mutex mutex_;
    std::optional<std::pair<result, std::size_t>> answer_;
    std::atomic<bool> there_{false};
    double log_us_ = 0;

    log::log_writer writer_;
    room::room room_;
};

void measure(const char* kind, std::uint32_t voters, std::uint32_t in_flight, std::uint64_t ballots) {
    const scratch_folder folder;
    const auto log = std::string_view(kind) == "memory" ? log::make_memory_log() : opened(folder.path / "data");
    home hall(*log, voters);
    hall.greet_all();
    hall.vote(ballots / 4, in_flight);  // so that caches are warm and files have their size
    const double room_before = thread_us(), log_before = hall.log_us();
    const auto start = std::chrono::steady_clock::now();
    hall.vote(ballots, in_flight);
    const double went_by = seconds_since(start), each = static_cast<double>(ballots);
    std::printf("%-6s log, %5u voters x %u: %7.0f ballots/s, room's thread %5.2f us, log's thread %5.2f us a ballot\n",
        kind, voters, in_flight, each / went_by, (thread_us() - room_before) / each,
        (hall.log_us() - log_before) / each);
    std::fflush(stdout);
}

// What phones cost while nothing happens, and when all of them come back at once.
void measure_phones(std::uint32_t voters) {
    const scratch_folder folder;
    const auto log = opened(folder.path / "data");
    home hall(*log, voters);
    const std::size_t before = test::live_bytes();
    hall.greet_all();
    const double bytes = static_cast<double>(test::live_bytes() - before) / voters;
    hall.vote(voters, 1);
    hall.leave_all();
    const double start = thread_us();
    hall.greet_all();
    std::printf("%u phones: %.0f bytes each, %.2f us for the welcome of one that comes back\n", voters, bytes,
        (thread_us() - start) / voters);
}

}  // namespace

int main(int argc, char** argv) {
    const std::uint64_t ballots = argc > 1 ? std::strtoull(argv[1], nullptr, 10) : 200'000;
    for (const char* kind : {"sqlite", "memory"}) {
        if (argc > 2 && std::string_view(argv[2]) != kind) continue;
        measure(kind, 200, 8, ballots);
        measure(kind, 5000, 1, ballots);
    }
    measure_phones(10'000);
}
