// The categories of an ideas question, such as the four of a SWOT analysis. Pure functions; safe on any thread.
#pragma once

#include <sawt/agenda.hpp>

#include <map>
#include <string>
#include <vector>

namespace sawt {

struct category {
    std::string id;
    local_text name;
};

// In the order of the agenda; empty if the vote has none.
std::vector<category> categories_of(const item& vote);

// By term, the ids of the categories that it is shown under. Pass the result of shown_content, which applies the
// facilitator's moves and merges.
std::map<std::string, std::vector<std::string>> categories_in(const outcome& result);

}  // namespace sawt
