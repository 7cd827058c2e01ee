// Finds how a text of the plan and its translations differ from the approved ones. Pure.
#pragma once

#include <sawt/plan.hpp>

namespace sawt::planning {

// The same wording, or the same apart from its spelling.
bool is_same_wording(std::string_view before, std::string_view after);

struct wording_change {
    std::string language;  // "" for the text itself
    local_text before, after;
};

class rewording_finder {
public:
    // `since` is the entry that recorded the approval, and `until` the last one of the plan that is compared with it.
    // The state must outlive this.
    rewording_finder(const workshop& state, entry_number since, entry_number until);

    // A text with several lines gives only those that differ. A first translation is no change: a translation is
    // fixed by the first version or report that has it.
    std::vector<wording_change> compare(const std::string& before, const std::string& after) const;

private:
    using lines = std::vector<std::string>;
    using snapshots = std::vector<const text_translations*>;

    static std::map<std::string, std::string> translations_in(const snapshots& all, const std::string& line);
    static local_text quote(const snapshots& all, const lines& text);
    void compare_translations(
        const std::string& before, const std::string& after, std::vector<wording_change>& into) const;

    std::shared_ptr<const text_translations> latest_;
    snapshots issued_;  // oldest first
};

}  // namespace sawt::planning
