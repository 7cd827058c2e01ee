// Results by stakeholder group, without giving away what a few people voted.
#include "ballot_box_part.hpp"

#include <algorithm>

namespace sawt {

bool group_outcome::has_ungrouped_ballots() const { return std::ranges::contains(groups, ungrouped_ballots); }

std::optional<ballot_box::cut> ballot_box::cut_by_group(
    std::span<const std::string> all, const group_order& order) const {
    cut made{{all.begin(), all.end()}, {}};
    for (const auto& [group, of_group] : parts_)
        if (of_group->ballots > 0 && std::find(all.begin(), all.end(), group) == all.end())
            made.groups.push_back(group);
    std::vector<std::uint64_t> ballots;
    for (const std::string& group : made.groups) {
        const auto found = parts_.find(group);
        ballots.push_back(found == parts_.end() ? 0 : found->second->ballots);
    }
    made.merged = order.together(made.groups, ballots);
    if (order.limit <= 1) return made;
    if (std::find(made.merged.begin(), made.merged.end(), false) == made.merged.end()) return std::nullopt;

    // The total has them by their weights, and their own result would have them without: two equations for two groups.
    std::optional<rational> weight;
    for (std::size_t i = 0; i < made.groups.size(); ++i) {
        if (!made.merged[i] || ballots[i] == 0) continue;
        const auto found = weighting_.weights.find(made.groups[i]);
        const rational its = found == weighting_.weights.end() ? rational(1) : found->second;
        const bool is_alike = !weight || (*weight == its && weighting_.how == group_weighting::mode::multiplier);
        if (!is_alike) return std::nullopt;
        weight = its;
    }
    return made;
}

std::vector<group_outcome> ballot_box::count_by_group(
    std::span<const std::string> all, const group_order& order) const {
    const auto made = cut_by_group(all, order);
    return made ? count_cut(*made) : std::vector<group_outcome>{};
}

std::vector<group_outcome> ballot_box::count_cut(const cut& made) const {
    const auto& [groups, merge] = made;
    std::vector<const part*> parts;
    for (const auto& group : groups) {
        const auto found = parts_.find(group);
        parts.push_back(found == parts_.end() ? nullptr : found->second.get());
    }

    const auto count_parts = [&](group_outcome& into, std::span<const part* const> members) {
        std::vector<weighted_tally> weighted;
        for (std::size_t i = 0; i < members.size(); ++i) {
            if (!members[i]) continue;
            weighted.push_back(members[i]->times(into.groups[i], 1));
            members[i]->enter(into.cast, 1);
        }
        into.result = rule_->count(weighted);
    };

    std::vector<group_outcome> results;
    group_outcome others;
    std::vector<const part*> of_others;
    for (std::size_t i = 0; i < groups.size(); ++i) {
        if (merge[i]) {
            others.groups.push_back(groups[i]);
            of_others.push_back(parts[i]);
        } else {
            group_outcome& own = results.emplace_back();
            own.groups.push_back(groups[i]);
            count_parts(own, {&parts[i], 1});
        }
    }
    if (!of_others.empty()) {
        count_parts(others, of_others);
        results.push_back(std::move(others));
    }
    return results;
}

outcome ballot_box::count_equally(std::span<const group_outcome> sets) const {
    std::vector<weighted_tally> weighted;
    for (const group_outcome& set : sets) {
        const std::size_t first = weighted.size();
        rational together;
        for (const std::string& group : set.groups) {
            const auto found = parts_.find(group);
            if (found == parts_.end() || found->second->weight.total() == 0) continue;
            weighted.push_back(found->second->times(group, 1));
            together += weighted.back().weight;
        }
        for (std::size_t i = first; i < weighted.size(); ++i) weighted[i].factor = 1 / together;
    }
    return rule_->count(weighted);
}

}  // namespace sawt
