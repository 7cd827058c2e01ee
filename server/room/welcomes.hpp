// What many are welcomed with alike, made once and kept until something moves: thousands come back at once when a
// network does. Pure; one owner.
#pragma once

#include "server/core/frames.hpp"

#include <map>
#include <optional>
#include <string>
#include <tuple>

namespace sawt::room {

class welcomes {
public:
    using wording = std::string;  // a language tag; "" for all languages

    welcomes(const workshop& of, const disclosure::result_finder& results) : of_(of), results_(results) {}

    const std::string& common(core::role to, const wording& in, bool is_compact, bool has_item_deltas);

    // Another one whenever a result that voters see is.
    const std::string& tag();

    // An item that is neither open nor on the wall, for a voter who asks for it.
    const std::string& earlier(const core::visible_item& it, const wording& in);

    // The tallies of those of these items that are in the history and not current, with commas between them. Items
    // named first come first, and the rest are left out once the text is long.
    std::string earlier_tallies(const std::vector<std::string>& items);

    const std::string& history(const wording& in);

    void after_act();
    void after_slow_count(const std::string& item) { earlier_tallies_.erase(item); }
    void after_count() {
        if (!common_.empty()) common_.clear();
        tag_.clear();
    }
    void after_join();

private:
    std::vector<std::string> text_keys(const wording& in) const;

    const workshop& of_;
    const disclosure::result_finder& results_;
    std::map<std::tuple<core::role, wording, core::welcome_scope>, std::string> common_;
    std::string tag_;
    std::map<std::pair<std::string, wording>, std::string> earlier_;
    std::map<std::string, std::string> earlier_tallies_;  // by item; ballots in other votes do not change them
    std::map<wording, std::string> history_;
};

}  // namespace sawt::room
