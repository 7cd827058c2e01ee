// The workbook's charts, and the sheet that holds their values.
#include "server/export/accent.hpp"
#include "server/export/html.hpp"
#include "server/export/ooxml/chart.hpp"
#include "server/export/words.hpp"
#include "server/export/xlsx/workbook_inside.hpp"
#include "server/export/content/chart_text.hpp"

#include <algorithm>
#include <array>

namespace sawt::hall {

namespace {

using exporting::result_chart;

constexpr std::size_t ideas_in_chart = 20;
constexpr double row_pixels = 20, default_chart_pixels = 288;

// Where a chart's values are: names in row `top`, labels in column 0, and a column for each series.
struct chart_source {
    const char* sheet;
    lxw_row_t top;
};

lxw_color_t colour_number(const std::string& colour) {
    return static_cast<lxw_color_t>(std::stoul(colour, nullptr, 16));
}

lxw_chart_fill fill_of(const std::string& colour) {
    lxw_chart_fill fill{};
    fill.none = colour.empty() ? LXW_TRUE : LXW_FALSE;
    if (!colour.empty()) fill.color = colour_number(colour);
    return fill;
}

// The library takes a text that starts with "=" for a formula.
std::string literal_text(const std::string& text) {
    const std::string plain = title_text(exporting::without_isolates(text));
    return plain.starts_with('=') ? " " + plain : plain;
}

void set_range(lxw_chart_axis* axis, const result_chart::axis& of, bool is_mirrored) {
    chart_axis_set_min(axis, std::min(of.from, of.to));
    chart_axis_set_max(axis, std::max(of.from, of.to));
    if ((of.from > of.to) != is_mirrored) chart_axis_set_reverse(axis);
    chart_axis_major_gridlines_set_visible(axis, LXW_FALSE);
}

void colour_points(lxw_chart_series* series, const result_chart& chart) {
    const std::size_t count = chart.categories.size();
    std::vector<lxw_chart_fill> fills(count);
    std::vector<lxw_chart_point> points(count);
    std::vector<lxw_chart_point*> list(count + 1);
    for (std::size_t i = 0; i < count; ++i) {
        fills[i] = fill_of(chart.categories[i].colour);
        points[i].fill = &fills[i];
        list[i] = &points[i];
    }
    chart_series_set_points(series, list.data());
}

void add_bar_series(lxw_chart* made, const result_chart& chart, std::size_t index, const chart_source& source) {
    const bool is_stacked = chart.is == result_chart::shape::stacked;
    const auto column = static_cast<lxw_col_t>(index + 1);
    const lxw_row_t last = source.top + static_cast<lxw_row_t>(chart.categories.size());
    lxw_chart_series* series = chart_add_series(made, nullptr, nullptr);
    chart_series_set_categories(series, source.sheet, source.top + 1, 0, last, 0);
    chart_series_set_values(series, source.sheet, source.top + 1, column, last, column);
    chart_series_set_name_range(series, source.sheet, source.top, column);
    const std::string& colour = is_stacked ? chart.all_series[index].colour : chart.colour;
    lxw_chart_fill fill = fill_of(colour);
    chart_series_set_fill(series, &fill);
    if (colour.empty()) return;
    chart_series_set_labels(series);
    chart_series_set_labels_num_format(series, is_stacked ? "General;;" : "General");
    if (!is_stacked) return colour_points(series, chart);
    lxw_chart_font font{};
    font.color = exporting::is_dark(colour) ? LXW_COLOR_WHITE : LXW_COLOR_BLACK;
    chart_series_set_labels_font(series, &font);
}

// In the library's bar charts, the y axis has the labels.
void draw_bars(lxw_chart* made, const result_chart& chart, const chart_source& source, bool right_to_left) {
    for (std::size_t i = 0; i < chart.all_series.size(); ++i) add_bar_series(made, chart, i, source);
    chart_set_series_gap(made, 45);
    chart_axis_set_reverse(made->y_axis);
    chart_axis_set_interval_unit(made->y_axis, 1);
    chart_axis_set_label_position(made->y_axis, LXW_CHART_AXIS_LABEL_POSITION_LOW);
    const result_chart::axis along = exporting::ooxml::with_room_for_values(chart);
    set_range(made->x_axis, along, right_to_left);
    chart_axis_set_name(made->x_axis, literal_text(chart.unit).c_str());
    if (!along.is_scale) chart_axis_set_label_position(made->x_axis, LXW_CHART_AXIS_LABEL_POSITION_NONE);
    if (along.is_scale) chart_axis_set_crossing(made->x_axis, along.from);
    if (along.from > along.to) chart_axis_set_label_position(made->y_axis, LXW_CHART_AXIS_LABEL_POSITION_NEXT_TO);
    if (chart.is == result_chart::shape::bars) return chart_legend_set_position(made, LXW_CHART_LEGEND_NONE);
    chart_axis_set_major_unit(made->x_axis, along.to / 2);
    chart_axis_major_gridlines_set_visible(made->x_axis, LXW_TRUE);
    chart_legend_set_position(made, LXW_CHART_LEGEND_BOTTOM);
    std::array<std::int16_t, 2> spacer{0, -1};
    chart_legend_delete_series(made, spacer.data());
}

void draw_plane(lxw_chart* made, const result_chart& chart, const chart_source& source, bool right_to_left) {
    lxw_row_t row = source.top;
    for (const result_chart::category& point : chart.categories) {
        ++row;
        lxw_chart_series* series = chart_add_series(made, nullptr, nullptr);
        chart_series_set_name_range(series, source.sheet, row, 0);
        chart_series_set_categories(series, source.sheet, row, 1, row, 1);
        chart_series_set_values(series, source.sheet, row, 2, row, 2);
        lxw_chart_fill fill = fill_of(point.colour);
        chart_series_set_fill(series, &fill);
        chart_series_set_marker_type(series, LXW_CHART_MARKER_CIRCLE);
        chart_series_set_marker_size(series, 10);
        chart_series_set_marker_fill(series, &fill);
        if (point.mark.empty()) continue;
        std::string mark = literal_text(point.mark);
        lxw_chart_data_label label{};
        label.value = mark.data();
        std::array<lxw_chart_data_label*, 2> labels{&label, nullptr};
        chart_series_set_labels(series);
        chart_series_set_labels_position(series, LXW_CHART_LABEL_POSITION_ABOVE);
        chart_series_set_labels_custom(series, labels.data());
    }
    const auto draw_axis = [](lxw_chart_axis* axis, const result_chart::axis& of, const std::string& name,
                               bool mirror) {
        set_range(axis, of, mirror);
        chart_axis_set_name(axis, literal_text(name).c_str());
        chart_axis_set_crossing(axis, of.threshold);
        chart_axis_set_label_position(axis, LXW_CHART_AXIS_LABEL_POSITION_LOW);
    };
    draw_axis(made->x_axis, chart.along, chart.all_series[0].name, right_to_left);
    draw_axis(made->y_axis, chart.up, chart.all_series[1].name, false);
    chart_legend_set_position(made, right_to_left ? LXW_CHART_LEGEND_LEFT : LXW_CHART_LEGEND_RIGHT);
}

}  // namespace

lxw_row_t workbook::inside::add_chart(
    lxw_worksheet* on, lxw_row_t row, lxw_col_t column, const exporting::decision& one) {
    const std::size_t rows_max = one.plan.options.empty() ? ideas_in_chart : options_max;
    auto pages = exporting::result_charts(in, one, exporting::document_accent(told.plan.look.accent), rows_max);
    if (pages.empty() || pages.front().categories.empty()) return 0;
    const lxw_row_t top =
        charts.empty() ? 0 : charts.back().first + static_cast<lxw_row_t>(charts.back().second.categories.size()) + 2;
    const result_chart& chart = charts.emplace_back(top, std::move(pages.front())).second;
    const std::string data_sheet(in(exporting::words::sheet_chart_data));
    const bool is_plane = chart.is == result_chart::shape::scatter;
    const auto bars = chart.is == result_chart::shape::stacked ? LXW_CHART_BAR_STACKED : LXW_CHART_BAR;
    lxw_chart* made = workbook_add_chart(file.book(), is_plane ? LXW_CHART_SCATTER : bars);
    (is_plane ? draw_plane : draw_bars)(made, chart, {data_sheet.c_str(), top}, in.is_right_to_left());
    const std::string omitted = exporting::omitted_responses_text(in, one, rows_max);
    chart_title_set_name(made, literal_text(omitted.empty() ? chart.title : chart.title + "\n" + omitted).c_str());
    lxw_chart_font small{};
    small.size = 11;
    chart_title_set_name_font(made, &small);

    const std::size_t label_lines = 1 + chart.label_length / 60;
    const auto rows =
        static_cast<lxw_row_t>(std::max<std::size_t>(17, 8 + chart.categories.size() * label_lines * 6 / 5));
    lxw_chart_options options{};
    options.x_scale = 1.7;
    options.y_scale = rows * row_pixels / default_chart_pixels;
    options.object_position = LXW_OBJECT_MOVE_DONT_SIZE;
    worksheet_insert_chart_opt(on, row, column, made, &options);
    return rows + 1;
}

void workbook::inside::write_chart_data() {
    if (charts.empty()) return;
    lxw_worksheet* on = sheet(std::string(in(exporting::words::sheet_chart_data)));
    worksheet_set_column(on, 0, 0, 60, nullptr);
    worksheet_set_column(on, 1, 12, 14, nullptr);
    for (const auto& [top, chart] : charts) {
        std::vector<std::string> names{chart.title};
        for (const result_chart::series& series : chart.all_series) names.push_back(series.name);
        heads(on, top, names);
        for (std::size_t i = 0; i < chart.categories.size(); ++i) {
            const lxw_row_t row = top + 1 + static_cast<lxw_row_t>(i);
            const std::string label = exporting::ooxml::label_text(chart.categories[i].label, in.is_right_to_left());
            worksheet_write_string(on, row, 0, exporting::with_workbook_escapes(label).c_str(), plain);
            for (std::size_t series = 0; series < chart.all_series.size(); ++series)
                if (const auto shown = chart.all_series[series].values[i])
                    worksheet_write_number(on, row, static_cast<lxw_col_t>(series + 1), *shown, plain);
        }
    }
}

}  // namespace sawt::hall
