// Which stakeholder groups stand together so that nobody learns how a few people voted. A sealed round decides that by
// its own ballots. All other tables share one order for the workshop, because two tables that merge differently could
// be subtracted from each other.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace sawt {

// Stands among the merged groups for the ballots that a reopened round does not count for their own. No id has a dot.
inline constexpr std::string_view ungrouped_ballots = ".reopened";

class group_order {
public:
    // Groups in which fewer people had gathered than this stand with others; 1 tells all of them apart.
    std::uint64_t limit = 5;

    // No group stands apart yet, so nothing would be lost by settling it anew.
    bool is_open() const;

    // Takes down how many are in each group now. Those that stand apart already keep their place: only what stood
    // together may be told in more detail, which gives nobody a second equation.
    void settle(std::span<const std::string> groups, const std::map<std::string, std::uint64_t, std::less<>>& people);

    // People of no group whom no phone stands for: raised hands, which the whole room has seen.
    void add_hands(std::uint64_t hands);

    // From now on the ballots alone decide, and these groups are merged in any case.
    void follow_ballots(std::vector<std::string> merged) { merged_in_list_ = std::move(merged); }

    // For each of these groups, of which so many (ballots, people) are to be told, whether it stands with others. The
    // groups join in one order, the smallest first, and no further than needed.
    std::vector<bool> together(std::span<const std::string> groups, std::span<const std::uint64_t> told) const;

private:
    struct place {
        std::string group;  // "" for none
        std::uint64_t gathered = 0;
    };
    std::vector<place> places_;  // in the order in which they join the others
    std::optional<std::vector<std::string>> merged_in_list_;
};

struct group_size {
    std::uint64_t ballots = 0;
    bool is_merged = false;
    bool joins_first = false;  // if the small groups need another one
};

// Merges the groups with fewer than `limit` ballots, and then the next smallest until they have that many or none.
void merge_small_groups(std::span<group_size> groups, std::uint64_t limit);

}  // namespace sawt
