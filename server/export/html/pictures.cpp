#include "server/export/html/pictures.hpp"

#include "server/export/accent.hpp"
#include "server/export/content/chart_text.hpp"
#include "server/export/html.hpp"

#include <algorithm>
#include <cmath>
#include <numbers>

namespace sawt::exporting {

namespace {

using nlohmann::json;

// Nothing is 0 long.
double size_of(const sheet_cell& cell) {
    const auto* number = std::get_if<rational>(&cell);
    return number == nullptr ? 0 : to_double(*number);
}

double number_or(const json& value, double otherwise) {
    const auto number = number_in(value);
    return number ? to_double(*number) : otherwise;
}

// For coordinates: whole hundredths, the same on every machine.
std::string coordinate(double value) {
    constexpr double far = 1e6;
    const auto hundredths =
        std::isnan(value) ? 0LL : static_cast<long long>(std::llround(std::clamp(value, -far, far) * 100));
    std::string text = std::to_string(std::abs(hundredths) / 100);
    if (const auto part = std::abs(hundredths) % 100; part != 0)
        text += (part < 10 ? ".0" : ".") + std::to_string(part);
    return (hundredths < 0 ? "-" : "") + text;
}

// A strip 100 wide and 10 high, stretched to its cell.
std::string strip(const std::string& content) {
    return R"(<svg class="strip" viewBox="0 0 100 10" preserveAspectRatio="none" aria-hidden="true" focusable="false">)" +
        content + "</svg>";
}

// `from` and `to` are shares of the strip. Without a colour, the class has one.
std::string piece(const voice& in, double from, double to, const std::string& classes, const std::string& colour = "") {
    const double start = in.is_right_to_left() ? 100 - to * 100 : from * 100;
    return "<rect class=\"" + classes + "\" x=\"" + coordinate(start) + "\" y=\"0\" width=\"" +
        coordinate((to - from) * 100) + "\" height=\"10\"" + (colour.empty() ? "" : " fill=\"#" + colour + "\"") + "/>";
}

double share_of(const chart_axis& axis, const rational& value) {
    return axis.from == axis.to ? 0 : std::clamp(to_double((value - axis.from) / (axis.to - axis.from)), 0.0, 1.0);
}

std::string bar(const voice& in, const chart_model& chart, const chart_row& row, const std::string& accent) {
    const auto* value = std::get_if<rational>(&row.value);
    if (value == nullptr) return {};
    const double zero = chart.layout.scale ? 0 : share_of(chart.axis, 0), end = share_of(chart.axis, *value);
    std::string picture = chart.layout.scale ? piece(in, 0, 1, "track") : "";
    picture += piece(in, std::min(zero, end), std::max(zero, end),
        row.role == row_role::adopted ? "fill leads" : "fill", role_colour(row.role, accent));
    return strip(zero > 0 ? picture + piece(in, zero - 0.002, zero + 0.002, "axis") : picture);
}

std::string diverging_bar(const voice& in, const chart_model& chart, const chart_row& row, const std::string& accent) {
    const chart_axis axis{-chart.raters_max, chart.raters_max};
    std::string picture;
    rational end = -low_side_of(row);
    for (std::size_t i = 0; i < row.parts.size(); end += row.parts[i++])
        if (row.parts[i] > 0)
            picture += piece(in, share_of(axis, end), share_of(axis, end + row.parts[i]), "part",
                class_colour(i, row.parts.size(), accent));
    return strip(picture + piece(in, 0.4975, 0.5025, "middle"));
}

struct point {
    double x = 0, y = 0;
    std::string mark, colour;
};

// Points that would hide one another are moved to the nearest free place around.
void keep_apart(std::vector<point>& points, double apart) {
    for (std::size_t i = 0; i < points.size(); ++i) {
        const point wanted = points[i];
        const auto is_free = [&](const point& place) {
            return std::all_of(points.begin(), points.begin() + static_cast<std::ptrdiff_t>(i),
                [&](const point& other) { return std::hypot(place.x - other.x, place.y - other.y) >= apart; });
        };
        for (int ring = 0; ring < 40 && !is_free(points[i]); ++ring)
            for (int turn = 0; turn < 12; ++turn) {
                const double radius = apart * (1 + ring) / 3, angle = turn * std::numbers::pi / 6;
                points[i].x = wanted.x + radius * std::cos(angle);
                points[i].y = wanted.y + radius * std::sin(angle);
                if (is_free(points[i])) break;
            }
    }
}

// The first axis goes up, the second along the line of reading.
std::string plane(const voice& in, const chart_model& chart, const std::string& accent) {
    const plane_axis &rising = chart.plane[0], &running = chart.plane[1];
    constexpr double side = 300, room = 16;
    const auto along = [&](double share) { return room + (in.is_right_to_left() ? 1 - share : share) * side; };
    const auto up = [&](double share) { return room + (1 - share) * side; };
    std::vector<point> points;
    for (const chart_row& row : chart.rows)
        if (!row.parts.empty())
            points.push_back({along(share_of(running.scale, row.parts[1])), up(share_of(rising.scale, row.parts[0])),
                row_mark(in, chart, row), role_colour(row.role, accent)});
    keep_apart(points, 21);
    const std::string far = coordinate(room + side), near = coordinate(room);
    const std::string x = coordinate(along(share_of(running.scale, running.threshold))),
                      y = coordinate(up(share_of(rising.scale, rising.threshold)));
    std::string svg =
        R"(<svg class="plane" viewBox="0 0 332 332" aria-hidden="true" focusable="false"><rect class="ground" x=")" +
        near + "\" y=\"" + near + "\" width=\"300\" height=\"300\"/>";
    svg += "<line class=\"cut\" x1=\"" + x + "\" y1=\"" + near + "\" x2=\"" + x + "\" y2=\"" + far +
        "\"/><line class=\"cut\" x1=\"" + near + "\" y1=\"" + y + "\" x2=\"" + far + "\" y2=\"" + y + "\"/>";
    for (const point& one : points)
        svg += "<circle class=\"point\" fill=\"#" + one.colour + "\" cx=\"" + coordinate(one.x) + "\" cy=\"" +
            coordinate(one.y) + "\" r=\"10\"/><text class=\"" + (is_dark(one.colour) ? "mark" : "mark dark") +
            "\" x=\"" + coordinate(one.x) + "\" y=\"" + coordinate(one.y + 4) + "\" text-anchor=\"middle\">" +
            one.mark + "</text>";
    return "<div class=\"plane-frame\"><p class=\"axis-up\">↑ " + bdi(in.text(rising.name)) + "</p>" + svg +
        "</svg><p class=\"axis-along\">" + bdi(in.text(running.name)) + (in.is_right_to_left() ? " ←" : " →") +
        "</p></div>";
}

// All the money as one bar: each funded project a piece of it, then what is left.
std::string money(const voice& in, const decision& of, const sheet_table& table, const std::string& accent) {
    const double budget = number_or(at(parameters_in_force(of.plan), {"budget"}), 0);
    if (budget <= 0) return {};
    std::string pieces = piece(in, 0, 1, "track"), numbers;
    double spent = 0;
    std::size_t turn = 0;
    for (const sheet_row& row : table.rows) {
        const auto* ending = std::get_if<sheet_words>(&row.cells.back());
        if (ending == nullptr || ending->with.empty() || of.is_void(row.id))
            continue;  // only what is funded has a turn
        const double cost = size_of(row.cells.front()), from = spent / budget, to = (spent + cost) / budget;
        spent += cost;
        pieces += piece(in, from, to, "part", accent);
        ++turn;
        const double middle = (from + to) * 50;
        if (cost * 40 >= budget)  // there is room for its number
            numbers += "<text class=\"mark\" x=\"" + coordinate((in.is_right_to_left() ? 100 - middle : middle) * 6) +
                "\" y=\"21\" text-anchor=\"middle\">" + in.digits(std::to_string(turn)) + "</text>";
    }
    return R"svg(<svg class="money" viewBox="0 0 600 32" aria-hidden="true" focusable="false"><g transform="scale(6 3.2)">)svg" +
        pieces + "</g>" + numbers + "</svg>";
}

}  // namespace

std::string row_picture(const voice& in, const chart_model& chart, const chart_row& row, const std::string& accent) {
    if (chart.layout.kind == chart_kind::plane) return {};
    return (chart.layout.kind == chart_kind::diverging ? diverging_bar : bar)(in, chart, row, accent);
}

std::string whole_picture(const voice& in, const decision& of, const std::string& accent) {
    if (of.chart.layout.kind == chart_kind::plane) return plane(in, of.chart, accent);
    const bool is_budget = traits_of(of.plan.method)->result == result_form::budget;
    return is_budget ? money(in, of, of.sheet.tables.front(), accent) : "";
}

}  // namespace sawt::exporting
