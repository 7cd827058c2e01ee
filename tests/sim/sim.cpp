// A hall of voters and a desk on one to three nodes, whose log is slow, fails, and does not always say what became of a
// batch. Nodes look late, stand still and start anew. At the end what people were told is held against the log, and
// every node against a count that is too plain to be wrong. A seed plays the same hall again.
//
//   sim SEEDS [FIRST [--logs]]
#include "tests/sim/log_output.hpp"
#include "tests/sim/node.hpp"

#include <cstdio>

namespace sawt::sim {

namespace {

void must(bool holds, const char* what) {
    if (!holds) throw std::runtime_error(what);
}

// What stands behind a name in a frame, without quotes; "" where it is not there.
std::string value_in(const std::string& text, const std::string& name) {
    const auto at = text.find('"' + name + "\":");
    if (at == std::string::npos) return {};
    const auto begin = text.find_first_not_of('"', at + name.size() + 3);
    return text.substr(begin, text.find_first_of("\",}", begin) - begin);
}

class hall {
public:
    hall(std::uint64_t seed, bool forgets_keys) : in_{std::mt19937_64(seed)}, nodes_(1 + in_.below(3)) {
        in_.is_shared = nodes_.size() > 1;
        in_.counts_slowly = in_.below(3) == 0;
        in_.forgets_keys = forgets_keys;
        in_.hear = [this](std::uint64_t client, const std::string& text) { hear(client, text); };
        const workshop_made made{code,
            R"({"items":[{"id":"v","kind":"vote","method":"plurality","options":[{"id":"a","text":"A"},{"id":"b","text":"B"}],"secrecy":")" +
                std::string(in_.below(2) == 0 ? "secret" : "pseudonymous") +
                R"(","title":"V"}],"languages":["en"],"sawt":1,"settings":{"group_limit":1},"title":"Sample"})"};
        const auto first = in_.log->found({code, "{}"}, made, in_.now / 1000).value();
        in_.entries.push_back({{1, first.leaf}, false, in_.now / 1000, log::keyed(made)});
        for (auto& one : nodes_) one = std::make_unique<node>(in_);
        for (person& one : people_) move(one);
        steer();
    }

    // Gives how many ballots counted.
    std::size_t play() {
        for (int i = 0; i < 60; ++i) step();
        for (int i = 0; i < 2; ++i) {
            settle();
            for (person& one : people_) send(one);
        }
        settle();
        return audit();
    }

    const world& shared() const { return in_; }

private:
    struct person {
        std::size_t at = 0;
        std::uint64_t client = 0;
        std::string id, message;          // until there is an answer for good
        std::multiset<std::string> owed;  // answers on this connection
    };
    struct told {
        std::string id, leaf;
        entry_number entry;
    };

    void step() {
        const std::size_t at = in_.below(nodes_.size()), what = in_.below(100);
        person& somebody = people_[in_.below(people_.size())];
        if (what < 22) return vote(people_[1 + in_.below(people_.size() - 1)]);
        if (what < 28) return steer();
        if (what < 36) return move(somebody);
        if (what < 42) return send(somebody);
        if (what < 70) return nodes_[at]->write(fate::kept);
        if (what < 73) return nodes_[at]->write(fate::lost);
        if (what < 76) return nodes_[at]->write(in_.is_shared ? fate::kept_unknown : fate::lost);
        if (what < 90) return nodes_[at]->look();
        if (what < 99) {
            in_.now += in_.below(5) == 0 ? 2000 : 100;
            for (auto& one : nodes_)
                if (in_.below(4) > 0) one->tick();
            return;
        }
        if (in_.below(2) == 0) nodes_[at]->write(fate::kept_unknown);
        nodes_[at] = std::make_unique<node>(in_);
        for (person& one : people_)
            if (one.at == at) move(one);
    }

    void move(person& who) {
        nodes_[who.at]->its.leave({0, who.client});
        who.at = in_.below(nodes_.size());
        who.client = ++made_;
        who.owed.clear();
        core::hello says;
        says.as = &who == &people_[0] ? core::role::facilitator : core::role::voter;
        if (says.as == core::role::voter)
            says.token = std::string(32, static_cast<char>('0' + (&who - people_.data())));
        else
            says.key = "desk";
        nodes_[who.at]->look();
        nodes_[who.at]->its.hello({0, who.client}, says, in_.now);
        send(who);
    }

    const vote_round& seen_by(const person& who) const { return nodes_[who.at]->its.state().find("v")->now(); }

    void vote(person& who) {
        if (seen_by(who).status != item_status::open) return;
        const std::string choice = in_.below(2) == 0 ? "a" : "b";
        ask(who,
            R"("type":"cast","round":)" + std::to_string(seen_by(who).number) + R"(,"ballot":{"choice":")" + choice +
                "\"}");
        choices_[who.id] = choice;
    }

    void steer() {
        person& desk = people_[0];
        if (!desk.id.empty()) return send(desk);
        item_status is = seen_by(desk).status;
        if (is == item_status::closed && in_.below(2) == 0) is = item_status::waiting;  // it tries to reopen
        const workshop& state = nodes_[desk.at]->its.state();
        if (state.is_archived()) return ask(desk, R"("type":"act","do":"unarchive")");
        // Only once all have joined: an archived workshop sends newcomers away.
        if (is != item_status::open && state.voters() == people_.size() - 1 && in_.below(4) == 0)
            return ask(desk, R"("type":"act","do":"archive")");
        ask(desk,
            R"("type":"act","do":)" +
                std::string(is == item_status::waiting ? R"("open")"
                        : is == item_status::closed    ? R"("round")"
                        : in_.below(3) == 0            ? R"("close")"
                                                       : R"("countdown","seconds":1,"then":"close")"));
    }

    void ask(person& who, const std::string& members) {
        who.id = "message-" + std::to_string(++made_);
        who.message = R"({"item":"v","id":")" + who.id + "\"," + members + "}";
        send(who);
    }

    void send(person& who) {
        if (who.id.empty()) return;
        who.owed.insert(who.id);
        nodes_[who.at]->its.say({0, who.client}, core::read_message(who.message), in_.now);
    }

    void hear(std::uint64_t client, const std::string& text) {
        const auto who = std::ranges::find(people_, client, &person::client);
        must(who != people_.end(), "an answer to somebody who has left");
        if (text.find("\"ballot\":") != std::string::npos) return;  // of what came by this voter's earlier connection
        const std::string id = value_in(text, "id");
        if (id.empty() && value_in(text, "type") == "receipt") return;  // the same in a secret vote
        must(who->owed.contains(id), "an answer that nobody asked for");
        who->owed.erase(who->owed.find(id));
        if (value_in(text, "retry") == "true") return;
        if (value_in(text, "type") == "receipt")
            receipts_.push_back({id, value_in(text, "leaf"), std::stoull(value_in(text, "entry"))});
        else
            refused_.insert(id);
        if (who->id == id) who->id.clear();
    }

    // All is well for as long as anything is left to do.
    void settle() {
        in_.now += 2000;
        for (int turns = 0; turns == 0 || std::ranges::any_of(nodes_, &node::has_work); ++turns) {
            must(turns < 50, "the nodes do not come to rest");
            for (auto& one : nodes_) {
                one->look();
                one->write(fate::kept);
                one->tick();
            }
        }
    }

    std::string id_of(const event& what) const {
        if (const auto* cast = std::get_if<ballot_cast>(&what)) return cast->id;
        if (const auto* done = std::get_if<act>(&what)) return done->id;
        if (const auto* one = std::get_if<ballot_opened>(&what)) return one->code + std::to_string(one->close);
        if (const auto* cast = std::get_if<ballot_sealed>(&what))
            for (const auto& [id, choice] : choices_)
                if (nodes_[0]->its.identities().once(cast->voter, id) == cast->once) return id;
        return {};
    }

    bool was_refused(const log::placed& command) const {
        const auto known = nodes_[0]->its.state().answered(command.what->once());
        return known && known->refused;
    }

    std::size_t audit() {
        std::map<std::string, entry_number> entries;
        std::map<round_number, std::map<std::string, std::string>> last;  // choices by round and voter
        std::set<std::string> counted;
        round_number open = 0;
        int countdowns = 0;
        bool archived = false;
        for (const log::placed& one : in_.entries) {
            const event& what = one.what->what();
            const std::string id = id_of(what);
            must(id.empty() || entries.emplace(id, one.at.number).second, "something is in the log twice");
            const auto count = [&](const auto* cast) {
                if (cast == nullptr || cast->round != open) return;
                must(!refused_.contains(id), "a ballot counts that was refused for good");
                last[open][cast->voter] = choices_.at(id);
                counted.insert(id);
            };
            count(std::get_if<ballot_cast>(&what));
            count(std::get_if<ballot_sealed>(&what));
            const auto* done = std::get_if<act>(&what);
            const bool is_declaration = done != nullptr && done->what == deed::format;
            must(is_declaration == (one.at.number == 2), "the log version is not declared once, as the second entry");
            if (done == nullptr) continue;
            if (done->what == deed::archive && open == 0 && !refused_.contains(id)) archived = true;
            if (done->what == deed::unarchive) archived = false;
            if (done->what == deed::open && !archived && !was_refused(one)) open = *done->round;
            if (done->what == deed::close && done->round == open) open = 0;
            countdowns += (done->what == deed::countdown) - (done->by == "countdown");
            must(countdowns >= 0, "a countdown has closed twice");
        }
        for (const told& one : receipts_) {
            must(entries[one.id] == one.entry && to_base64(in_.entries[one.entry - 1].at.leaf) == one.leaf,
                "a receipt is not of the log");
            must(!choices_.contains(one.id) || counted.contains(one.id), "a ballot with a receipt does not count");
        }
        for (const person& one : people_) must(one.id.empty() && one.owed.empty(), "somebody gets no answer");
        for (const auto& one : nodes_) {
            must(one->its.state().root() == nodes_[0]->its.state().root(), "two nodes have two logs");
            for (const vote_round& round : one->its.state().find("v")->rounds) compare(*one, round, last[round.number]);
        }
        return counted.size();
    }

    void compare(node& at, const vote_round& round, const std::map<std::string, std::string>& choices) {
        must(round.ballots_told() == choices.size(), "a node has other ballots than the recount");
        const bool is_secret = at.its.state().find("v")->plan.ballots == secrecy::secret;
        const bool has_key = in_.keys.contains({"v", round.number});
        must(!round.is_opening(), "a closed vote is never listed");
        must(!is_secret || round.ballots.empty() || !has_key, "the key of a listed secret vote is kept");
        must(round.status == item_status::waiting || has_key == !round.is_final,
            "a key is missing, or outlives its round");
        const room::frame tally = at.at_desks["v/" + std::to_string(round.number)];
        if (tally == nullptr || choices.empty() || (is_secret && round.status == item_status::open)) return;
        const std::string scores = tally->substr(std::min(tally->find("\"scores\""), tally->size()));
        if (round.status == item_status::open) {  // it holds ballots back, and each node must hold the same ones
            const std::string shown = value_in(scores, "a") + " " + value_in(scores, "b");
            if (live_scores_.empty()) live_scores_ = shown;
            return must(shown == live_scores_, "two nodes show different live results");
        }
        for (const char* option : {"a", "b"})
            must(value_in(scores, option) ==
                    std::to_string(
                        std::ranges::count_if(choices, [&](const auto& one) { return one.second == option; })),
                "the last tally is not the recount");
    }

    world in_;
    std::vector<std::unique_ptr<node>> nodes_;
    std::array<person, 5> people_;  // the desk first
    std::uint64_t made_ = 0;
    std::string live_scores_;
    std::map<std::string, std::string> choices_;  // by id
    std::vector<told> receipts_;
    std::set<std::string> refused_;
};

bool notices_a_ballot_kept_twice() {
    for (std::uint64_t seed = 1; seed <= 500; ++seed) {
        try {
            hall(seed, true).play();
        } catch (const std::exception& fault) {
            if (std::string_view(fault.what()) == "something is in the log twice") return true;
        }
    }
    return false;
}

}  // namespace

}  // namespace sawt::sim

int main(int argc, char** argv) {
    const unsigned long seeds = argc > 1 ? std::stoul(argv[1]) : 1000, first = argc > 2 ? std::stoul(argv[2]) : 1;
    std::size_t ballots = 0;
    for (unsigned long seed = first; seed < first + seeds; ++seed) {
        try {
            sawt::sim::hall hall(seed, false);
            ballots += hall.play();
            if (sawt::sim::wants_logs(argc, argv)) sawt::sim::print_log(seed, hall.shared());
        } catch (const std::exception& fault) {
            std::printf("seed %lu: %s\n", seed, fault.what());
            return 1;
        }
    }
    if (sawt::sim::wants_logs(argc, argv)) return 0;
    const bool notices = sawt::sim::notices_a_ballot_kept_twice();
    std::printf("%lu halls, %zu ballots counted; the control was %s\n", seeds, ballots, notices ? "caught" : "MISSED");
    return notices ? 0 : 1;
}
