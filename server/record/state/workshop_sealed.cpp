// Sealed rounds: ballots that nobody can read in the log while the round is open, and that belong to nobody once they
// are listed.
#include "server/record/state/command_refusal.hpp"
#include "server/record/state/raised_hands.hpp"
#include "server/record/state/sealed_rounds.hpp"

#include <sawt/log_format.hpp>
#include <sawt/reasons.hpp>
#include <sawt/workshop.hpp>

#include <algorithm>

namespace sawt {

namespace {

void forget_ciphertexts(vote_round& round) {
    kept_ballots without_text;
    round.sealed.each([&](std::string_view voter, const kept_ballot& kept) {
        without_text.put(voter, {kept.entry, "", "", kept.group});
    });
    round.sealed = std::move(without_text);
}

// A result of fewer ballots than the minimum tells no more than the size of the meeting does, if nobody is missing.
bool has_everyone_voted(const workshop& state, const vote_round& round, std::uint64_t sealed) {
    constexpr std::uint64_t present_min = 3;
    const std::uint64_t members = round.box->entitled().fixed_number().value_or(state.cards().totals().valid());
    if (members > 0 && sealed >= members) return true;
    const people_count& present = round.people_at_close;
    return !state.plan().rules.self_paced && present.source != attendance_source::none && sealed >= present_min &&
        round.ballots_told() >= present.total;
}

// The merged groups have one result, so it does not matter which of their ballots count as the ungrouped ones.
const std::string& counted_group(const ballot_list& list, const std::string& label) {
    if (!list.merged || label != merged_groups_label) return label;
    return list.missing.at(label) > list.ungrouped ? list.merged->front() : list.merged->back();
}

}  // namespace

std::optional<refusal> workshop::objection_to(const ballot_sealed& cast) const {
    if (auto unfit = objection_to_round(cast.item, cast.round)) return unfit;
    const item_state& it = *find(cast.item);
    if (it.now().paper == paper_mode::only && cast.channel != "tablet") return refusal{reason::on_paper, "", {}};
    if (auto unfit = check_voters_against_cards(it, cast.voter)) return unfit;
    if (!it.now().is_sealed) return refusal{reason::bad_message, "", "the ballots of this round are not sealed"};
    if (it.plan.ballots != secrecy::secret) return objection_to_group(cast.group);
    if (cast.group.empty()) return std::nullopt;
    return refusal{reason::bad_message, "", "a secret ballot must not name a group"};
}

void workshop::take(const ballot_sealed& cast, entry_number at, applied& into) {
    vote_round& round = to_change(cast.item)->now();
    if (const auto before = round.sealed.put(cast.voter, {at, "", cast.sealed, cast.group})) {
        round.box->supersede_unread();
        --round.voted.find(before->group)->second;
    }
    ++round.voted[cast.group];
    if (cast.channel == "tablet")
        round.on_tablet.insert(cast.voter);
    else
        round.on_tablet.erase(cast.voter);
    into.counted_item = cast.item;
    into.counted_round = round.number;
}

std::optional<refusal> workshop::objection_to(const ballot_opened& one) const {
    const item_state* it = find(one.item);
    if (it == nullptr) return refusal{reason::unknown_item, "", {}};
    const vote_round* round = it->round(one.round);
    if (round == nullptr) return refusal{reason::wrong_round, "", {}};
    if (!round->is_opening() || one.close != round->list_close())
        return refusal{reason::bad_message, "", "no ballot of this round is to be opened"};
    // So that whoever opens them cannot say in their order who voted when.
    if (one.place != round->ballots.size() + 1 || one.code < round->list.newest_code)
        return refusal{reason::bad_message, "", "opened ballots come in the order of their codes"};
    if (const auto left = round->list.missing.find(one.group); left == round->list.missing.end() || left->second == 0)
        return refusal{reason::bad_message, "", "this group has no more ballots to be opened"};
    return std::nullopt;
}

void workshop::take(const ballot_opened& one, entry_number at, applied& into) {
    item_state& it = *to_change(one.item);
    vote_round& round = it.rounds[one.round - 1];
    ballot_list& list = round.list;
    const std::string place = std::to_string(one.place);
    const std::string key =
        one.code == list.newest_code ? one.code + "+" + place : one.code;  // ballots can share a code
    const std::string& group = counted_group(list, one.group);
    round.ballots.put(key, {at, place + " " + std::to_string(one.before) + " " + one.salt, one.ballot, group});
    list.newest_code = one.code;
    --list.missing.find(one.group)->second;
    if (it.plan.method == "delphi") list.keys.push_back(key);

    const auto says = round.readings.of(round.box->rule(), one.ballot);
    if (round.box->add(*says, group, 1) == standing::blank && round.is_spoiled(one.ballot)) round.box->note_spoiled();
    if (const vote_round* previous = it.round(one.round - 1);
        previous != nullptr && one.before >= 1 && one.before <= previous->list.keys.size())
        if (const auto shift = shift_of(it, round, previous->list.keys[one.before - 1], *says, group))
            round.shifts->add(*shift, 1);
    if (round.is_opening()) return;

    round.check = short_code(log_.root());
    round.readings.forget();
    if (round.is_final) forget_ciphertexts(round);
    compare_with_earlier_winners(it.plan, round);
    // A round in which everyone abstained leaves the earlier one official.
    if (stage_.round == one.round) project_current_round(it);
    into.items = {one.item};
    for (std::string& id : items_linked_by_reasons(*this, one.item)) into.items.push_back(std::move(id));
    into.opened = true;
}

// At the close. A few secret ballots would say who voted what, so they stay sealed; reasons are written to be read one
// by one, and have no such minimum. A secret round that is annulled while open stays sealed too: nobody has seen its
// result, which would show beside the repeated one how a latecomer voted.
void workshop::prepare_list(item_state& it, const act& closing) {
    vote_round& round = it.now();
    const std::uint64_t cast = round.sealed.size() - round.excluded.size();
    round.to_open = cast;
    if (it.plan.ballots == secrecy::secret) {
        const bool has_current_rules = log_format_ >= sealed_rounds_format;
        const bool are_few = cast < plan_.rules.group_limit && !asks_for_reasons(it.plan) &&
            !(has_current_rules && has_everyone_voted(*this, round, cast));
        round.was_annulled_unread = has_current_rules && closing.what == deed::annul && cast > 0;
        if (cast > 0 && (are_few || round.was_annulled_unread)) {
            round.withheld_under = plan_.rules.group_limit;
            round.to_open = 0;
        }
        round.list.missing = {{"", round.to_open}};
        if (round.to_open > 0 || !has_current_rules) make_final(round);
    } else {
        decide_groups(plan_, it);
    }
    if (round.is_opening()) round.check.clear();
}

// A secret round keeps its key only as long as it can be reopened. An anonymous one keeps it until archiving, because
// its voters can ask for their ballots, and a Delphi vote compares its rounds.
void workshop::finalise_rounds(item_state& it) {
    for (vote_round& round : it.rounds) {
        const bool has_ended = it.plan.ballots == secrecy::secret && (!round.annulled.empty() || &round != &it.now());
        if (round.is_sealed && round.status == item_status::closed && (archived_ || has_ended)) make_final(round);
    }
}

void make_final(vote_round& round) {
    if (!std::exchange(round.is_final, true) && !round.is_opening()) forget_ciphertexts(round);
}

refusal refuse_anonymous_exclusion() {
    return refuse_command("exclude-anonymous", "exclude is retired in anonymous votes: lock joining, and vote again");
}

refusal refuse_reopening_without_key() {
    return refuse_command("reopen-without-key", "the round's key is gone; start a new round");
}

std::optional<refusal> check_reopening(const item_state& it) {
    const vote_round& round = it.now();
    if (!round.is_sealed && !round.excluded.empty())
        return refuse_command("reopen-excluded", "late joiners are excluded from this round; start a new round");
    // Its result has been seen: what one more ballot changes in it would say who cast it.
    if (it.plan.ballots == secrecy::secret && (round.is_final || !round.is_sealed))
        return refuse_command("reopen-secret", "this secret vote cannot be reopened; start a new round");
    if (round.is_final) return refuse_reopening_without_key();
    if (round.is_opening()) return refuse_command("reopen-while-counting", "the round is still being counted");
    return std::nullopt;
}

std::unique_ptr<ballot_box> box_without_ballots(const item& vote, const vote_round& round) {
    auto box = std::make_unique<ballot_box>(vote.rule, vote.weighting, round.box->entitled());
    for (std::uint64_t left = round.box->cast().superseded; left > 0; --left) box->supersede_unread();
    for (const auto& [choice, raised] : round.hands) box->add(vote.rule->read(ballot_of_hand(choice)), "", raised);
    return box;
}

void discard_list(const item& vote, vote_round& round) {
    round.box = box_without_ballots(vote, round);
    round.ballots = {};
    round.to_open = round.withheld_under = 0;
    if (round.shifts) round.shifts = vote.rule->open_shift();
    if (vote.ballots == secrecy::secret) round.revealed = false;
}

// Whoever came too late is left out of what will be opened.
void workshop::exclude_sealed(vote_round& round, const act& done) {
    std::uint64_t& voted = round.voted[""];
    voted += round.excluded.size();
    round.excluded = {done.without.begin(), done.without.end()};
    voted -= round.excluded.size();
    if (done.since) round.since = *done.since;
}

}  // namespace sawt
