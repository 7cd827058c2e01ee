// How many people took part in a whole workshop. attendance.hpp has the numbers of one round. Pure.
#pragma once

#include <sawt/numbers.hpp>
#include <sawt/workshop.hpp>

#include <cstdint>
#include <map>
#include <optional>
#include <string>

namespace sawt {

enum class attendance_basis : std::uint8_t { devices, devices_and_hands, cards, head_count, devices_and_paper };

struct workshop_attendance {
    std::uint64_t people = 0;  // the one figure that documents give
    attendance_basis basis = attendance_basis::devices;

    // What the log records, whatever the head count: one for each phone or each card that was claimed or checked in,
    // and for the shared tablet as many as used it in its busiest vote. At least the ballots of any round that counts.
    // Phones that joined after the last vote are left out.
    std::uint64_t recorded = 0;
    std::map<std::string, std::uint64_t, std::less<>> by_group{};  // adds up to `recorded`; "" for no group

    // The most people that a closed decision counted, if the head count is lower. Otherwise 0.
    std::uint64_t most_at_decision{};
};

workshop_attendance attendance_of(const workshop& state);

// Never rounded across the vote's quorum. `voters` must not be 0.
decimal turnout_percent(const item& vote, std::uint64_t ballots, std::uint64_t voters);

// What follows counts connections, as the `voters` of a closing entry do. Notices and the plan use it.

// The most people who can be present in the current round of a vote that uses paper, without raised hands. Connections
// do not tell, because the owner of an idle phone may have handed in a paper. Nothing for any other round.
std::optional<attendance> present_with_paper(const workshop& state, const item_state& vote);

// Who the ballots of a round are measured against.
enum class turnout_basis : std::uint8_t {
    present,   // those who voted, and the devices that were connected at the close
    joined,    // all who had joined
    eligible,  // the number that the vote declares
    cards,     // the valid voting cards
    working_groups
};

struct round_turnout {
    std::uint64_t ballots = 0;
    std::uint64_t voters = 0;  // fewer than the ballots if more people voted than were eligible
    turnout_basis basis = turnout_basis::present;
    channels by_channel{};
};

round_turnout turnout_of(const workshop& state, const item_state& vote, const vote_round& round);

}  // namespace sawt
