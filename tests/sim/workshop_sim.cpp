// A whole workshop on one to three nodes. The seed chooses stakeholder groups, weights, cards, a survey, secrecy and
// counting methods. A console and eight phones then go through ideas, priorities and working groups, with corrections,
// tie-breaks, questions and late joiners, while writes race and get lost. It prints each log for recount.test.mjs.
//
//   workshop_sim SEEDS FIRST
#include "tests/sim/log_output.hpp"
#include "tests/sim/node.hpp"

#include <sawt/canonical.hpp>
#include <sawt/log_format.hpp>

#include <nlohmann/json.hpp>

#include <iostream>

namespace sawt::sim {

namespace {

using nlohmann::json;

constexpr std::size_t phones = 8;
constexpr std::array option_ids{"a", "b", "c"};
constexpr std::array group_ids{"g1", "g2", "g3"};

class simulated_workshop {
public:
    explicit simulated_workshop(std::uint64_t seed) : in_{std::mt19937_64(seed)}, nodes_(1 + in_.below(3)) {
        in_.is_shared = nodes_.size() > 1;
        in_.hear = [](std::uint64_t, const std::string&) {};
        in_.dismissed = [](std::uint64_t) {};
        // With an older log version, each node may declare the newest.
        const workshop_made made{code, canonical(some_agenda()).value(), seed % 2 == 0 ? log_format_max : 9};
        const auto first = in_.log->found({code, "{}"}, made, in_.now / 1000).value();
        in_.entries.push_back({{1, first.leaf}, false, in_.now / 1000, log::keyed(made)});
        for (auto& one : nodes_) one = std::make_unique<node>(in_);
        if (state_at(0).code().empty()) throw std::runtime_error("the agenda is refused: " + made.agenda);
        connect(0);
        if (state_at(0).has_cards()) run({{"do", "cards"}, {"count", phones}});
        run({{"do", "questions"}, {"mode", "open"}});
        settle();
        for (std::size_t who = 1; who < phones - 1; ++who) connect(who);  // the others come late
        settle();
    }

    const world& play() {
        if (one_in(4)) test_and_reset();
        const std::string ideas = state_at(0).items().front()->plan.id;  // a reset gives it a new id
        for (const char* id : {ideas.c_str(), "priorities", "tables"}) {
            item_ = id;
            if (item_ == "tables") add_working_groups();
            if (state_at(0).find(item_) != nullptr) hold_vote();
        }
        return in_;
    }

private:
    struct device {
        std::size_t at = 0;
        std::uint64_t client = 0;
    };

    bool one_in(std::size_t n) { return in_.below(n) == 0; }
    template <class List> auto one_of(const List& list) { return list[in_.below(list.size())]; }
    const workshop& state_at(std::size_t who) const { return nodes_[devices_[who].at]->its.state(); }

    json some_priorities(bool has_weights, bool has_cards) {
        json vote = json::parse(one_of(std::array{R"({"method":"approval","params":{"seats":2}})",
            R"({"method":"plurality","params":{}})", R"({"method":"dots","params":{"dots":1,"cap":null,"seats":2}})",
            R"({"method":"schulze","params":{}})"}));
        vote.update({{"id", "priorities"}, {"kind", "vote"}, {"title", "Priorities"},
            {"secrecy", one_of(std::array{"pseudonymous", "named", has_weights ? "named" : "secret"})}});
        for (const char* id : option_ids) vote["options"].push_back({{"id", id}, {"text", id}});
        if (one_in(3)) vote["params"]["quorum"] = "1/4";
        if (vote["params"].contains("quorum") && !has_cards)
            vote["params"]["eligible"] = one_in(2) ? json(9) : json("cards");
        return vote;
    }

    json some_agenda() {
        const bool has_groups = !one_in(4), has_weights = has_groups && one_in(3), has_cards = one_in(3);
        json file = json::parse(R"({"sawt":1,"title":"Sample","languages":["en"],
            "items":[{"id":"ideas","kind":"vote","title":"Ideas","method":"words"}]})");
        if (one_in(4))
            file["items"][0].update({{"title", {{"en", "Ideas"}}}, {"outdated", {{"title", {{"fr", "Avis"}}}}}});
        file["settings"] = {{"group_limit", 1 + in_.below(3)}, {"group_required", !one_in(3)},
            {"admission", has_cards ? "cards" : "open"}, {"self_paced", one_in(5)}};
        for (const char* id : group_ids)
            if (has_groups) file["groups"].push_back({{"id", id}, {"name", id}});
        if (has_weights) file["groups"][0]["weight"] = "3/2";
        file["items"].push_back(some_priorities(has_weights, has_cards));
        return file;
    }

    // Refused in a survey, and where the priorities' first round is annulled.
    void add_working_groups() {
        json vote{{"id", "tables"}, {"kind", "vote"}, {"title", "Tables"}, {"method", "sheets"}};
        for (const char* id : option_ids)
            vote["options"].push_back({{"id", id}, {"text", id},
                {"from", json::array({{{"item", "priorities"}, {"options", json::array({id})}}})}});
        run({{"do", "add"}, {"what", vote}});
        settle();
    }

    // Joins and ballots are still on their way when the reset is decided.
    void test_and_reset() {
        item_ = "ideas";
        hold_vote();
        cast(1);
        connect(phones);
        run({{"do", "reset"}});
        settle();
        for (std::size_t who = 1; who < phones - 1; ++who) connect(who);
        settle();
    }

    void hold_vote() {
        for (const char* command : {"open", "close"}) {
            run({{"do", command}, {"item", item_}});
            settle();
            for (int i = 0; i < 30; ++i) step();
        }
        run({{"do", "close"}, {"item", item_}});
        settle();
    }

    void step() {
        const std::size_t at = in_.below(nodes_.size()), what = in_.below(100), who = 1 + in_.below(phones);
        if (what < 40) return cast(who);
        if (what < 48) return connect(who);
        if (what < 52) return send(who, {{"type", "ask"}, {"text", "A sample question"}});
        if (what < 54 && !state_at(who).questions().all().empty())
            return send(who, {{"type", "upvote"}, {"question", state_at(who).questions().all().front().id}});
        if (what < 70) return correct();
        if (what < 92) return nodes_[at]->write(fate::kept);
        if (what < 94) return nodes_[at]->write(fate::lost);
        in_.now += 700;
        nodes_[at]->look();
        nodes_[at]->tick();
    }

    json some_ballot(const item_state& it) {
        const std::string option = one_of(option_ids), &method = it.plan.method;
        if (method == "words") return {{"words", json::array({option})}};
        if (method == "approval") return {{"approve", json::array({option})}};
        if (method == "schulze") return {{"ranking", json::array({option})}};
        if (method == "dots") return {{"points", {{option, 1}}}};
        if (method == "plurality") return {{"choice", option}};
        const auto last = it.now().ballots.find(voter_of_table(option));
        return {{"table", option}, {"after", last ? last->entry : 0}, {"seen", in_.entries.size() - in_.below(2)},
            {"sheets", json::array({{{"what", "Project " + std::to_string(made_)}}})}};
    }

    void cast(std::size_t who) {
        const item_state& it = *state_at(who).find(item_);
        send(who,
            {{"type", "cast"}, {"item", item_}, {"round", it.now().number},
                {"ballot", one_in(12) ? json::object() : some_ballot(it)}});
    }

    // Many of these do not fit the moment, and are refused.
    void correct() {
        const std::string name = one_of(std::array{"tiebreak", "tiebreak", "tiebreak", "tiebreak", "project", "project",
            "hands", "void", "restore", "exclude", "lock", "unlock", "reissue", "revoke", "agenda", "void", "round",
            "open", "attendance", "attendance"});
        json command{{"do", name}, {"item", item_}, {"text", "A sample reason"}, {"card", 1 + in_.below(phones)},
            {"count", in_.below(4)}, {"options", json::array({one_of(option_ids)})}};
        if (!one_in(5)) command["option"] = std::string(one_of(option_ids)) + (name == "project" ? "-1" : "");
        if (!one_in(4)) command["since"] = 4 + in_.below(in_.entries.size());
        if (name == "hands" && !command.contains("option")) command["mode"] = "abstain";
        if (name == "attendance") command["present"] = 1 + in_.below(2 * phones);
        if (name == "void" && !command.contains("option")) command["then"] = "repeat";
        command["set"] = one_in(4) ? json{{"hidden", true}} : json{{"lead", "A sample lead"}};
        command["what"]["groups"] = state_at(0).plan().groups.empty() ? json::array() : groups_with_one_renamed();
        run(std::move(command));
    }

    json groups_with_one_renamed() {
        json groups = json::array();
        for (const stakeholder_group& group : state_at(0).plan().groups) groups.push_back(to_json(group));
        groups[in_.below(groups.size())]["name"] = "Group " + std::to_string(made_);
        return groups;
    }

    // Device 0 is the console. A phone may come back with another group.
    void connect(std::size_t who) {
        device& one = devices_[who];
        nodes_[one.at]->its.leave({0, one.client});
        one = {in_.below(nodes_.size()), ++made_};
        nodes_[one.at]->look();
        json hello{{"type", "hello"}, {"role", "facilitator"}, {"key", "desk"}};
        if (who != 0) hello = phone_hello(who);
        nodes_[one.at]->its.say({0, one.client}, core::read_message(hello.dump()), in_.now);
    }

    json phone_hello(std::size_t who) {
        const core::identity& identities = nodes_[0]->its.identities();
        json hello{{"type", "hello"}, {"role", "voter"}, {"token", std::string(32, static_cast<char>('0' + who))}};
        if (!state_at(who).plan().groups.empty() && !one_in(8)) hello["group"] = one_of(group_ids);
        if (const voting_card* card = state_at(who).cards().find(static_cast<std::uint32_t>(who)))
            hello["card"] = identities.card_code(card->number, card->generation);
        else
            hello["name"] = "Sample " + std::to_string(who);
        if (who == phones) hello["key"] = core::tablet_key(identities.keys());
        return hello;
    }

    void send(std::size_t who, json message) {
        if (devices_[who].client == 0) return;
        message["id"] = "message-" + std::to_string(++made_);
        nodes_[devices_[who].at]->its.say({0, devices_[who].client}, core::read_message(message.dump()), in_.now);
    }
    void run(json members) {
        members["type"] = "act";
        send(0, std::move(members));
    }

    void settle() {
        in_.now += 2000;
        for (int turns = 0; turns == 0 || std::ranges::any_of(nodes_, &node::has_work); ++turns) {
            if (turns == 50) throw std::runtime_error("the nodes do not come to rest");
            for (auto& one : nodes_) {
                one->look();
                one->write(fate::kept);
                one->tick();
            }
        }
    }

    world in_;
    std::vector<std::unique_ptr<node>> nodes_;
    std::array<device, phones + 1> devices_;
    std::string item_;  // the vote that is being held
    std::uint64_t made_ = 0;
};

}  // namespace

}  // namespace sawt::sim

int main(int argc, char** argv) {
    unsigned long seed = 0;
    try {
        const unsigned long seeds = argc > 1 ? std::stoul(argv[1]) : 1, first = argc > 2 ? std::stoul(argv[2]) : 1;
        for (seed = first; seed < first + seeds; ++seed)
            sawt::sim::print_log(seed, sawt::sim::simulated_workshop(seed).play());
    } catch (const std::exception& fault) {
        std::cerr << "seed " << seed << ": " << fault.what() << "\n";
        return 1;
    }
    return 0;
}
