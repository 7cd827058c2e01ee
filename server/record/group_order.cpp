#include <sawt/group_order.hpp>

#include <algorithm>
#include <tuple>

namespace sawt {

void merge_small_groups(std::span<group_size> groups, std::uint64_t limit) {
    std::uint64_t merged_ballots = 0;
    for (group_size& one : groups) {
        one.is_merged = one.is_merged || one.ballots < limit;
        if (one.is_merged) merged_ballots += one.ballots;
    }
    if (merged_ballots == 0 || merged_ballots >= limit) return;
    // Any other group has enough ballots by itself.
    const auto next = std::ranges::min_element(
        groups, {}, [](const group_size& one) { return std::tuple(one.is_merged, !one.joins_first, one.ballots); });
    next->is_merged = true;
}

bool group_order::is_open() const {
    return std::all_of(places_.begin(), places_.end(), [this](const place& one) { return one.gathered < limit; });
}

void group_order::settle(
    std::span<const std::string> groups, const std::map<std::string, std::uint64_t, std::less<>>& people) {
    std::erase_if(places_, [this](const place& one) { return one.gathered < limit; });
    std::vector<place> fresh;
    for (const std::string& group : groups) {
        if (std::any_of(places_.begin(), places_.end(), [&](const place& one) { return one.group == group; })) continue;
        const auto here = people.find(group);
        fresh.push_back({group, here == people.end() ? 0 : here->second});
    }
    std::stable_sort(
        fresh.begin(), fresh.end(), [](const place& a, const place& b) { return a.gathered < b.gathered; });
    places_.insert(places_.begin(), fresh.begin(), fresh.end());
}

void group_order::add_hands(std::uint64_t hands) {
    const auto none = std::find_if(places_.begin(), places_.end(), [](const place& one) { return one.group.empty(); });
    if (none != places_.end()) none->gathered += hands;
}

std::vector<bool> group_order::together(
    std::span<const std::string> groups, std::span<const std::uint64_t> told) const {
    std::vector<bool> merge(groups.size(), false);
    if (limit <= 1) return merge;
    if (merged_in_list_) {
        std::vector<group_size> sizes;
        sizes.reserve(groups.size());
        for (std::size_t i = 0; i < groups.size(); ++i)
            sizes.push_back({told[i], std::ranges::count(*merged_in_list_, groups[i]) > 0});
        merge_small_groups(sizes, limit);
        std::ranges::transform(sizes, merge.begin(), &group_size::is_merged);
        return merge;
    }

    struct wanted {
        std::size_t group;
        std::size_t rank;  // 0: not heard of when it was settled
        std::uint64_t gathered, told;
    };
    std::vector<wanted> all;
    for (std::size_t i = 0; i < groups.size(); ++i) {
        const auto at =
            std::find_if(places_.begin(), places_.end(), [&](const place& one) { return one.group == groups[i]; });
        const bool is_known = at != places_.end();
        all.push_back({i, is_known ? static_cast<std::size_t>(at - places_.begin()) + 1 : 0,
            is_known ? at->gathered : 0, told[i]});
    }
    std::stable_sort(all.begin(), all.end(), [](const wanted& a, const wanted& b) { return a.rank < b.rank; });

    const auto is_small = [this](
                              const wanted& one) { return one.gathered < limit || (one.told > 0 && one.told < limit); };
    const auto last_small = std::find_if(all.rbegin(), all.rend(), is_small).base();
    std::uint64_t gathered = 0, told_together = 0;
    for (auto one = all.begin(); one != all.end(); ++one) {
        // What nobody is told of needs no company.
        const bool is_enough = told_together == 0 || (told_together >= limit && gathered >= limit);
        if (one >= last_small && is_enough) break;
        merge[one->group] = true;
        gathered += one->gathered;
        told_together += one->told;
    }
    return merge;
}

}  // namespace sawt
