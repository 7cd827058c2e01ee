// A room on a bench: its log answers when the test says so, and its clients remember what they were sent.
#pragma once

#include "server/room/room.hpp"
#include "tests/catch.hpp"

#include <sawt/log_format.hpp>

#include <nlohmann/json.hpp>

#include <map>

namespace sawt::test {

using nlohmann::json;
using room::member_id;

inline constexpr const char* plan =
    R"({"groups":[{"id":"designers","name":"المصممون"},{"id":"tanneries","name":"المدابغ"}],"items":[
  {"id":"hello","kind":"slide","title":"أهلا"},
  {"id":"priorities","kind":"vote","method":"dots","options":[{"id":"a","text":"أ"},{"id":"b","text":"ب"}],"params":{"cap":3,"dots":5},"title":"أولويات"}],
  "languages":["ar","en"],"sawt":1,"title":"ورشة"})";

struct bench : room::room_port {
    struct client {
        std::optional<core::role> as;
        std::vector<json> got;
        std::string dismissed;
        bool follows_questions = false;
    };

    std::unique_ptr<log::event_log> log = log::make_memory_log();
    std::map<core::round_id, core::sealing_key> kept_keys;  // of secret votes
    std::vector<std::pair<core::round_id, std::optional<core::sealing_key>>> keys_asked;
    core::identity who_is_who{{"facilitator-key", "stage-key", "organiser-key", "secret", "", false, kept_keys}};
    room::room hall{who_is_who, *this};
    std::map<member_id, client> clients;
    std::vector<log::proposal> proposed;
    std::int64_t now = 1795507200000;
    std::uint64_t made = 0;
    std::int64_t watch = 0;
    unsigned char random_calls = 0;
    std::int64_t count_takes_us = 10;
    std::vector<std::pair<room::count_key, std::shared_ptr<const round_votes>>> elsewhere;

    explicit bench(const std::string& agenda = plan) {
        const auto first = log->found({"482913", "{}"}, {"482913", agenda, log_format_max}, 1795507200);
        hall.replay(std::get<entry>(read_entry(first->line)), first->leaf);
        hall.move_to({{"u:80", R"({"url":"u"})", R"({"phone":"p"})"}, {"v:80", R"({"url":"v"})", R"({"phone":"q"})"}});
    }

    // The same workshop after a crash: what the log had by then, and the keys that were on the disk.
    bench(std::vector<std::string> lines, std::map<core::round_id, core::sealing_key> keys)
        : kept_keys(std::move(keys)) {
        for (const std::string& line : lines) {
            const entry one = std::get<entry>(read_entry(line));
            if (const auto* made_by = std::get_if<workshop_made>(&one.what))
                REQUIRE(log->found({"482913", "{}"}, *made_by, one.at).has_value());
            else
                REQUIRE(log->append(std::vector{
                                        log::proposal{"482913", one.at, std::make_shared<const keyed_event>(one.what)}})
                            .has_value());
            hall.replay(one, leaf_hash(line));
        }
        hall.move_to({{"u:80", R"({"url":"u"})", R"({"phone":"p"})"}});
    }

    std::vector<std::string> lines() const {
        std::vector<std::string> all;
        REQUIRE(log->follow("482913", 1, UINT64_MAX, [&](log::stored_entry&& one) { all.push_back(one.line); })
                    .has_value());
        return all;
    }

    void keep_key(const core::round_id& of, const std::optional<core::sealing_key>& key) override {
        keys_asked.emplace_back(of, key);
    }
    void append(log::proposal what) override { proposed.push_back(std::move(what)); }
    void welcome(member_id to, core::role as, std::string text) override {
        clients[to].as = as;
        clients[to].follows_questions = false;
        clients[to].got.push_back(json::parse(text));
    }
    void subscribe_to_questions(member_id voter) override { clients[voter].follows_questions = true; }
    void broadcast_questions(room::frame text) override {
        for (auto& [id, one] : clients)
            if (one.follows_questions && one.dismissed.empty()) one.got.push_back(json::parse(*text));
    }
    void reply(member_id to, std::string text) override { clients[to].got.push_back(json::parse(text)); }
    void broadcast(core::role to, const std::string&, room::frame text) override {
        for (auto& [id, one] : clients)
            if (one.as == to && one.dismissed.empty()) one.got.push_back(json::parse(*text));
    }
    void count(room::count_key of, std::shared_ptr<const round_votes> votes) override {
        elsewhere.emplace_back(std::move(of), std::move(votes));
    }
    room::random_bytes random() override {
        room::random_bytes bytes{};
        bytes[0] = ++random_calls;
        return bytes;
    }
    std::size_t behind() override { return 0; }
    std::int64_t stopwatch_us() override { return watch += count_takes_us; }
    void dismiss(member_id who, std::string_view reason, core::language) override { clients[who].dismissed = reason; }

    // The other thread counts all that waits.
    void count_all() {
        for (const auto& [of, votes] : std::exchange(elsewhere, {}))
            hall.counted(of, sawt::count(*votes), count_takes_us);
    }

    // The log writes all that waits.
    void flush() {
        while (!proposed.empty() || !keys_asked.empty()) {
            for (const auto& [of, key] : std::exchange(keys_asked, {})) {
                kept_keys.erase(of);
                if (key) kept_keys.emplace(of, *key);
                hall.key_kept(of, true, now);
            }
            if (proposed.empty()) continue;
            const auto batch = std::exchange(proposed, {});
            const auto places = log->append(batch);
            REQUIRE(places.has_value());
            hall.follow(*places, now);
        }
    }
    void fail() {
        proposed.clear();
        hall.not_saved(now);
    }
    void pass(std::int64_t ms) {
        for (const std::int64_t until = now + ms; now < until;) {
            now += room::room::tick_ms;
            hall.tick(now);
        }
    }

    member_id joins(const std::string& hello) {
        const member_id id{0, ++made};
        says(id, hello);
        return id;
    }
    member_id voter(const std::string& group = "tanneries") {
        return joins(R"({"type":"hello","role":"voter","group":")" + group + "\"}");
    }
    member_id facilitator() {
        return joins(R"({"type":"hello","role":"facilitator","key":"facilitator-key","lang":"en"})");
    }
    void says(member_id who, const std::string& text) { hall.say(who, core::read_message(text), now); }
    void acts(member_id who, const std::string& id, const std::string& members) {
        says(who, R"({"type":"act","id":")" + id + R"(",)" + members + "}");
    }
    void casts(member_id who, const std::string& id, const std::string& ballot, int round = 1) {
        says(who,
            R"({"type":"cast","id":")" + id + R"(","item":"priorities","round":)" + std::to_string(round) +
                R"(,"ballot":)" + ballot + "}");
    }

    std::vector<json> got(member_id who, const std::string& type) {
        std::vector<json> all;
        for (const json& one : clients[who].got)
            if (one["type"] == type) all.push_back(one);
        return all;
    }
    json last(member_id who, const std::string& type) {
        const auto all = got(who, type);
        REQUIRE_FALSE(all.empty());
        return all.back();
    }
    void forget() {
        for (auto& [id, one] : clients) one.got.clear();
    }
    void open() {
        const member_id desk = facilitator();
        acts(desk, "open-1-1", R"("do":"open","item":"priorities")");
        flush();
    }
};

}  // namespace sawt::test
