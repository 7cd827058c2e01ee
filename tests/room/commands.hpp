// Short ways to drive a room on the bench with JSON values. Each call gets a new message id and flushes the log.
#pragma once

#include "tests/room/bench.hpp"

namespace sawt::test {

inline json last_answer(bench& on, member_id who, const std::string& id) {
    json answer;
    for (const json& one : on.clients[who].got)
        if (one.value("id", "") == id) answer = one;
    return answer;
}

// Returns the receipt or the refusal.
inline json send(bench& on, member_id who, json message) {
    message.emplace("id", "message-" + std::to_string(on.hall.state().last()) + "-" + std::to_string(++on.made));
    on.says(who, message.dump());
    on.flush();
    return last_answer(on, who, message["id"]);
}

inline json command(bench& on, member_id who, json members) {
    members["type"] = "act";
    return send(on, who, std::move(members));
}

inline void must_run(bench& on, member_id who, const json& members) {
    const json answer = command(on, who, members);
    INFO(members << " -> " << answer);
    REQUIRE(answer["type"] == "receipt");
}

inline json vote(bench& on, member_id who, const std::string& item, const json& ballot, int round = 1) {
    return send(on, who, {{"type", "cast"}, {"item", item}, {"round", round}, {"ballot", ballot}});
}

// The same number is the same phone.
inline std::string phone_secret(int number) {
    const std::string digits = std::to_string(number);
    return std::string(32 - digits.size(), 'a') + digits;
}

inline member_id phone(bench& on, int number, json more = json::object()) {
    more.update({{"type", "hello"}, {"role", "voter"}, {"token", phone_secret(number)}});
    const member_id id = on.joins(more.dump());
    on.flush();
    return id;
}

inline member_id projector(bench& on) { return on.joins(R"({"type":"hello","role":"stage","key":"stage-key"})"); }

inline bool has_heard(bench& on, member_id who, const std::string& text) {
    return json(on.clients[who].got).dump().find(text) != std::string::npos;
}

inline std::string agenda_with(const char* items, const json& more = json::object()) {
    json file{{"sawt", 1}, {"title", "Sample"}, {"languages", json::array({"ar", "en"})},
        {"settings", {{"group_limit", 1}}}, {"items", json::parse(items)}};
    file.merge_patch(more);
    return file.dump();
}

}  // namespace sawt::test
