// The ideas of a round, arranged in the vote's categories, for the report and the Word file. Pure.
#pragma once

#include "server/export/content/minutes.hpp"
#include "server/export/voice.hpp"

#include <string>
#include <vector>

namespace sawt::exporting {

// Texts that were merged, the leading one first, and how often they were written.
struct idea_stack {
    std::vector<std::string> texts;
    rational ideas;
};

// Of a round of written responses that has a result. The most frequent come first.
std::vector<idea_stack> stacks_of(const decision& of);

// Each of those as one line, with its count if it was written more than once. Empty for any other kind of result.
std::vector<std::string> written_responses(const voice& in, const decision& of);

bool is_in_category(const decision& of, std::string_view term, const std::string& id);

struct category_board {
    struct card {
        std::string text;  // merged ideas are joined by " = "
        std::string count;
    };
    struct field {
        std::string id;
        std::string name;
        std::vector<card> cards{};
    };

    std::vector<field> fields;  // empty if the vote has no categories or no result
    std::size_t columns = 0;    // four categories, such as those of a SWOT analysis, form quadrants
};

category_board category_board_of(const voice& in, const decision& of);

// The names of the categories that a term is shown under, as a list in words; "" if there are none.
std::string category_names(const voice& in, const decision& of, std::string_view term);

}  // namespace sawt::exporting
