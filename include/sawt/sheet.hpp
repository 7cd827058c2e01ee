// A result as it is drawn and printed, made once and without a language: a line for each option with what it came to,
// the tables behind it, and the figures of each stakeholder group. Wall, phone, desk, report, workbook and check page
// draw it and work nothing out themselves; they know the forms of results and never a method. Pure, and exact until it
// is shown.
#pragma once

#include <sawt/verdict.hpp>

#include <nlohmann/json_fwd.hpp>

#include <string>
#include <string_view>
#include <utility>
#include <variant>
#include <vector>

namespace sawt {

// Options of the item, by their ids, to be named where they stand.
struct named_options {
    std::vector<std::string> ids;
};

// Words of the books (web/words, section `sheet`) with what goes into their places.
struct sheet_words {
    using place = std::variant<rational, local_text, named_options>;
    std::string_view key;
    std::vector<std::pair<std::string_view, place>> with = {};
};

struct sheet_share {
    rational of_one;
};

struct sheet_span {
    rational from, to;
    bool are_shares = false;
};

// Nothing: there is no such number, which is not 0.
using sheet_cell = std::variant<std::monostate, rational, sheet_share, sheet_span, sheet_words, local_text>;

// What an option came to, in the order of the result.
struct sheet_line {
    std::string id;                  // of the option, or the term that voters wrote
    std::uint32_t place = 0;         // from 1; equal ones share it; 0 where the result has no order
    sheet_cell value;                // the figure that its chart shows; all lines have one unit
    std::vector<sheet_words> notes;  // what belongs beside it: "beats 3 of 4", "tied with …"
};

struct sheet_row {
    std::string id;  // of an option; "" for a row of something else, whose name is the first cell
    std::vector<sheet_cell> cells;
};

struct sheet_table {
    std::string_view caption;       // a key of the books
    std::vector<sheet_cell> heads;  // of the cells: words, or a name that the item gives
    std::vector<sheet_row> rows;    // best first
    std::size_t charted_from = 0;   // the columns that a chart shows: one as bars, several stacked
    std::size_t charted = 0;        // how many; 0 for none
    std::vector<sheet_words> remarks = {};
};

struct sheet {
    std::vector<sheet_words> says;  // the verdict in a sentence, or in two
    std::vector<sheet_line> lines;
    std::vector<sheet_table> tables;   // the first has a row for each option; some forms have a second one
    unsigned decimals = 2;             // at most so many, for the lines' values wherever they are printed
    std::vector<sheet_words> notes{};  // of a closed round: why its order is not that of the values
};

// A vote with more options has no head-to-head counts in its messages and documents.
inline constexpr std::size_t head_to_head_options_max = 30;

// The verdict of a closed round as people read it on the wall and on the first page of the report. Of more adopted
// options than `named_max` it tells the number.
std::vector<sheet_words> sentence_of(
    const item& vote, const nlohmann::json& result, const verdict& decided, std::size_t named_max = 3);

// `result` is R of PROTOCOL.md, with all keys of its method. While the round is open the sheet has no sentence, and its
// outcomes say what would be; so they do where nothing was adopted.
sheet sheet_of(const item& vote, const nlohmann::json& result, const verdict& decided, item_status status,
    std::size_t named_max = 3);

// What a stakeholder group says of each option in one figure (a share, a mean, a grade, a place), in ballot-paper
// order, and how much of the longest bar goes with it, 0 to 1.
struct group_figure {
    sheet_cell value;
    double fill = 0;
};
std::vector<group_figure> group_figures(const item& vote, const nlohmann::json& result);

// Whether those figures are places in the group's own ranking, which needs a word.
bool group_figures_are_places(const item& vote);

// Forms of PROTOCOL.md. Tables are left out where `with_tables` is false, and lines that say no more than the scores
// do.
nlohmann::json to_json(const sheet& what, const item& vote, bool with_tables);
nlohmann::json to_json(const group_figure& figure);

}  // namespace sawt
