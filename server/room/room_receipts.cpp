// Whoever holds the receipt of a ballot that counts no more can ask what came in its place.
#include "server/room/room.hpp"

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

}  // namespace sawt::room
