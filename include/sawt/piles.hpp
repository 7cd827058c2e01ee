// Paper ballots. A teller types a pile, and the facilitator adds all of it to a round at once. Pure.
#pragma once

#include <sawt/agenda.hpp>
#include <sawt/entry.hpp>

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace sawt {

inline constexpr std::size_t pile_papers_max = 200;
inline constexpr std::size_t round_piles_max = 200;

// The ballot of a spoiled paper. Every counting rule reads it as blank.
inline constexpr std::string_view spoiled_ballot = R"({"spoiled":true})";

// Whether a round uses paper. `only` refuses phones, but not the shared tablet.
enum class paper_mode : std::uint8_t { none, mixed, only };

// A pile moves only forwards through these states, and may skip some. Only `added` counts.
enum class pile_state : std::uint8_t { typing, ready, added, withdrawn };

std::string_view to_text(paper_mode mode);
std::string_view to_text(pile_state state);

struct paper_pile {
    std::string id{};
    pile_state state = pile_state::typing;
    std::uint64_t count = 0;             // of its papers
    entry_number entry = 0;              // that has the papers; 0 while they are being typed
    std::vector<paper_ballot> papers{};  // until they are added or withdrawn

    bool is_unfinished() const { return state < pile_state::added; }
};

// True for single choice, ticks and dots, unless the vote is named.
bool takes_piles(const item& vote);

// The voter under which a round keeps a paper, by its index in the pile. No participant can have this pseudonym.
std::string voter_of_paper(std::string_view pile, std::size_t index);
bool is_voter_of_paper(std::string_view voter);

}  // namespace sawt
