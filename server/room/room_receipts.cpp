// What voters learn of their ballots after the receipt: all their phones show the one that counts, and whoever holds
// the receipt of another one can ask what came in its place.
#include "server/room/room.hpp"

#include <algorithm>

namespace sawt::room {

// The ballot in whose place this one comes, if it is taken; 0 for none. Of a secret vote nobody is told which ballots
// are of one voter.
entry_number room::standing_before(const event& what) const {
    const auto* cast = std::get_if<ballot_cast>(&what);
    const item_state* it = cast == nullptr ? nullptr : state_.find(cast->item);
    if (it == nullptr || it->rounds.empty() || it->plan.ballots == secrecy::secret) return 0;
    const auto kept = it->now().ballots.find(cast->voter);
    return kept ? kept->entry : 0;
}

void room::note_replaced(entry_number ballot, const applied& did, const later_ballot& by) {
    if (ballot == 0 || did.counted_item.empty()) return;
    while (replaced_.size() <= ballot) replaced_.emplace_back();
    replaced_[ballot] = {static_cast<std::uint32_t>(by.entry), static_cast<std::uint32_t>(by.at / 60)};
}

std::optional<room::later_ballot> room::replaced(entry_number ballot) const {
    if (ballot >= replaced_.size() || replaced_[ballot].first == 0) return std::nullopt;
    return later_ballot{replaced_[ballot].first, utc_seconds{replaced_[ballot].second} * 60};
}

// What a counted ballot means for its voter: when they came, that they are not missing, and their other phones.
// Gives the first of these, 0 where this node cannot tell.
entry_number room::note_ballot(const flight& cast, const applied& did, const log::place& at) {
    const auto found = connected_.find(cast.caster);
    present away;
    present& here = found == connected_.end() ? away : found->second;
    if (here.came == 0)
        if (const auto who = state_.participants().find(core::to_text(cast.caster)); who != state_.participants().end())
            here.came = static_cast<std::uint32_t>(who->second.came);
    if (here.came != 0) arrivals_.cast(at.number, here.came);
    if (here.missing && did.counted_item == watched_.first) set_missing(here, false);
    if (std::ranges::any_of(here.sockets, [&](member_id id) { return id != cast.by; }))
        tell_other_phones(here, cast, did, at.leaf);
    return here.came;
}

// Whoever has a voter's token can vote in that name; so a phone never goes on showing a ballot that counts no more. A
// table's sheets grow under many hands, which is nobody's surprise.
void room::tell_other_phones(const present& here, const flight& cast, const applied& did, const hash& leaf) {
    const item_state* it = state_.find(did.counted_item);
    if (it == nullptr || is_by_tables(it->plan)) return;
    const auto* said = std::get_if<ballot_cast>(&cast.question());
    for (const member_id id : here.sockets) {
        if (id == cast.by || members_.at(id).polls) continue;  // whose next welcome says it
        const std::string newest =
            core::newest_ballot(state_, did.counted_item, voter_in(members_.at(id), it->plan), said);
        if (!newest.empty()) out_.reply(id, core::changed_ballot_frame(did.counted_item, leaf, newest));
    }
}

}  // namespace sawt::room
