#include "server/export/html/trend_svg.hpp"

#include "server/export/html.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <cmath>

namespace sawt::exporting {

namespace {

class trend_drawing {
public:
    explicit trend_drawing(const trend_chart& of) : of_(of), chart_(of.chart) {
        const double digits = std::log10(std::max({chart_.up.to, -chart_.up.from, 1000.0})) + 1;
        left_ = 12 + 8 * digits;
    }

    std::string html() {
        draw_axes();
        for (std::size_t i = trend_chart::readings; i < chart_.all_series.size(); ++i) draw_series(i);
        return "<figure data-trend><figcaption><b>" + prose(of_.subtitle + " · " + chart_.title) +
            R"(</b></figcaption><svg viewBox="0 0 340 150" role="img" aria-label=")" +
            escaped(without_directions(description_)) + "\">" + svg_ + "</svg><p class=\"key\">" + key_ +
            "</p><p class=\"soft\">" + prose(of_.caption) + "</p></figure>";
    }

private:
    static constexpr long right = 330, top = 16, bottom = 126;

    long x_of(double day) const {
        return std::lround(left_ + (right - left_) * (day - chart_.along.from) / (chart_.along.to - chart_.along.from));
    }
    long y_of(double value) const {
        return std::lround(bottom - (bottom - top) * (value - chart_.up.from) / (chart_.up.to - chart_.up.from));
    }

    void label(long x, long y, std::string_view anchor, const std::string& text, std::string_view colour = "55606B") {
        svg_ += fmt::format(R"(<text x="{}" y="{}" text-anchor="{}" fill="#{}">{}</text>)", x, y, anchor, colour,
            escaped(without_directions(text)));
    }

    // A dot, a bar or a diamond, so that the series differ by more than colour.
    std::string marker(std::size_t series, long x, long y) const {
        constexpr std::array shapes{"m-4 0a4 4 0 1 0 8 0a4 4 0 1 0-8 0", "m-8-1.5h16v3h-16z", "m0-5l5 5-5 5-5-5z"};
        return fmt::format(
            R"(<path d="M{} {}{}" fill="#{}"/>)", x, y, shapes.at(series - 1), chart_.all_series[series].colour);
    }

    void draw_axes() {
        for (std::size_t i = 0; i < of_.up_labels.size(); ++i) {
            const long x = x_of(chart_.along.from), y = y_of(chart_.up.from + static_cast<double>(i) * chart_.up.step);
            svg_ += fmt::format(R"(<path d="M{} {}H{}" stroke="#D8D2C6"/>)", x, y, right);
            label(x - 7, y + 4, "end", of_.up_labels[i]);
        }
        for (std::size_t i = 0; i < of_.along_labels.size(); ++i) {
            const long x = x_of(chart_.along.from + static_cast<double>(i) * chart_.along.step);
            svg_ += fmt::format(R"(<path d="M{} {}v5" stroke="#857F70"/>)", x, bottom);
            label(x, bottom + 18, "middle", of_.along_labels[i]);
        }
    }

    void draw_series(std::size_t index) {
        const result_chart::series& series = chart_.all_series[index];
        const std::size_t count = std::ranges::count_if(series.values, [](const auto& one) { return one.has_value(); });
        if (count == 0) return;
        key_ += R"(<span><svg viewBox="0 0 18 12" aria-hidden="true">)" + marker(index, 9, 6) + "</svg> " +
            escaped(series.name) + "</span> ";
        description_ += series.name + ": ";
        std::string line;
        for (std::size_t row = 0; row < series.values.size(); ++row) {
            if (!series.values[row]) continue;
            const result_chart::category& point = chart_.categories[row];
            const long x = x_of(*chart_.all_series[trend_chart::days].values[row]), y = y_of(*series.values[row]);
            line += fmt::format("{},{} ", x, y);
            svg_ += marker(index, x, y);
            description_ += point.mark + " (" + point.label + "). ";
            if (index == trend_chart::readings || count > trend_chart::labelled_targets_max) continue;
            if (index == trend_chart::revised_targets)
                label(x, y + 17, "middle", point.mark, series.colour);
            else if (chart_.up.to < 10'000)
                label(x + 11, y + 4, "start", point.mark, series.colour);
            else
                label(x, y - 6, "middle", point.mark, series.colour);
        }
        if (index == trend_chart::readings)
            svg_ += fmt::format(
                R"(<polyline points="{}" fill="none" stroke="#{}" stroke-width="2"/>)", line, series.colour);
    }

    const trend_chart& of_;
    const result_chart& chart_;
    double left_ = 0;
    std::string svg_, key_, description_;
};

}  // namespace

std::string trends_html(const std::vector<trend_chart>& trends) {
    std::string html;
    for (const trend_chart& one : trends) html += trend_drawing(one).html();
    return html.empty() ? "" : "<div class=\"trends\">" + html + "</div>";
}

}  // namespace sawt::exporting
