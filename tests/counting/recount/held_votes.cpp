// What the outsider is held against: one JSON object a line, {"file":…,"result":…} for small votes of every method with
// random ballots, some of them spoilt, and {"log":[…],"results":…} for workshops in which all sorts of things happen in
// any order, also what the rules refuse. The same each time.
#include "server/core/views.hpp"
#include "tests/core/every_kind.hpp"
#include "tests/counting/method_setups.hpp"

#include <sawt/ballot_box.hpp>

#include <iostream>

using namespace sawt;
using nlohmann::json;
using test::random_ballots;

namespace {

constexpr std::uint64_t votes_each = 4;  // of every set of parameters, under each way to weigh groups
constexpr std::size_t ballots_max = 14;
constexpr std::uint64_t workshops = 12;
constexpr int happenings = 500;  // in each of them

std::vector<json> weightings() {
    return {json::object(), {{"group_weights", {{"north", "3/2"}, {"south", "1/3"}, {"east", 0}}}},
        {{"group_mode", "share"}, {"group_weights", {{"north", 1}, {"south", "2/3"}, {"nobody", 5}}}}};
}

json some_ballots(random_ballots& from) {
    static const std::vector<json> groups{"", "north", "south", "east"};
    static const std::vector<json> weights{1, 1, 1, 2, "1/2", "0.1", 0, -1, "7/1000003"};
    static const std::vector<json> counts{1, 1, 2, 3, 0};
    auto list = json::array();
    for (std::size_t left = from.below(ballots_max + 1); left > 0; --left) {
        json ballot = from.any();
        if (!ballot.is_object() || !canonical(ballot)) continue;  // no file can hold what is not UTF-8
        ballot["group"] = groups[from.below(groups.size())];
        if (from.one_in(3)) ballot["weight"] = weights[from.below(weights.size())];
        if (from.one_in(3)) ballot["n"] = counts[from.below(counts.size())];
        if (from.one_in(2)) ballot["voter"] = "v" + std::to_string(from.below(6));
        list.push_back(std::move(ballot));
    }
    return list;
}

void print_votes(std::string_view method) {
    static const std::vector<std::string> ids{"B", "A", "D", "C", "F", "E"};
    std::uint64_t seed = 0;
    const auto setups = test::setups_of(method, ids);
    for (const auto& setup : setups)
        for (const json& weighting : weightings())
            for (std::uint64_t vote = 0; vote < votes_each; ++vote) {
                const auto options =
                    std::span(ids).first(test::options_taken(method, setup.params.contains("axes") ? 3 : 2 + seed % 5));
                json params = setup.params;
                params.update(weighting);
                random_ballots ballots(method, params, options, ++seed);
                json file{{"format", "sawt-count-case/1"}, {"method", method}, {"options", options}, {"params", params},
                    {"ballots", some_ballots(ballots)}};
                if (method == "delphi")
                    for (int round = 0; round < 3; ++round)
                        file["rounds"].push_back({{"ballots", some_ballots(ballots)}});
                const auto result = count_case(file);
                if (const auto* found = std::get_if<json>(&result))
                    std::cout << json{{"file", file}, {"result", *found}}.dump() << "\n";
            }
}

// A vote by name, a secret one, one whose groups weigh, and one to which more are added.
constexpr const char* plan =
    R"({"groups":[{"id":"a","name":"A","weight":"3/2"},{"id":"b","name":"B"},{"id":"c","name":"C"}],"items":[
  {"id":"dots","kind":"vote","method":"dots","options":[{"id":"x","text":"X"},{"id":"y","text":"Y"}],"params":{"cap":3,"dots":5},"title":"T"},
  {"id":"named","kind":"vote","method":"plurality","options":[{"id":"x","text":"X"},{"id":"y","text":"Y"}],"secrecy":"named","title":"T"},
  {"id":"secret","kind":"vote","method":"approval","options":[{"id":"x","text":"X"},{"id":"y","text":"Y"}],"params":{"group_weights":{}},"secrecy":"secret","title":"T"},
  {"id":"delphi","kind":"vote","method":"delphi","options":[{"id":"x","text":"X"},{"id":"y","text":"Y"}],"params":{"min":0,"max":9,"group_weights":{"b":2}},"title":"T"}],
  "languages":["en"],"sawt":1,"settings":{"group_limit":3,"group_required":false},"title":"W"})";

class happening {
public:
    happening(tests::running& in, std::uint64_t seed) : in_(in), chance_(seed) {
        for (std::size_t i = 0; i < voters; ++i) in_.does(participant_joined{"v" + std::to_string(i), "a", ""});
    }

    void next() {
        if (below(3) != 0 && opens()) return;
        const std::size_t kind = below(10);
        if (kind == 0) return join();
        if (kind < 4) return step();
        ballot();
    }

private:
    static constexpr std::size_t voters = 14;  // more come later

    std::size_t below(std::size_t end) { return chance_() % end; }
    template <class Value> const Value& one_of(const std::vector<Value>& list) { return list[below(list.size())]; }
    std::string voter(std::size_t of = voters) { return "v" + std::to_string(below(of)); }
    const std::string& item() {
        static const std::vector<std::string> ids{"dots", "dots", "named", "secret", "delphi", "delphi", "more"};
        return one_of(ids);
    }
    std::string group() {
        static const std::vector<std::string> ids{"a", "a", "a", "b", "b", "c", "", "nobody"};
        return one_of(ids);
    }
    round_number some_round(const std::string& of) {
        const item_state* it = in_.state.find(of);
        const round_number now = it == nullptr || it->rounds.empty() ? 1 : it->now().number;
        return below(12) == 0 ? static_cast<round_number>(1 + below(3)) : now;
    }

    void join() { in_.does(participant_joined{voter(2 * voters), group(), below(2) == 0 ? "N" : ""}); }

    void ballot() {
        static const std::vector<std::string> ballots{R"({"points":{"x":2,"y":3}})", R"({"points":{"x":1}})",
            R"({"points":{"x":4}})", R"({"choice":"x"})", R"({"choice":"y"})", R"({"choice":"z"})",
            R"({"approve":["x","y"]})", R"({"approve":["y"]})", R"({"scores":{"x":3}})", R"({"scores":{"x":9,"y":1}})",
            R"({"scores":{"x":5,"y":2}})", "{}"};
        const std::string on = item();
        const item_state* it = in_.state.find(on);
        if (it != nullptr && !it->rounds.empty() && it->now().is_sealed && below(8) != 0) {
            in_.does(ballot_sealed{"once-" + std::to_string(below(400)), on, some_round(on), voter(), "phone", "AAAA"});
            return;
        }
        const bool is_secret = on == "secret" && below(8) != 0;
        in_.does(ballot_cast{"id-" + std::to_string(below(400)), on, some_round(on), voter(),
            is_secret ? std::string() : group(), below(4) == 0 ? "tablet" : "phone", one_of(ballots)});
    }

    // A secret round that is closed has its ballots opened, now and then in another order than it must be.
    bool opens() {
        const item_state* it = in_.state.find("secret");
        for (std::size_t i = 0; it != nullptr && i < it->rounds.size(); ++i) {
            const vote_round& round = it->rounds[i];
            if (!round.is_opening()) continue;
            const std::uint64_t place = round.ballots.size() + 1 + (below(9) == 0);
            const std::string code = below(9) == 0 ? "0000-0000" : "7K2M-" + std::to_string(1000 + place / 2);
            in_.does(ballot_opened{"secret", round.number, place, code,
                one_of(std::vector<std::string>{R"({"approve":["x"]})", R"({"approve":["x","y"]})", "{}", "null"})});
            return true;
        }
        return false;
    }

    void step() {
        static const std::vector<deed> deeds{deed::open, deed::open, deed::open, deed::open, deed::close, deed::close,
            deed::round, deed::annul, deed::restore, deed::add, deed::replace, deed::remove, deed::amend, deed::reveal,
            deed::stands, deed::move, deed::agenda, deed::hands, deed::hands, deed::hands};
        act done;
        done.what = one_of(deeds);
        done.id = "act-" + std::to_string(below(2000));
        done.item = done.what == deed::add ? std::string() : item();
        done.sealed = done.what == deed::open && below(3) != 0;
        if (below(6) == 0 || done.what == deed::annul) done.round = some_round(done.item);
        if ((done.what == deed::annul || done.what == deed::restore) && below(2) == 0) done.option = "x";
        if ((done.what == deed::annul && below(9) != 0) || done.what == deed::amend) done.text = {{{"", "why"}}};
        if (done.what == deed::add || done.what == deed::replace) {
            const std::string id = done.what == deed::add ? item() : done.item;
            done.body = *canonical(json{{"id", id}, {"kind", "vote"}, {"method", "plurality"}, {"title", "T"},
                {"options", {{{"id", "x"}, {"text", "X"}}, {{"id", "y"}, {"text", "Y"}}}},
                {"secrecy", below(2) == 0 ? "pseudonymous" : "named"}});
        }
        if (done.what == deed::hands) {
            done.option = one_of(std::vector<std::string>{"x", "x", "y", "z"});
            done.count = static_cast<std::uint32_t>(below(6));
        }
        if (done.what == deed::move && below(3) != 0) done.after = item();
        if (done.what == deed::agenda) {
            done.item.clear();
            done.body = *canonical(other_head());
        }
        in_.does(std::move(done));
    }

    // Other groups, names, weights or settings; now and then all items anew.
    json other_head() {
        json groups = json::array();
        for (const char* id : {"a", "b", "c", "d"}) {
            if (below(6) == 0) continue;
            groups.push_back({{"id", id}, {"name", below(12) == 0 ? "Another" : std::string(1, id[0] - 32)}});
            if (below(3) == 0) groups.back()["weight"] = one_of(std::vector<std::string>{"2", "1/2", "3/2"});
        }
        json head{{"groups", std::move(groups)}};
        if (below(4) == 0) head["settings"] = {{"group_limit", 2 + below(3)}, {"group_required", below(2) == 0}};
        if (below(6) == 0) head["items"] = json::array();
        return head;
    }

    tests::running& in_;
    std::mt19937_64 chance_;
};

void print_log(const tests::running& held) {
    const auto results =
        core::results_view({held.state, disclosure::audience::organiser}, disclosure::counting_at_once(held.state));
    std::cout << json{{"log", held.lines}, {"results", json::parse(results)}}.dump() << "\n";
}

}  // namespace

int main() {
    for (const std::string_view method : counting_methods()) print_votes(method);
    for (std::uint64_t seed = 1; seed <= workshops; ++seed) {
        tests::running held{*canonical(json::parse(plan))};
        happening what(held, seed);
        for (int i = 0; i < happenings; ++i) what.next();
        print_log(held);
    }
    tests::running every_kind{*canonical(tests::agenda_of_every_kind(SAWT_SAMPLE, SAWT_AGENDAS))};
    tests::hold(every_kind, 5);
    print_log(every_kind);
}
