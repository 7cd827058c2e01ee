// Six phones compete for three voting cards on two or three nodes, while cards are reissued and revoked, rounds close
// and reopen, and questions are asked and upvoted. Writes are late, lost, or kept without an answer, and nodes restart.
// The log is then checked by a plain replay of its own: no card has two voters in a round.
//
//   cards_sim SEEDS [FIRST [--logs]]
#include "tests/sim/log_output.hpp"
#include "tests/sim/node.hpp"

#include <nlohmann/json.hpp>

#include <iostream>

namespace sawt::sim {

namespace {

using nlohmann::json;

constexpr std::uint32_t card_count = 3;

void expect(bool holds, const char* otherwise) {
    if (!holds) throw std::runtime_error(otherwise);
}

// How often the cases of interest occurred, so that the simulation cannot pass by never reaching them.
struct coverage {
    std::size_t ballots = 0, lost_races = 0, too_late = 0, questions = 0;
};

// Who held which card, worked out from the log without the state machine.
class card_history {
public:
    // False for a claim that is not valid.
    bool claim(const participant_joined& join) {
        card& one = cards_.at(join.card - 1);
        if (one.holder == join.participant && one.generation == join.generation) return true;
        const bool has_another = std::ranges::count(cards_, join.participant, &card::holder) > 0;
        if (one.is_revoked || one.generation != join.generation || !one.holder.empty() || has_another) return false;
        one.holder = join.participant;
        held_[join.participant].insert(join.card);
        return true;
    }

    void change(const act& command) {
        card& one = cards_.at(command.card.value_or(0) - 1);
        one.holder.clear();
        one.is_revoked = command.what == deed::revoke;
        if (!one.is_revoked) ++one.generation;
    }

    const std::string& holder(std::uint32_t number) const { return cards_.at(number - 1).holder; }

    // Whether each of these participants can be given a different card that they have held.
    bool have_distinct_cards(std::span<const std::string> voters, std::uint32_t taken = 0) {
        return voters.empty() || std::ranges::any_of(held_[voters.front()], [&](std::uint32_t number) {
            return (taken >> number & 1U) == 0 && have_distinct_cards(voters.subspan(1), taken | 1U << number);
        });
    }

private:
    struct card {
        std::string holder;
        std::uint32_t generation = 1;
        bool is_revoked = false;
    };
    std::array<card, card_count> cards_;
    std::map<std::string, std::set<std::uint32_t>> held_;
};

class meeting {
public:
    meeting(std::uint64_t seed, coverage& seen) : in_{std::mt19937_64(seed)}, nodes_(2 + in_.below(2)), seen_(seen) {
        in_.is_shared = true;
        in_.hear = [this](std::uint64_t, const std::string& text) {
            seen_.too_late += text.find("card-too-late") != std::string::npos ? 1 : 0;
        };
        in_.welcomed = [this](std::uint64_t client, const std::string&) { unanswered_.erase(client); };
        const workshop_made made{code,
            R"({"items":[{"id":"v","kind":"vote","method":"plurality","options":[{"id":"a","text":"A"}],"secrecy":")" +
                std::string(in_.below(2) == 0 ? "secret" : "pseudonymous") +
                R"(","title":"V"}],"languages":["en"],"sawt":1,"settings":{"admission":"cards","group_limit":1},"title":"Sample"})",
            4};
        const auto first = in_.log->found({code, "{}"}, made, in_.now / 1000).value();
        in_.entries.push_back({{1, first.leaf}, false, in_.now / 1000, log::keyed(made)});
        for (auto& one : nodes_) one = std::make_unique<node>(in_);
        for (std::size_t i = 0; i < devices_.size(); ++i) connect(i, "");
        for (const char* members : {R"({"do":"cards","count":3})", R"({"do":"questions","mode":"open"})"}) {
            run(json::parse(members));
            settle();
        }
    }

    void play() {
        for (int i = 0; i < 150; ++i) step();
        settle();
        expect(unanswered_.empty(), "a hello gets no welcome");
        check_log();
    }

    const world& shared() const { return in_; }

private:
    struct device {
        std::size_t at = 0;
        std::uint64_t client = 0;
        std::string question;  // the last, which is sent again after each reconnection
    };

    const workshop& state_at(std::size_t who) const { return nodes_[devices_[who].at]->its.state(); }
    const core::identity& identities() const { return nodes_[0]->its.identities(); }
    static std::string secret_of(std::size_t who) {
        std::string secret(32, static_cast<char>('0' + who));
        return secret;
    }

    void step() {
        const std::size_t at = in_.below(nodes_.size()), what = in_.below(100), who = 1 + in_.below(6);
        const auto number = static_cast<std::uint32_t>(1 + in_.below(card_count));
        const vote_round& round = state_at(who).find("v")->now();
        if (what < 20)
            return connect(who, identities().card_code(number, state_at(0).cards().find(number)->generation));
        if (what < 45)
            return send(who, {{"type", "cast"}, {"item", "v"}, {"round", round.number}, {"ballot", {{"choice", "a"}}}});
        if (what < 50) return run({{"do", in_.below(3) == 0 ? "revoke" : "reissue"}, {"card", number}});
        if (what < 54) return next_command();
        if (what < 58) return ask_or_upvote(who);
        if (what < 82) return nodes_[at]->write(fate::kept);
        if (what < 85) return nodes_[at]->write(in_.below(2) == 0 ? fate::lost : fate::kept_unknown);
        if (what < 92) return nodes_[at]->look();
        in_.now += 700;
        if (what < 99) return nodes_[at]->tick();
        nodes_[at] = std::make_unique<node>(in_);
        for (std::size_t i = 0; i < devices_.size(); ++i)
            if (devices_[i].at == at) connect(i, "");
    }

    void next_command() {
        const item_status status = state_at(0).find("v")->now().status;
        const bool is_new_round = status == item_status::closed && in_.below(2) == 0;
        run({{"item", "v"}, {"do", status == item_status::open ? "close" : is_new_round ? "round" : "open"}});
    }

    void ask_or_upvote(std::size_t who) {
        const std::vector<question>& all = state_at(who).questions().all();
        if (!all.empty() && in_.below(2) == 0) return send(who, {{"type", "upvote"}, {"question", all.front().id}});
        const std::string id = "question-" + std::to_string(++made_);
        devices_[who].question = json{{"type", "ask"}, {"id", id}, {"text", id}}.dump();
        say(who, devices_[who].question);
    }

    // Device 0 is the console. The node may be behind, as it can be for a phone that polls.
    void connect(std::size_t who, const std::string& card) {
        device& one = devices_[who];
        nodes_[one.at]->its.leave({0, one.client});
        unanswered_.erase(one.client);
        one.at = in_.below(nodes_.size());
        one.client = ++made_;
        unanswered_.insert(one.client);
        core::hello says;
        says.as = who == 0 ? core::role::facilitator : core::role::voter;
        (who == 0 ? says.key : says.token) = who == 0 ? "desk" : secret_of(who);
        says.card = card;
        nodes_[one.at]->its.hello({0, one.client}, says, in_.now);
        if (!one.question.empty()) say(who, one.question);
    }

    void say(std::size_t who, const std::string& text) {
        nodes_[devices_[who].at]->its.say({0, devices_[who].client}, core::read_message(text), in_.now);
    }
    void send(std::size_t who, json message) {
        message["id"] = "message-" + std::to_string(++made_);
        say(who, message.dump());
    }
    void run(json members) {
        members["type"] = "act";
        send(0, std::move(members));
    }

    void settle() {
        in_.now += 2000;
        for (int turns = 0; turns == 0 || std::ranges::any_of(nodes_, &node::has_work); ++turns) {
            expect(turns < 50, "the nodes do not come to rest");
            for (auto& one : nodes_) {
                one->look();
                one->write(fate::kept);
                one->tick();
            }
        }
    }

    void check_log() {
        std::map<std::string, std::string> participant_of;  // by the voter's pseudonym
        for (std::size_t who = 1; who < devices_.size(); ++who) {
            const std::string token = identities().token_of(secret_of(who), false);
            participant_of[core::to_text(identities().voter(token, "v"))] =
                core::to_text(identities().participant(token));
        }
        card_history history;
        std::map<round_number, std::vector<std::string>> voters;
        const auto check_ballot = [&](const auto* ballot) {
            if (ballot == nullptr) return;
            std::vector<std::string>& all = voters[ballot->round];
            if (std::ranges::count(all, participant_of.at(ballot->voter)) == 0)
                all.push_back(participant_of.at(ballot->voter));
            expect(history.have_distinct_cards(all), "a card has two voters in one round");
            ++seen_.ballots;
        };
        for (const log::placed& one : in_.entries) {
            const event& what = one.what->what();
            if (const auto* join = std::get_if<participant_joined>(&what); join != nullptr && !history.claim(*join))
                ++seen_.lost_races;
            if (const auto* command = std::get_if<act>(&what); command != nullptr && command->card)
                history.change(*command);
            check_ballot(std::get_if<ballot_cast>(&what));
            check_ballot(std::get_if<ballot_sealed>(&what));
        }
        for (const auto& one : nodes_) {
            const workshop& state = one->its.state();
            expect(state.root() == nodes_[0]->its.state().root(), "two nodes have different logs");
            for (const voting_card& card : state.cards().all())
                expect(card.holder == history.holder(card.number), "a node has another holder than the log");
            std::set<std::string> texts;
            for (const question& asked : state.questions().all())
                expect(texts.insert(asked.text).second && asked.votes < devices_.size(), "a question counts twice");
            seen_.questions += texts.size();
        }
    }

    world in_;
    std::vector<std::unique_ptr<node>> nodes_;
    coverage& seen_;
    std::array<device, 7> devices_;
    std::set<std::uint64_t> unanswered_;
    std::uint64_t made_ = 0;
};

}  // namespace

}  // namespace sawt::sim

int main(int argc, char** argv) {
    sawt::sim::coverage seen;
    unsigned long seed = 0;
    try {
        const unsigned long seeds = argc > 1 ? std::stoul(argv[1]) : 300, first = argc > 2 ? std::stoul(argv[2]) : 1;
        for (seed = first; seed < first + seeds; ++seed) {
            sawt::sim::meeting meeting(seed, seen);
            meeting.play();
            if (sawt::sim::wants_logs(argc, argv)) sawt::sim::print_log(seed, meeting.shared());
        }
    } catch (const std::exception& fault) {
        std::cout << "seed " << seed << ": " << fault.what() << "\n";
        return 1;
    }
    if (sawt::sim::wants_logs(argc, argv)) return 0;
    std::cout << seen.ballots << " ballots, " << seen.lost_races << " claims that lost a race, " << seen.too_late
              << " ballots refused after a reissue, " << seen.questions << " questions\n";
    return seen.ballots > 0 && seen.lost_races > 0 && seen.too_late > 0 && seen.questions > 0 ? 0 : 1;
}
