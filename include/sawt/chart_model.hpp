// What the chart of a result shows: its kind, unit and axis, and its rows with their order, ranks, values and roles.
// Documents draw this model. Pages get the layout with the item and the rest with the sheet, and put them together in
// web/shared/chart_model.js. Pure functions; safe on any thread.
#pragma once

#include <sawt/sheet.hpp>

#include <optional>

namespace sawt {

enum class chart_kind : std::uint8_t {
    bars,       // a longer bar means more support
    diverging,  // how many gave each rating, low ones on one side of a centre line and high ones on the other
    range,      // a value on a scale, with the middle half of the answers where there is room
    plane,      // the means on two axes
    terms,      // what participants wrote
    none,
    histogram  // how many answers fall into each range; its rows are those ranges
};

// The values at the start and the end of a bar's track. `from` is the larger one where less is better.
struct chart_axis {
    rational from, to;
};

// What does not change while ballots arrive.
struct chart_layout {
    chart_kind kind = chart_kind::none;
    std::string_view unit;            // a key of the catalogue's section `sheet`
    std::optional<chart_axis> scale;  // where the values have one
    bool is_ranked = false;           // once it is closed; otherwise the rows keep the ballot's order
};

chart_layout chart_layout_of(const item& vote);

// The member `form.chart` of an item.
nlohmann::json to_json(const chart_layout& layout);

enum class row_role : std::uint8_t { option, against, adopted, tied, not_adopted };

struct chart_row {
    std::string id;
    std::uint32_t rank = 0;  // 0 if none is shown
    sheet_cell value;        // a number, a grade, or nothing
    row_role role = row_role::option;
    std::vector<sheet_words> notes;
    std::vector<rational> parts{};  // diverging: the raters in each class. Plane: the two means, or none
};

// Some neighbouring values of a rating scale. A short scale has a class for each value.
struct rating_class {
    std::int64_t first = 0, last = 0;
    local_text grade;  // empty for numbers
};

struct plane_axis {
    local_text name;
    chart_axis scale;
    rational threshold;
};

struct chart_model {
    chart_layout layout;
    chart_axis axis;  // the scale, or else from 0 or the lowest value to the highest one
    unsigned decimals = 2;
    std::vector<chart_row> rows;        // in the order shown
    std::vector<sheet_words> notes;     // why that is not the order of the bars' lengths
    std::vector<rating_class> classes;  // diverging: from the lowest
    rational raters_max;                // diverging: what fills one side of the centre line
    std::vector<plane_axis> plane;      // the vertical axis, then the horizontal one

    const chart_row* find(std::string_view id) const;
};

// `lines` is the sheet of `result`.
chart_model chart_model_of(
    const item& vote, const nlohmann::json& result, const verdict& decided, item_status status, const sheet& lines);

// How many of a diverging row's raters are drawn on the low side of the centre line, with half of a middle class.
rational low_side_of(const chart_row& row);

}  // namespace sawt
