#include "server/record/results/group_findings.hpp"

#include <nlohmann/json.hpp>

#include <algorithm>
#include <cmath>
#include <map>
#include <ranges>

namespace sawt {

namespace {

class group_comparison {
public:
    group_comparison(const item& vote, const round_result& counted, const std::vector<compared_group>& groups)
        : vote_(vote), groups_(groups) {
        for (const auto& tier : counted.total.ranking) options_.append_range(tier);
        for (std::size_t option = 0; option < vote.option_ids.size(); ++option)
            if (!std::ranges::contains(options_, option)) options_.push_back(option);
        std::erase_if(options_, [&](std::size_t one) { return std::ranges::contains(counted.annulled, id(one)); });
    }

    std::vector<option_finding> most_people(const std::vector<std::uint64_t>& supporters) const {
        return leaders(options_, 0, [&](std::size_t option) { return static_cast<double>(supporters[option]); });
    }

    // The options whose weakest group is the strongest.
    std::vector<option_finding> most_shared() const {
        auto found = leaders(comparable(), 0, [&](std::size_t option) { return range_of(option).min; });
        for (option_finding& one : found) one.least = groups_at(one.option, range_of(one.option).min);
        return found;
    }

    std::vector<option_finding> largest_difference() const {
        constexpr double gap_min = 0.2;  // of the highest figure of any group
        const std::vector<std::size_t> options = comparable();
        double highest = 0;
        for (const std::size_t option : options) highest = std::max(highest, range_of(option).max);
        auto found = leaders(options, gap_min * highest,
            [&](std::size_t option) { return range_of(option).max - range_of(option).min; });
        for (option_finding& one : found) {
            one.most = groups_at(one.option, range_of(one.option).max);
            one.least = groups_at(one.option, range_of(one.option).min);
        }
        return found;
    }

    // A group that put several options first has lost only if all of them have. The strongest choice comes first.
    std::vector<option_finding> lost_first_choices(const verdict& decided) const {
        const auto has_lost = [&](const option_finding& one) {
            return !decided.adopts(id(one.option)) && !std::ranges::contains(decided.open, id(one.option));
        };
        std::map<std::size_t, option_finding> lost;
        for (std::size_t group = 0; group < groups_.size(); ++group) {
            const auto first = leaders(options_, 0, [&](std::size_t option) { return fill(group, option); });
            if (!groups_[group].is_named || !groups_[group].is_complete || !std::ranges::all_of(first, has_lost))
                continue;
            for (const option_finding& choice : first) {
                option_finding& one = lost.try_emplace(choice.option, choice).first->second;
                one.most.push_back(group);
                one.is_joint = one.is_joint || first.size() > 1;
            }
        }
        std::vector<option_finding> found;
        for (const std::size_t option : options_)
            if (lost.contains(option)) found.push_back(lost.at(option));
        std::ranges::stable_sort(found, std::greater{}, [&](const option_finding& one) {
            return std::ranges::max(
                one.most | std::views::transform([&](std::size_t group) { return fill(group, one.option); }));
        });
        return found;
    }

private:
    // The figures are exact fractions, so those that differ only by rounding are equal.
    static bool is_equal(double a, double b) { return std::abs(a - b) < 1e-9; }

    // The options with the highest score, if that is above `floor`.
    template <class Score>
    static std::vector<option_finding> leaders(const std::vector<std::size_t>& options, double floor, Score score) {
        double best = floor;
        for (const std::size_t option : options) best = std::max(best, score(option));
        std::vector<option_finding> found;
        for (const std::size_t option : options)
            if (!is_equal(best, floor) && is_equal(score(option), best)) found.push_back({option});
        return found;
    }

    const std::string& id(std::size_t option) const { return vote_.option_ids[option]; }
    double fill(std::size_t group, std::size_t option) const { return groups_[group].figures[option].fill; }

    // The options for which every group has a figure.
    std::vector<std::size_t> comparable() const {
        std::vector<std::size_t> options = options_;
        std::erase_if(options, [&](std::size_t option) {
            return std::ranges::any_of(groups_, [&](const compared_group& one) {
                return std::holds_alternative<std::monostate>(one.figures[option].value);
            });
        });
        return options;
    }

    std::ranges::minmax_result<double> range_of(std::size_t option) const {
        return std::ranges::minmax(
            groups_ | std::views::transform([&](const compared_group& one) { return one.figures[option].fill; }));
    }

    std::vector<std::size_t> groups_at(std::size_t option, double level) const {
        std::vector<std::size_t> found;
        for (std::size_t group = 0; group < groups_.size(); ++group)
            if (is_equal(fill(group, option), level)) found.push_back(group);
        return found;
    }

    const item& vote_;
    const std::vector<compared_group>& groups_;
    std::vector<std::size_t> options_;  // in the order of the result, without annulled ones
};

// A tally has little room, so only the first options are named, and only the first has its figures.
nlohmann::json finding_json(const group_findings& found, const std::vector<option_finding>& all, const item& vote) {
    constexpr std::size_t named_max = 3;
    nlohmann::json finding{{"count", all.size()}};
    for (const option_finding& one : all | std::views::take(named_max))
        finding["options"].push_back(
            {{"id", vote.option_ids[one.option]}, {"most", one.most}, {"least", one.least}, {"joint", one.is_joint}});
    for (const compared_group& group : found.groups)
        finding["figures"].push_back(to_json(group.figures[all.front().option]));
    return finding;
}

}  // namespace

std::optional<group_findings> findings_of(const item& vote, const round_result& counted, const verdict& decided,
    std::vector<compared_group> groups, const std::vector<std::uint64_t>& supporters) {
    if (groups.size() < 2 || decided.is == verdict::kind::annulled) return std::nullopt;
    group_findings found{std::move(groups)};
    const group_comparison compare(vote, counted, found.groups);
    found.compares_groups = std::ranges::all_of(found.groups, &compared_group::is_complete);
    if (!supporters.empty())
        found.support = compare.most_people(supporters);
    else if (found.compares_groups)
        found.support = compare.most_shared();
    if (!supporters.empty() && !found.support.empty()) {
        found.people = supporters[found.support.front().option];
        found.ballots = counted.cast.ballots;
    }
    if (found.compares_groups) found.difference = compare.largest_difference();
    if (decided.is == verdict::kind::adopted || decided.is == verdict::kind::tied)
        found.first_choices = compare.lost_first_choices(decided);
    if (!found.compares_groups && found.support.empty() && found.first_choices.empty()) return std::nullopt;
    return found;
}

nlohmann::json to_json(const group_findings& found, const item& vote) {
    nlohmann::json all;
    for (const compared_group& group : found.groups) all["groups"].push_back(group.id);
    if (!found.support.empty()) all["support"] = finding_json(found, found.support, vote);
    if (found.people > 0) all["support"].update({{"people", found.people}, {"ballots", found.ballots}});
    if (!found.compares_groups) all["incomplete"] = true;
    if (!found.difference.empty()) all["difference"] = finding_json(found, found.difference, vote);
    if (!found.first_choices.empty()) all["first_choice"] = finding_json(found, found.first_choices, vote);
    return all;
}

}  // namespace sawt
