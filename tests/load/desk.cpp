#include "tests/load/desk.hpp"

#include "tests/load/talk.hpp"

#include <algorithm>
#include <fstream>
#include <random>
#include <sstream>
#include <stdexcept>

#include <nlohmann/json.hpp>

namespace sawt::load {

namespace {

using nlohmann::json;

constexpr std::size_t different_ballots = 64;

void make_workshop(options& asked) {
    std::ifstream file(asked.agenda);
    std::ostringstream agenda;
    agenda << file.rdbuf();
    if (!file || agenda.str().empty()) throw std::runtime_error(asked.agenda + " cannot be read");
    const json made = json::parse(talk(asked.server).request("POST", "/api/workshops", asked.admin_key, agenda.str()));
    asked.code = made.at("code").get<std::string>();
    asked.key = made.at("keys").at("facilitator").get<std::string>();
}

// The n-th of many ballots that the rules of the item allow.
json ballot_of(const json& item, std::size_t n) {
    const std::string method = item.at("method").get<std::string>();
    const json& options = item.at("options");
    const json& params = item.at("params");
    const auto option = [&](std::size_t i) { return options[i % options.size()].at("id").get<std::string>(); };
    if (method == "plurality") return {{"choice", option(n)}};
    if (method == "approval") return {{"approve", {option(n)}}};
    if (method == "score") return {{"scores", {{option(n), params.value("min", 0) + static_cast<int>(n % 2)}}}};
    if (method != "dots")
        throw std::runtime_error("phones vote on dots, plurality, approval and score, not on " + method +
            ": name an agenda whose first vote is one of them");
    // All dots, as even as they go, from the n-th option on.
    const std::size_t dots = params.value("dots", std::size_t{1}), cap = params.value("cap", dots);
    json points = json::object();
    for (std::size_t given = 0, i = n; given < dots && points.size() < options.size(); ++i) {
        const std::size_t here = std::min({cap, dots - given, 1 + n % 3});
        points[option(i)] = here;
        given += here;
    }
    return {{"points", points}};
}

class desk {
public:
    explicit desk(const options& asked) : talk_(asked.server) {
        talk_.upgrade("/ws/" + asked.code, "Sec-WebSocket-Protocol: sawt.1\r\n");
        talk_.say(json{{"type", "hello"}, {"role", "facilitator"}, {"key", asked.key}, {"lang", "en"}}.dump());
        workshop_ = next("welcome").at("workshop");
    }

    const json& groups() const { return workshop_.at("groups"); }

    json first_vote() const {
        for (const json& item : workshop_.at("items"))
            if (item.at("kind") == "vote") return item;
        throw std::runtime_error("the workshop has no vote");
    }

    void act(const std::string& what, const std::string& item) {
        std::random_device random;
        const std::string id = "load-" + std::to_string(random()) + "-" + what;
        talk_.say(json{{"type", "act"}, {"id", id}, {"do", what}, {"item", item}}.dump());
        next("receipt");
    }

private:
    json next(const std::string& type) {
        for (;;) {
            json message = json::parse(talk_.hear());
            if (message.at("type") == "change") take_change(message.at("items"));
            if (message.at("type") == type) return message;
            if (message.at("type") == "refused" || message.at("type") == "bye")
                throw std::runtime_error("the server refuses the facilitator: " + message.dump());
        }
    }

    void take_change(const json& changed) {
        for (const json& item : changed)
            for (json& known : workshop_.at("items"))
                if (known.at("id") == item.at("id")) known = item;
    }

    talk talk_;
    json workshop_;
};

}  // namespace

void open_vote(options& asked) {
    if (!asked.agenda.empty()) make_workshop(asked);
    if (asked.code.empty() || asked.key.empty())
        throw std::runtime_error("name a workshop: --ready FILE, --code with --key, or an --agenda to make one of");
    desk facilitator(asked);
    const json item = facilitator.first_vote();
    asked.vote.code = asked.code;
    asked.vote.item = item.at("id").get<std::string>();
    for (const json& group : facilitator.groups()) asked.vote.groups.push_back(group.at("id").get<std::string>());
    for (std::size_t i = 0; i < different_ballots; ++i)
        asked.vote.ballots.push_back(R"(","item":")" + asked.vote.item + R"(","round":)" + item.at("round").dump() +
            R"(,"ballot":)" + ballot_of(item, i).dump() + "}");
    if (item.at("status") != "open") facilitator.act("open", asked.vote.item);
    if (!facilitator.first_vote().at("revealed").get<bool>()) facilitator.act("reveal", asked.vote.item);
}

void close_vote(const options& asked) { desk(asked).act("close", asked.vote.item); }

}  // namespace sawt::load
