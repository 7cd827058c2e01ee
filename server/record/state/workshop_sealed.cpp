// Secret votes: ballots that nobody can read while the round is open, and that belong to nobody when they are opened.
#include <sawt/workshop.hpp>
#include <sawt/reasons.hpp>

namespace sawt {

std::optional<refusal> workshop::objection_to(const ballot_sealed& cast) const {
    if (auto unfit = objection_to_round(cast.item, cast.round)) return unfit;
    if (find(cast.item)->now().paper == paper_mode::only && cast.channel != "tablet")
        return refusal{reason::on_paper, "", {}};
    if (auto unfit = check_voters_against_cards(*find(cast.item), cast.voter)) return unfit;
    return find(cast.item)->now().is_sealed
        ? std::nullopt
        : std::optional(refusal{reason::bad_message, "", "the ballots of this round are not sealed"});
}

void workshop::take(const ballot_sealed& cast, entry_number at, applied& into) {
    vote_round& round = to_change(cast.item)->now();
    if (round.sealed.put(cast.voter, {at, "", cast.sealed, ""}))
        round.box->supersede_unread();
    else
        ++round.voted[""];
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
    if (!round->is_opening()) return refusal{reason::bad_message, "", "no ballot of this round is to be opened"};
    // So that whoever opens them cannot say in their order who voted when.
    if (one.place != round->ballots.size() + 1 || one.code < round->newest_code)
        return refusal{reason::bad_message, "", "opened ballots come in the order of their codes"};
    return std::nullopt;
}

void workshop::take(const ballot_opened& one, entry_number at, applied& into) {
    vote_round& round = to_change(one.item)->rounds[one.round - 1];
    std::string name = one.code;
    while (round.ballots.find(name)) name += '+';  // of a million ballots two may share a code
    round.ballots.put(name, {at, std::to_string(one.place) + " " + one.salt, one.ballot, ""});
    round.newest_code = one.code;
    const standing is = round.box->add(*round.readings.of(round.box->rule(), one.ballot), "", 1);
    if (is == standing::blank && round.is_spoiled(one.ballot)) round.box->note_spoiled();
    if (round.is_opening()) return;
    round.check = short_code(log_.root());
    forget_texts(round);
    // A round in which everyone abstained leaves the earlier one official.
    if (stage_.round == one.round) project_current_round(*to_change(one.item));
    into.items = {one.item};
    for (std::string& id : items_linked_by_reasons(*this, one.item)) into.items.push_back(std::move(id));
    into.opened = true;
}

void workshop::forget_texts(vote_round& round) {
    round.readings.forget();
    kept_ballots without_text;
    round.sealed.each([&](std::string_view voter, const kept_ballot& kept) {
        without_text.put(voter, {kept.entry, "", "", ""});
    });
    round.sealed = std::move(without_text);
}

// At the close. What there is of fewer than the limit would say who voted what, so it stays as it is.
// Reasons are written to be read one by one, so they have no such limit.
void workshop::prepare_opening(const item& vote, vote_round& round) {
    const std::uint64_t cast = round.sealed.size() - round.excluded.size();
    const bool are_few = cast > 0 && cast < plan_.rules.group_limit && !asks_for_reasons(vote);
    if (are_few) round.withheld_under = plan_.rules.group_limit;
    round.to_open = are_few ? 0 : cast;
    if (round.is_opening())
        round.check.clear();
    else
        forget_texts(round);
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
