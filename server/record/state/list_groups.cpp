// Which group the list of an anonymous round gives each ballot, so that neither one list nor the difference between two
// singles out a voter by their group.
#include "server/record/state/sealed_rounds.hpp"

#include <sawt/group_order.hpp>
#include <sawt/workshop.hpp>

#include <algorithm>
#include <ranges>

namespace sawt {

namespace {

using group_list = std::vector<std::string>;

// Comparing the lists of a round must leave three possible voters for each ballot, as a live chart does.
constexpr std::uint64_t new_ballots_min = 3;

std::uint64_t number_of(const people_by_group& ballots, std::string_view group) {
    const auto found = ballots.find(group);
    return found == ballots.end() ? 0 : found->second;
}

std::uint64_t total_of(const people_by_group& ballots) {
    return std::ranges::fold_left(ballots | std::views::values, std::uint64_t{0}, std::plus{});
}

template <class Predicate> people_by_group count_by_group(const vote_round& round, Predicate is_counted) {
    people_by_group ballots;
    round.sealed.each([&](std::string_view, const kept_ballot& kept) {
        if (is_counted(kept)) ++ballots[std::string(kept.group)];
    });
    return ballots;
}

// The groups with ballots. One that the agenda does not have, such as "no group", comes first: a result names such a
// group only if ballots are counted for it.
group_list voting_groups(const agenda& plan, const people_by_group& ballots) {
    group_list groups;
    if (plan.groups.empty()) return groups;
    for (const auto& [group, number] : ballots)
        if (number > 0 && !plan.has_group(group)) groups.push_back(group);
    for (const stakeholder_group& group : plan.groups)
        if (number_of(ballots, group.id) > 0) groups.push_back(group.id);
    return groups;
}

struct merge_rule {
    std::uint64_t limit = 0;
    group_list preferred;  // if the small groups need another one
};

// Concealed ballots are already among the merged ones, and do not count for their groups.
group_list groups_to_merge(
    const agenda& plan, const people_by_group& ballots, const people_by_group& concealed, const merge_rule& rule) {
    const group_list groups = voting_groups(plan, ballots);
    std::vector<group_size> sizes;
    sizes.reserve(groups.size() + 1);
    for (const std::string& group : groups)
        sizes.push_back(
            {ballots.at(group) - number_of(concealed, group), false, std::ranges::contains(rule.preferred, group)});
    sizes.push_back({total_of(concealed), true});
    merge_small_groups(sizes, rule.limit);
    group_list merged;
    for (std::size_t i = 0; i < groups.size(); ++i)
        if (sizes[i].is_merged) merged.push_back(groups[i]);
    return merged;
}

bool weigh_the_same(const group_weighting& weighting, const group_list& groups) {
    if (weighting.how == group_weighting::mode::share) return groups.size() <= 1;
    const auto weight_of = [&](const std::string& group) {
        const auto found = weighting.weights.find(group);
        return found == weighting.weights.end() ? rational(1) : found->second;
    };
    return std::ranges::all_of(
        groups, [&](const std::string& one) { return weight_of(one) == weight_of(groups.front()); });
}

// Decides `merged` and `concealed`. The ballots that are new in this list are merged among themselves too. Returns the
// concealed ballots of the groups that are not merged.
people_by_group merge_with_earlier_lists(const agenda& plan, vote_round& round, const merge_rule& rule) {
    ballot_list& list = round.list;
    people_by_group added = round.voted, concealed;
    if (!list.concealed.empty()) {
        const entry_number last_close = list.concealed.rbegin()->first;
        added = count_by_group(round, [&](const kept_ballot& kept) { return kept.entry > last_close; });
        concealed = count_by_group(round, [&](const kept_ballot& kept) { return list.is_concealed(kept); });
    }
    const merge_rule among_added{
        std::min(rule.limit, new_ballots_min), groups_to_merge(plan, round.voted, concealed, rule)};
    group_list few = groups_to_merge(plan, added, {}, among_added);
    if (few.size() == 1) few.clear();  // concealing it would hide nothing, because sealed ballots name their groups
    for (const std::string& group : few) concealed[group] += added.at(group);
    list.concealed[round.closed] = std::move(few);

    group_list merged = groups_to_merge(plan, round.voted, concealed, rule);
    for (const std::string& group : merged) concealed.erase(group);
    if (!concealed.empty()) merged.emplace_back(ungrouped_ballots);
    list.merged = std::move(merged);
    return concealed;
}

}  // namespace

void decide_groups(const agenda& plan, item_state& it) {
    vote_round& round = it.now();
    ballot_list& list = round.list;
    // Small groups keep the company that they had in the vote's last list, or subtracting the two would isolate them.
    const vote_round* last = list.merged ? &round : it.round(round.number - 1);
    const merge_rule rule{
        plan.rules.group_limit, last == nullptr ? group_list{} : last->list.merged.value_or(group_list{})};
    list.concealed = std::exchange(list, {}).concealed;
    people_by_group ungrouped;
    // A ballot without its group would lose its weight.
    if (it.plan.weighting.has_effect())
        list.merged = groups_to_merge(plan, round.voted, {}, rule);
    else
        ungrouped = merge_with_earlier_lists(plan, round, rule);
    list.hides_merged = weigh_the_same(it.plan.weighting, list.merged.value_or(group_list{}));
    list.ungrouped = total_of(ungrouped);
    list.missing[std::string(merged_groups_label)] = list.ungrouped;
    for (const auto& [group, ballots] : round.voted)
        list.missing[std::string(list.label_of(group))] += ballots - number_of(ungrouped, group);
}

bool ballot_list::is_concealed(const kept_ballot& sealed) const {
    const auto first_list = concealed.lower_bound(sealed.entry);
    return first_list != concealed.end() && std::ranges::contains(first_list->second, sealed.group);
}

std::string_view ballot_list::label_of(std::string_view group) const {
    return hides_merged && merged && std::ranges::contains(*merged, group) ? merged_groups_label : group;
}

}  // namespace sawt
