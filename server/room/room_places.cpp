// Who has a place when places are few, and how many one voter or one key can have.
#include "server/room/room.hpp"

#include <algorithm>

namespace sawt::room {

namespace {
constexpr std::size_t tabs_max = 8;  // chosen: of one voter; each of them is told each ballot of the others
constexpr std::size_t late_tabs_max = 2;
constexpr std::ptrdiff_t late_pages_max =
    6;  // of one role: walls, their pictures on desks, and links that broke unseen
}  // namespace

bool room::has_kept_place(const core::hello& says, const std::string& token, bool is_tablet) const {
    if (says.as == core::role::voter) return !says.last && (is_tablet || has_ever_voted(token));
    return std::ranges::count_if(members_, [&](const auto& one) { return one.second.as == says.as; }) < late_pages_max;
}

// Whether a ballot of this voter is in the log.
bool room::has_ever_voted(const std::string& token) const {
    if (token.empty()) return false;
    return std::any_of(state_.items().begin(), state_.items().end(), [&](const auto& it) {
        if (it->rounds.empty() || is_by_tables(it->plan)) return false;
        const std::string voter = core::to_text(who_is_who_.voter_on(it->plan, token));
        return std::any_of(it->rounds.begin(), it->rounds.end(),
            [&](const vote_round& round) { return round.by_voter().find(voter).has_value(); });
    });
}

// The oldest sockets of a voter give way, since those are the ones that a phone has lost without a word.
void room::keep_newest(const core::pseudonym& participant, bool is_late) {
    const std::vector<member_id>& sockets = connected_.at(participant).sockets;
    while (sockets.size() > (is_late ? late_tabs_max : tabs_max))
        send_away(sockets.front(), "full", members_.at(sockets.front()).lang);
}

}  // namespace sawt::room
