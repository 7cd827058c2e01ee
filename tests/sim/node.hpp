// A real room as one node of several. Nothing happens to it by itself: the simulation says when it writes, looks,
// counts and ticks, and what becomes of what it wrote.
#pragma once

#include "server/room/room.hpp"

#include <random>

namespace sawt::sim {

inline const std::string code = "482913";

// What all nodes share.
struct world {
    std::mt19937_64 dice;
    std::unique_ptr<log::event_log> log = log::make_memory_log();
    std::vector<log::placed> entries{};  // all of them, as another node reads them
    std::map<core::round_id, core::sealing_key> keys{};
    std::function<void(std::uint64_t client, const std::string& text)> hear{};
    std::function<void(std::uint64_t client, const std::string& text)> welcomed{};
    std::function<void(std::uint64_t client)> dismissed{};  // without it, a dismissal is a failure
    std::int64_t now = 1795507200000;
    bool is_shared = false;
    bool counts_slowly = false;
    bool forgets_keys = false;  // the control: a log that keeps the same ballot twice

    std::size_t below(std::size_t n) { return dice() % n; }
};

enum class fate : std::uint8_t { kept, kept_unknown, lost };

class node final : private room::room_port {
public:
    explicit node(world& in)
        : its(core::identity({"desk", "stage", "records", "secret", "", false, in.keys}), *this), in_(in) {
        for (const log::placed& one : in.entries) its.replay({one.at.number, one.time, one.what->what()}, one.at.leaf);
        look();
    }

    void look() {
        if (its.state().last() < in_.entries.size())
            its.follow(std::span(in_.entries).subspan(its.state().last()), in_.now);
        if (!in_.is_shared) return;
        its.take_round_keys(in_.keys);
        its.confirmed(looked_ = in_.now, in_.now);
    }

    void write(fate is) {
        for (const auto& [round, key] : std::exchange(errands_, {})) {
            if (is != fate::lost && key) in_.keys.emplace(round, *key);
            if (is != fate::lost && !key) in_.keys.erase(round);
            if (is == fate::kept) look();
            its.key_kept(round, is == fate::kept, in_.now);
        }
        auto batch = std::exchange(proposed_, {});
        if (batch.empty()) return;
        if (is == fate::kept) look();
        if (in_.forgets_keys)
            for (log::proposal& one : batch)
                one.what = std::make_shared<const keyed_event>(one.what->what(), once_digest{});
        const auto places = is == fate::lost ? std::vector<log::placed>{} : in_.log->append(batch).value();
        for (const log::placed& one : places)
            if (!one.repeated) in_.entries.push_back({one.at, false, one.time, log::keyed(one.what->what())});
        if (is == fate::kept) return its.follow(places, in_.now);
        its.not_saved(in_.now);
    }

    void tick() {
        for (const auto& [of, votes] : std::exchange(counting_, {})) its.counted(of, sawt::count(*votes), takes_us());
        if (in_.is_shared) its.confirmed(looked_, in_.now);
        its.tick(in_.now);
    }

    bool has_work() const {
        return !proposed_.empty() || !errands_.empty() || !counting_.empty() || its.has_news() ||
            its.state().last() < in_.entries.size();
    }

    room::room its;
    std::map<std::string, room::frame> at_desks;  // the newest of each subject

private:
    std::int64_t takes_us() const { return in_.counts_slowly ? 10'000 : 10; }

    void append(log::proposal what) override { proposed_.push_back(std::move(what)); }
    void keep_key(const core::round_id& of, const std::optional<core::sealing_key>& key) override {
        errands_.emplace_back(of, key);
    }
    void welcome(room::member_id to, core::role, std::string text) override {
        if (in_.welcomed) in_.welcomed(to.number, text);
    }
    void subscribe_to_questions(room::member_id) override {}
    void broadcast_questions(room::frame) override {}
    void reply(room::member_id to, std::string text) override { in_.hear(to.number, text); }
    void broadcast(core::role to, const std::string& subject, room::frame text) override {
        if (to == core::role::facilitator) at_desks[subject] = std::move(text);
    }
    void count(room::count_key of, std::shared_ptr<const round_votes> votes) override {
        counting_.emplace_back(std::move(of), std::move(votes));
    }
    room::random_bytes random() override {
        room::random_bytes bytes;
        for (unsigned char& one : bytes) one = static_cast<unsigned char>(in_.dice());
        return bytes;
    }
    std::int64_t stopwatch_us() override { return watch_ += takes_us(); }
    std::size_t behind() override { return 0; }
    void dismiss(room::member_id who, std::string_view reason, core::language) override {
        if (in_.dismissed) return in_.dismissed(who.number);
        throw std::runtime_error("somebody was sent away: " + std::string(reason));
    }

    world& in_;
    std::vector<log::proposal> proposed_;
    std::vector<std::pair<core::round_id, std::optional<core::sealing_key>>> errands_;
    std::vector<std::pair<room::count_key, std::shared_ptr<const round_votes>>> counting_;
    std::int64_t watch_ = 0, looked_ = 0;
};

}  // namespace sawt::sim
