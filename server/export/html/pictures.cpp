#include "server/export/html/pictures.hpp"

#include "server/export/html.hpp"
#include "server/export/sheet_text.hpp"

#include <algorithm>
#include <cmath>
#include <numbers>
#include <numeric>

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

bool leads(const decision& of, const sheet_row& row) { return of.adopts(row.id); }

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

std::string piece(
    const voice& in, double from, double to, const std::string& classes, double top = 0, double height = 10) {
    const double start = in.is_right_to_left() ? 100 - to * 100 : from * 100;
    return "<rect class=\"" + classes + "\" x=\"" + coordinate(start) + "\" y=\"" + coordinate(top) + "\" width=\"" +
        coordinate((to - from) * 100) + "\" height=\"" + coordinate(height) + "\"/>";
}

std::string bar(const voice& in, double low, double high, double value, bool leads) {
    const double span = high - low > 0 ? high - low : 1, zero = -low / span, end = (value - low) / span;
    std::string picture =
        piece(in, 0, 1, "track") + piece(in, std::min(zero, end), std::max(zero, end), leads ? "fill leads" : "fill");
    if (low < 0) picture += piece(in, zero - 0.002, zero + 0.002, "axis");
    return strip(picture);
}

// Best ratings first, so that high ones can be compared from one baseline; what stands on the middle line is the
// median.
std::string stack(const voice& in, const sheet_table& table, const sheet_row& row) {
    std::vector<double> sizes;
    for (std::size_t i = 0; i < table.charted; ++i) sizes.push_back(size_of(row.cells[table.charted_from + i]));
    if (stacks_best_first(table)) std::reverse(sizes.begin(), sizes.end());
    const double total = std::accumulate(sizes.begin(), sizes.end(), 0.0);
    std::string picture = piece(in, 0, 1, "track");
    double end = 0;
    for (std::size_t i = sizes.size(); i-- > 0 && total > 0;) {
        const double from = end;
        end += sizes[i] / total;
        if (end > from) picture += piece(in, from, std::min(end, 1.0), "part " + tint_of(i, sizes.size()));
    }
    return strip(picture + piece(in, 0.4975, 0.5025, "middle"));
}

// The middle half of the answers, and the line of the median.
std::string box(const voice& in, const sheet_row& row, double low, double high) {
    std::string picture = piece(in, 0, 1, "track", 4.5, 1);
    const auto half = std::find_if(row.cells.begin(), row.cells.end(),
        [](const sheet_cell& one) { return std::holds_alternative<sheet_span>(one); });
    if (half == row.cells.end() || high <= low) return strip(picture);
    const auto place = [&](double value) { return (value - low) / (high - low); };
    const auto& [q1, q3, shares] = std::get<sheet_span>(*half);
    const double least = 0.004;  // a box of one value still has to be seen
    const double median = place(size_of(row.cells.front()));
    picture += piece(
        in, std::max(0.0, place(to_double(q1)) - least), std::min(1.0, place(to_double(q3)) + least), "box", 1, 8);
    return strip(picture + piece(in, median - 0.006, median + 0.006, "median", 0, 10));
}

std::string stem(const voice& in, double low, double high, double value) {
    const double place = high > low ? (value - low) / (high - low) : 0;
    return strip(piece(in, 0, 1, "track", 4.5, 1) + piece(in, 0, place, "fill", 4, 2) +
        piece(in, std::max(0.0, place - 0.012), std::min(1.0, place + 0.012), "median", 0, 10));
}

struct point {
    double x = 0, y = 0;
    std::size_t number = 0;
    bool leads = false;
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

// One axis of a matrix, as its rule has it.
struct axis {
    std::string name;
    double low = 0, high = 1, cut = 0.5;  // the cut as a share of its length

    double place(double value) const { return (value - low) / std::max(1.0, high - low); }
};

axis axis_of(const voice& in, const json& rule) {
    const auto named = read_text(at(rule, {at(rule, {"name"}).is_null() ? "id" : "name"}), "");
    const auto* name = std::get_if<local_text>(&named);
    axis one{name == nullptr ? std::string() : in.text(*name), number_or(at(rule, {"min"}), 0),
        number_or(at(rule, {"max"}), 1), 0.5};
    if (const auto cut = number_in(at(rule, {"threshold"}))) one.cut = std::clamp(one.place(to_double(*cut)), 0.0, 1.0);
    return one;
}

// The first axis goes up, the second along the line of reading.
std::string plane(const voice& in, const decision& of, const sheet_table& table) {
    const json rules = parameters_in_force(of.plan).value("axes", json::array());
    if (rules.size() < 2) return {};
    const axis rising = axis_of(in, rules[0]), running = axis_of(in, rules[1]);
    constexpr double side = 300, room = 16;
    const auto along = [&](double share) { return room + (in.is_right_to_left() ? 1 - share : share) * side; };
    const auto up = [&](double share) { return room + (1 - share) * side; };
    std::vector<point> points;
    for (const sheet_row& row : table.rows) {
        if (!std::holds_alternative<rational>(row.cells[0]) || !std::holds_alternative<rational>(row.cells[1]))
            continue;
        points.push_back({along(running.place(size_of(row.cells[1]))), up(rising.place(size_of(row.cells[0]))),
            number_of(of, row.id), leads(of, row)});
    }
    keep_apart(points, 21);
    const std::string far = coordinate(room + side), near = coordinate(room);
    const std::string x = coordinate(along(running.cut)), y = coordinate(up(rising.cut));
    std::string svg =
        R"(<svg class="plane" viewBox="0 0 332 332" aria-hidden="true" focusable="false"><rect class="ground" x=")" +
        near + "\" y=\"" + near + "\" width=\"300\" height=\"300\"/>";
    svg += "<line class=\"cut\" x1=\"" + x + "\" y1=\"" + near + "\" x2=\"" + x + "\" y2=\"" + far +
        "\"/><line class=\"cut\" x1=\"" + near + "\" y1=\"" + y + "\" x2=\"" + far + "\" y2=\"" + y + "\"/>";
    for (const point& one : points)
        svg += "<circle class=\"" + std::string(one.leads ? "point leads" : "point") + "\" cx=\"" + coordinate(one.x) +
            "\" cy=\"" + coordinate(one.y) + "\" r=\"10\"/><text class=\"" + (one.leads ? "mark leads" : "mark") +
            "\" x=\"" + coordinate(one.x) + "\" y=\"" + coordinate(one.y + 4) + "\" text-anchor=\"middle\">" +
            in.digits(std::to_string(one.number)) + "</text>";
    return "<div class=\"plane-frame\"><p class=\"axis-up\">↑ " + bdi(rising.name) + "</p>" + svg +
        "</svg><p class=\"axis-along\">" + bdi(running.name) + (in.is_right_to_left() ? " ←" : " →") + "</p></div>";
}

// All the money as one bar: each funded project a piece of it, then what is left.
std::string money(const voice& in, const decision& of, const sheet_table& table) {
    const double budget = number_or(at(parameters_in_force(of.plan), {"budget"}), 0);
    if (budget <= 0) return {};
    std::string pieces = piece(in, 0, 1, "track"), numbers;
    double spent = 0;
    std::size_t turn = 0;
    for (const sheet_row& row : table.rows) {
        const auto* ending = std::get_if<sheet_words>(&row.cells.back());
        if (ending == nullptr || ending->with.empty()) continue;  // only what is funded has a turn
        const double cost = size_of(row.cells.front()), from = spent / budget, to = (spent + cost) / budget;
        spent += cost;
        pieces += piece(in, from, to, ++turn % 2 == 1 ? "fill leads" : "fill other");
        const double middle = (from + to) * 50;
        if (cost * 40 >= budget)  // there is room for its number
            numbers += "<text class=\"mark leads\" x=\"" +
                coordinate((in.is_right_to_left() ? 100 - middle : middle) * 6) +
                "\" y=\"21\" text-anchor=\"middle\">" + in.digits(std::to_string(number_of(of, row.id))) + "</text>";
    }
    return R"svg(<svg class="money" viewBox="0 0 600 32" aria-hidden="true" focusable="false"><g transform="scale(6 3.2)">)svg" +
        pieces + "</g>" + numbers + "</svg>";
}

result_form form_of(const decision& of) {
    const method_traits* traits = traits_of(of.plan.method);
    return traits == nullptr ? result_form::sums : traits->result;
}

}  // namespace

std::string tint_of(std::size_t value, std::size_t of) {
    const double place = of > 1 ? static_cast<double>(value) / static_cast<double>(of - 1) : 1;
    return "t" + std::to_string(std::lround(place * 10));
}

line_pictures::line_pictures(const voice& in, const decision& of) : in_(in), of_(of) {
    if (!of.has_result()) return;
    for (const sheet_table& table : of.sheet.tables)
        if (table.charted > 0 && (table_ == nullptr || table.charted > table_->charted)) table_ = &table;
    if (table_ == nullptr) return;
    if (form_of(of) == result_form::estimates) {
        kind_ = kind::boxes;
        const json rule = parameters_in_force(of.plan);
        low_ = number_or(at(rule, {"min"}), low_);
        high_ = number_or(at(rule, {"max"}), high_);
    } else if (form_of(of) == result_form::concordance) {
        kind_ = kind::places;
        low_ = 1;
        high_ = static_cast<double>(std::max<std::size_t>(2, of.plan.option_ids.size()));
    } else if (table_->charted > 1) {
        kind_ = kind::stacks;
    } else {
        kind_ = kind::bars;
        high_ = 0;
        for (const sheet_row& row : table_->rows) {
            const double size = size_of(row.cells[table_->charted_from]);
            low_ = std::min(low_, size);
            high_ = std::max(high_, size);
        }
    }
}

std::string line_pictures::of(std::size_t row) const {
    if (kind_ == kind::none || row >= table_->rows.size()) return {};
    const sheet_row& line = table_->rows[row];
    if (kind_ == kind::stacks) return stack(in_, *table_, line);
    if (kind_ == kind::boxes) return box(in_, line, low_, high_);
    const sheet_cell& value = line.cells[table_->charted_from];
    if (!std::holds_alternative<rational>(value)) return {};
    return kind_ == kind::places ? stem(in_, low_, high_, size_of(value))
                                 : bar(in_, low_, high_, size_of(value), leads(of_, line));
}

std::string whole_picture(const voice& in, const decision& of) {
    if (!of.has_result()) return {};
    if (form_of(of) == result_form::matrix) return plane(in, of, of.sheet.tables.front());
    if (form_of(of) == result_form::budget) return money(in, of, of.sheet.tables.front());
    return {};
}

}  // namespace sawt::exporting
