// Where the stakeholder groups stand after a vote on priorities (docs/voting-methods.md). Every screen and document
// words these findings, which use only the figures that are published by group. Pure.
#pragma once

#include <sawt/sheet.hpp>
#include <sawt/verdict.hpp>

#include <optional>
#include <string>
#include <vector>

namespace sawt {

struct compared_group {
    std::string id;
    bool is_named = false;  // false for small groups that are shown together, and for voters without a group
    std::vector<group_figure> figures;
    bool is_complete = true;  // false if a reopening moved some of its ballots to the merged groups
};

// Options and groups are given by their positions.
struct option_finding {
    std::size_t option = 0;
    std::vector<std::size_t> most{}, least{};  // the groups that the finding names
    bool is_joint = false;                     // one of `most` has another first choice too
};

// `support` and `difference` have several options if those are tied, and none if there is no such finding.
struct group_findings {
    std::vector<compared_group> groups;
    std::vector<option_finding> support{}, difference{}, first_choices{};
    std::uint64_t people = 0, ballots = 0;  // of `support`; 0 if it rests on the groups' figures
    bool compares_groups = true;            // false if a group is incomplete; `difference` is then unknown
};

// `counted` must have been through shown_content. `supporters` has the people who backed each option, or is empty if
// they may not be published. Returns nothing for fewer than two groups. No finding rests on an incomplete group.
std::optional<group_findings> findings_of(const item& vote, const round_result& counted, const verdict& decided,
    std::vector<compared_group> groups, const std::vector<std::uint64_t>& supporters);

// The member `findings` of a tally.
nlohmann::json to_json(const group_findings& found, const item& vote);

}  // namespace sawt
