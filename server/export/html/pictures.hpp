// The charts of the report, as inline SVG: one picture fit for each form of a result, drawn from the tables of its
// sheet. They have no words of their own: labels and figures stand in the table beside them, where they wrap and can be
// read out, so every picture is hidden from screen readers. Lengths are for the eye and decide nothing. Styles come
// from the report's style sheet. Right-to-left pictures grow from the right. Pure.
#pragma once

#include "server/export/minutes.hpp"
#include "server/export/voice.hpp"

#include <string>

namespace sawt::exporting {

// The pictures in the lines of the sheet's first table; none for a form whose lines have none.
class line_pictures {
public:
    line_pictures(const voice& in, const decision& of);

    bool any() const { return kind_ != kind::none; }
    std::string of(std::size_t row) const;

private:
    enum class kind : std::uint8_t { none, bars, stacks, boxes, places };

    const voice& in_;
    const decision& of_;
    kind kind_ = kind::none;
    const sheet_table* table_ = nullptr;  // with a row for each of the first one's
    double low_ = 0, high_ = 1;           // what the length of a line stands for
};

// A picture of all options together: the plane of a matrix, the money of a budget. "" for forms that have none.
std::string whole_picture(const voice& in, const decision& of);

// How a scale is tinted, from "t0" (worst) to "t10" (best), as classes of the style sheet.
std::string tint_of(std::size_t value, std::size_t of);

}  // namespace sawt::exporting
