#include "server/export/ooxml/chart.hpp"

#include "server/export/accent.hpp"
#include "server/export/docx/document_runs.hpp"
#include "server/export/html.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <cmath>

namespace sawt::exporting::ooxml {

using namespace fmt::literals;

namespace {

using shape = result_chart::shape;

constexpr double mm_per_point = 25.4 / 72;
constexpr double label_share_max = 0.48, margin_share = 0.05;  // of a chart's width
constexpr double character_width = 0.54;                       // of the font size

std::string decimal_text(double value) {
    const double size = std::clamp(std::abs(value), 0.0, 1e18), whole = std::floor(size + 5e-7);
    const std::int64_t millionths = std::max<std::int64_t>(0, std::llround((size - whole) * 1e6));
    std::string text = std::to_string(std::llround(whole)) + "." + std::to_string(1'000'000 + millionths).substr(1);
    text.erase(text.find_last_not_of('0') + 1);
    if (text.back() == '.') text.pop_back();
    return value < 0 ? "-" + text : text;
}

// For a cell, and for the chart's copy of it.
std::string cell_xml(const std::string& text, bool right_to_left) {
    return escaped(with_workbook_escapes(label_text(text, right_to_left)));
}

// Texts are inline strings, which no spreadsheet program reads as formulas.
named_texts data_workbook(const result_chart& chart, bool right_to_left) {
    const auto text_cell = [](const std::string& place, const std::string& xml) {
        return "<c r=\"" + place + R"(" t="inlineStr"><is><t>)" + xml + "</t></is></c>";
    };
    std::string rows = R"(<row r="1">)";
    for (std::size_t i = 0; i < chart.all_series.size(); ++i)
        rows += text_cell(column_name(i + 1) + "1", cell_xml(chart.all_series[i].name, right_to_left));
    for (std::size_t row = 0; row < chart.categories.size(); ++row) {
        const std::string number = std::to_string(row + 2);
        rows += "</row><row r=\"" + number + "\">";
        rows += text_cell("A" + number, cell_xml(chart.categories[row].label, right_to_left));
        for (std::size_t i = 0; i < chart.all_series.size(); ++i)
            if (const auto value = chart.all_series[i].values[row])
                rows += fmt::format(R"(<c r="{place}"><v>{value}</v></c>)", "place"_a = column_name(i + 1) + number,
                    "value"_a = decimal_text(*value));
    }
    const std::string space = R"( xmlns="http://schemas.openxmlformats.org/spreadsheetml/2006/main")";
    package_writer book;
    relationships links;
    links.add("worksheet", "worksheets/sheet1.xml");
    book.add("xl/workbook.xml", "spreadsheetml.sheet.main",
        "<workbook" + space + std::string(drawing_namespaces) +
            R"(><sheets><sheet name="Sheet1" sheetId="1" r:id="rId1"/></sheets></workbook>)",
        links);
    book.add("xl/worksheets/sheet1.xml", "spreadsheetml.worksheet",
        "<worksheet" + space + R"(><cols><col min="1" max="1" width="50" customWidth="1"/></cols><sheetData>)" + rows +
            "</row></sheetData></worksheet>");
    return std::move(book).finish("xl/workbook.xml", chart.title, "und").parts;
}

std::string colour_xml(const std::string& colour) {
    return "<a:solidFill><a:srgbClr val=\"" + colour + "\"/></a:solidFill>";
}

std::string solid_fill(const std::string& colour) {
    return "<c:spPr>" + (colour.empty() ? "<a:noFill/>" : colour_xml(colour)) + "</c:spPr>";
}

std::string line_xml(const std::string& colour) { return "<c:spPr><a:ln>" + colour_xml(colour) + "</a:ln></c:spPr>"; }

std::string cached_point(std::size_t index, const std::string& xml) {
    return "<c:pt idx=\"" + std::to_string(index) + "\"><c:v>" + xml + "</c:v></c:pt>";
}

// A range of the chart's workbook, with a copy of its cells. Rows count from 1.
std::string reference(
    bool is_text, std::size_t column, std::size_t first, std::size_t count, const std::string& points) {
    const std::string letter = "$" + column_name(column) + "$";
    return fmt::format(
        R"(<c:{type}Ref><c:f>Sheet1!{range}</c:f><c:{type}Cache>{format}<c:ptCount val="{count}"/>{points})"
        "</c:{type}Cache></c:{type}Ref>",
        "type"_a = is_text ? "str" : "num", "format"_a = is_text ? "" : "<c:formatCode>General</c:formatCode>",
        "range"_a =
            letter + std::to_string(first) + (count > 1 ? ":" + letter + std::to_string(first + count - 1) : ""),
        "count"_a = count, "points"_a = points);
}

std::string series_start(std::size_t index, const std::string& name) {
    return fmt::format(R"(<c:ser><c:idx val="{index}"/><c:order val="{index}"/><c:tx>{name}</c:tx>)", "index"_a = index,
        "name"_a = name);
}

std::string label_place(const std::string& place, bool shows_value) {
    return fmt::format(
        R"(<c:dLblPos val="{place}"/><c:showLegendKey val="0"/><c:showVal val="{shown}"/><c:showCatName val="0"/>)"
        R"(<c:showSerName val="0"/><c:showPercent val="0"/><c:showBubbleSize val="0"/>)",
        "place"_a = place, "shown"_a = shows_value ? "1" : "0");
}

std::string rich_text(const std::string& text, const std::string& colour, const chart_style& style) {
    return fmt::format(
        R"(<c:tx><c:rich><a:bodyPr/><a:p><a:r><a:rPr sz="{size}" b="0">{colour}</a:rPr><a:t>{text}</a:t></a:r>)"
        "</a:p></c:rich></c:tx>",
        "size"_a = style.points * 90, "colour"_a = colour_xml(colour),
        "text"_a = escaped(label_text(text, style.is_right_to_left)));
}

std::string title_xml(const std::string& text, const chart_style& style) {
    return "<c:title>" + rich_text(text, "55606B", style) + R"(<c:overlay val="0"/></c:title>)";
}

double label_width_mm(std::size_t length, const chart_style& style) {
    return static_cast<double>(length + 3) * character_width * style.points * mm_per_point;
}

double label_share(const result_chart& chart, const chart_style& style) {
    return std::clamp(
        label_width_mm(chart.label_length, style) / static_cast<double>(style.width_mm), 0.12, label_share_max);
}

enum class label_position : std::uint8_t { centre, low, high, hidden };

// By series. Numbers that would touch, so that 2 and 3 read as 23, are staggered. A third one has no room.
std::vector<label_position> segment_labels(const result_chart& chart, std::size_t row, const chart_style& style) {
    const double plot_mm = (1 - label_share(chart, style) - margin_share) * static_cast<double>(style.width_mm);
    const double digit = character_width * style.points * mm_per_point * chart.along.to / plot_mm;
    std::vector positions(chart.all_series.size(), label_position::centre);
    double start = 0, low_end = -chart.along.to, high_end = low_end;
    std::size_t last_low = 0;
    for (std::size_t i = 1; i < positions.size(); ++i) {  // the first series is the invisible offset
        const double value = chart.all_series[i].values[row].value_or(0);
        if (value <= 0) continue;
        const double centre = start + value / 2;
        const double half = digit * (static_cast<double>(decimal_text(value).size()) + 0.5) / 2;
        start += value;
        if (centre - half >= low_end) {
            if (centre - half < high_end) positions[i] = label_position::low;
            low_end = centre + half;
            last_low = i;
        } else if (centre - half >= high_end) {
            positions[last_low] = label_position::low;
            positions[i] = label_position::high;
            high_end = centre + half;
        } else {
            positions[i] = label_position::hidden;
        }
    }
    return positions;
}

std::string value_labels(
    const result_chart& chart, std::size_t series, const std::string& colour, const chart_style& style) {
    const bool is_stacked = chart.is == shape::stacked;
    const std::string look = fmt::format(
        R"(<c:numFmt formatCode="{format}" sourceLinked="0"/><c:spPr><a:noFill/></c:spPr><c:txPr><a:bodyPr/>)"
        R"(<a:p><a:pPr><a:defRPr b="1">{ink}</a:defRPr></a:pPr></a:p></c:txPr>{place})",
        "format"_a = is_stacked ? "General;;" : "General",  // an empty segment has no label
        "ink"_a = colour_xml(is_stacked && is_dark(colour) ? "FFFFFF" : "17212B"),
        "place"_a = label_place(is_stacked ? "ctr" : "outEnd", true));
    const double shift = 0.42 * style.points * mm_per_point / static_cast<double>(style.height_mm);
    std::string own;
    for (std::size_t row = 0; is_stacked && row < chart.categories.size(); ++row) {
        const label_position position = segment_labels(chart, row, style)[series];
        if (position == label_position::centre) continue;
        const std::string moved =
            fmt::format(R"(<c:layout><c:manualLayout><c:x val="0"/><c:y val="{}"/></c:manualLayout></c:layout>{})",
                decimal_text(position == label_position::low ? shift : -shift), look);
        own += fmt::format(R"(<c:dLbl><c:idx val="{}"/>{}</c:dLbl>)", row,
            position == label_position::hidden ? R"(<c:delete val="1"/>)" : moved);
    }
    return "<c:dLbls>" + own + look + "</c:dLbls>";
}

std::string bar_series(const result_chart& chart, std::size_t index, const chart_style& style) {
    const result_chart::series& series = chart.all_series[index];
    const bool is_stacked = chart.is == shape::stacked, rtl = style.is_right_to_left;
    const std::size_t count = chart.categories.size();
    std::string categories, values, fills;
    for (std::size_t row = 0; row < count; ++row) {
        categories += cached_point(row, cell_xml(chart.categories[row].label, rtl));
        if (const auto value = series.values[row]) values += cached_point(row, decimal_text(*value));
        if (!is_stacked && chart.categories[row].colour != chart.colour)
            fills += fmt::format(R"(<c:dPt><c:idx val="{row}"/><c:invertIfNegative val="0"/>{fill}</c:dPt>)",
                "row"_a = row, "fill"_a = solid_fill(chart.categories[row].colour));
    }
    const std::string& colour = is_stacked ? series.colour : chart.colour;
    return series_start(index, reference(true, index + 1, 1, 1, cached_point(0, cell_xml(series.name, rtl)))) +
        solid_fill(colour) + R"(<c:invertIfNegative val="0"/>)" + fills +
        (colour.empty() ? "" : value_labels(chart, index, colour, style)) + "<c:cat>" +
        reference(true, 0, 2, count, categories) + "</c:cat><c:val>" + reference(false, index + 1, 2, count, values) +
        "</c:val></c:ser>";
}

std::string point_series(const result_chart& chart, std::size_t row, const chart_style& style) {
    const result_chart::category& point = chart.categories[row];
    const auto coordinate = [&](std::size_t series) {
        const auto value = chart.all_series[series].values[row];
        return reference(false, series + 1, row + 2, 1, value ? cached_point(0, decimal_text(*value)) : "");
    };
    const std::string label = point.mark.empty()
        ? ""
        : R"(<c:dLbls><c:dLbl><c:idx val="0"/>)" + rich_text(point.mark, "17212B", style) + label_place("t", true) +
            "</c:dLbl>" + label_place("t", false) + "</c:dLbls>";
    const std::string name = cached_point(0, cell_xml(point.label, style.is_right_to_left));
    return series_start(row, reference(true, 0, row + 2, 1, name)) +
        fmt::format(
            R"(<c:spPr>{colour}<a:ln><a:noFill/></a:ln></c:spPr><c:marker><c:symbol val="circle"/><c:size val="{size}"/>)"
            "{fill}</c:marker>{label}<c:xVal>{x}</c:xVal><c:yVal>{y}</c:yVal></c:ser>",
            "colour"_a = colour_xml(point.colour), "size"_a = style.points, "fill"_a = solid_fill(point.colour),
            "label"_a = label, "x"_a = coordinate(0), "y"_a = coordinate(1));
}

// Both ends are given. Otherwise a program may cut the axis, or give each page of a chart its own scale.
std::string scaling_xml(const result_chart::axis& of, bool is_mirrored) {
    return fmt::format(
        R"(<c:scaling><c:orientation val="{direction}"/><c:max val="{max}"/><c:min val="{min}"/></c:scaling>)",
        "direction"_a = (of.from > of.to) != is_mirrored ? "maxMin" : "minMax",
        "max"_a = decimal_text(std::max(of.from, of.to)), "min"_a = decimal_text(std::min(of.from, of.to)));
}

// A short scale has a mark at each step.
std::string step_xml(const result_chart::axis& of) {
    return of.is_scale && std::abs(of.to - of.from) <= 12 ? R"(<c:majorUnit val="1"/>)" : "";
}

// In lines of text: above the bars for the unit, and below them for a scale or a legend.
constexpr double lines_above = 2.4;
double lines_below(shape of) { return of == shape::stacked ? 3.6 : 2; }

// Programs give labels little room by themselves, and then leave some of them out.
std::string bars_layout(const result_chart& chart, const chart_style& style) {
    const double line = style.points * mm_per_point / static_cast<double>(style.height_mm);
    const double labels = label_share(chart, style), top = lines_above * line;
    return fmt::format(
        R"(<c:layout><c:manualLayout><c:layoutTarget val="inner"/><c:xMode val="edge"/><c:yMode val="edge"/>)"
        R"(<c:x val="{x}"/><c:y val="{y}"/><c:w val="{width}"/><c:h val="{height}"/></c:manualLayout></c:layout>)",
        "x"_a = decimal_text(style.is_right_to_left ? margin_share : labels), "y"_a = decimal_text(top),
        "width"_a = decimal_text(1 - labels - margin_share),
        "height"_a = decimal_text(1 - top - lines_below(chart.is) * line));
}

std::string bars_plot(const result_chart& chart, const chart_style& style) {
    const bool is_stacked = chart.is == shape::stacked, rtl = style.is_right_to_left;
    const result_chart::axis along = with_room_for_values(chart);
    std::string series;
    for (std::size_t i = 0; i < chart.all_series.size(); ++i) series += bar_series(chart, i, style);
    const std::string grid = "<c:majorGridlines>" + line_xml(is_stacked ? "857F70" : "E4E0D5") + "</c:majorGridlines>";
    return bars_layout(chart, style) +
        fmt::format(
            R"(<c:barChart><c:barDir val="bar"/><c:grouping val="{grouping}"/><c:varyColors val="0"/>{series})"
            R"(<c:gapWidth val="45"/>{overlap}<c:axId val="1"/><c:axId val="2"/></c:barChart>)"
            R"(<c:catAx><c:axId val="1"/><c:scaling><c:orientation val="maxMin"/></c:scaling><c:delete val="0"/>)"
            R"(<c:axPos val="{side}"/><c:majorTickMark val="none"/><c:minorTickMark val="none"/><c:tickLblPos val="{labels}"/>)"
            R"(<c:spPr><a:ln><a:noFill/></a:ln></c:spPr><c:txPr><a:bodyPr rot="0" vert="horz"/><a:p><a:pPr><a:defRPr/></a:pPr></a:p>)"
            R"(</c:txPr><c:crossAx val="2"/><c:crossesAt val="{start}"/><c:tickLblSkip val="1"/></c:catAx>)"
            R"(<c:valAx><c:axId val="2"/>{scaling}<c:delete val="{hidden}"/><c:axPos val="b"/>{grid})"
            R"(<c:majorTickMark val="none"/><c:minorTickMark val="none"/><c:tickLblPos val="nextTo"/>)"
            R"(<c:spPr><a:ln><a:noFill/></a:ln></c:spPr><c:crossAx val="1"/><c:crosses val="max"/>)"
            R"(<c:crossBetween val="between"/>{step}</c:valAx>)",
            "grouping"_a = is_stacked ? "stacked" : "clustered", "series"_a = series,
            "overlap"_a = is_stacked ? R"(<c:overlap val="100"/>)" : "", "side"_a = rtl ? "r" : "l",
            "labels"_a = along.from > along.to ? "high" : "low",
            "start"_a = decimal_text(along.is_scale ? along.from : 0), "scaling"_a = scaling_xml(along, rtl),
            "hidden"_a = along.is_scale ? "0" : "1", "grid"_a = is_stacked || along.is_scale ? grid : "",
            "step"_a = is_stacked ? "<c:majorUnit val=\"" + decimal_text(along.to / 2) + "\"/>" : step_xml(along));
}

// The axes cross at their thresholds, which divides the plane into its four quarters.
std::string plane_axis_xml(const result_chart& chart, bool is_vertical, const chart_style& style) {
    const result_chart::axis &own = is_vertical ? chart.up : chart.along, &other = is_vertical ? chart.along : chart.up;
    return fmt::format(
        R"(<c:valAx><c:axId val="{id}"/>{scaling}<c:delete val="0"/><c:axPos val="{side}"/>{title})"
        R"(<c:majorTickMark val="none"/><c:minorTickMark val="none"/><c:tickLblPos val="low"/>{line})"
        R"(<c:crossAx val="{other}"/><c:crossesAt val="{cut}"/><c:crossBetween val="midCat"/>{step}</c:valAx>)",
        "id"_a = is_vertical ? "2" : "1", "other"_a = is_vertical ? "1" : "2", "side"_a = is_vertical ? "l" : "b",
        "scaling"_a = scaling_xml(own, !is_vertical && style.is_right_to_left),
        "title"_a = title_xml(chart.all_series[is_vertical ? 1 : 0].name, style), "line"_a = line_xml("857F70"),
        "cut"_a = decimal_text(other.threshold), "step"_a = step_xml(own));
}

std::string plane_plot(const result_chart& chart, const chart_style& style) {
    std::string series;
    for (std::size_t row = 0; row < chart.categories.size(); ++row) series += point_series(chart, row, style);
    return R"(<c:layout/><c:scatterChart><c:scatterStyle val="lineMarker"/><c:varyColors val="0"/>)" + series +
        R"(<c:axId val="1"/><c:axId val="2"/></c:scatterChart>)" + plane_axis_xml(chart, false, style) +
        plane_axis_xml(chart, true, style) + solid_fill("F6F3EC");
}

// "" if it has no points.
std::string trend_series(const result_chart& chart, std::size_t index, const chart_style& style) {
    const result_chart::series& series = chart.all_series[index];
    std::string days, values;
    bool is_whole = true;
    std::size_t first = 0, count = 0;
    const bool is_line = index == trend_chart::readings, is_revised = index == trend_chart::revised_targets;
    const std::string target_place = chart.up.to < 10'000 ? "r" : "t", place = is_revised ? "l" : target_place;
    for (std::size_t row = 0; row < series.values.size(); ++row) {
        if (!series.values[row]) continue;
        if (count == 0) first = row + 2;
        days += cached_point(count, decimal_text(*chart.all_series[trend_chart::days].values[row]));
        values += cached_point(count, decimal_text(*series.values[row]));
        is_whole = is_whole && *series.values[row] == std::floor(*series.values[row]);
        ++count;
    }
    if (count == 0) return {};
    const std::string labels = fmt::format(
        R"(<c:dLbls><c:numFmt formatCode="{}" sourceLinked="0"/><c:spPr><a:noFill/></c:spPr><c:txPr><a:bodyPr wrap="none"/>)"
        R"(<a:p><a:pPr><a:defRPr b="1">{}</a:defRPr></a:pPr></a:p></c:txPr>{}</c:dLbls>)",
        is_whole ? "#,##0" : "General", colour_xml(series.colour), label_place(place, true));
    const bool has_labels = !is_line && count <= trend_chart::labelled_targets_max;
    const std::string target_symbol = is_revised ? "diamond" : "dash";
    return series_start(index - 1,
               reference(true, index + 1, 1, 1, cached_point(0, cell_xml(series.name, style.is_right_to_left)))) +
        fmt::format(
            R"(<c:spPr>{colour}<a:ln w="22225">{line}</a:ln></c:spPr><c:marker><c:symbol val="{symbol}"/><c:size val="{size}"/>)"
            R"({fill}</c:marker>{labels}<c:xVal>{x}</c:xVal><c:yVal>{y}</c:yVal><c:smooth val="0"/></c:ser>)",
            "colour"_a = colour_xml(series.colour), "line"_a = is_line ? colour_xml(series.colour) : "<a:noFill/>",
            "symbol"_a = is_line ? "circle" : target_symbol, "size"_a = index == trend_chart::targets ? 11 : 6,
            "fill"_a = solid_fill(series.colour), "labels"_a = has_labels ? labels : "",
            "x"_a = reference(false, 1, first, count, days), "y"_a = reference(false, index + 1, first, count, values));
}

std::string trend_plot(const result_chart& chart, const chart_style& style) {
    std::string series;
    for (std::size_t i = trend_chart::readings; i < chart.all_series.size(); ++i)
        series += trend_series(chart, i, style);
    return fmt::format(
        R"(<c:layout/><c:scatterChart><c:scatterStyle val="lineMarker"/><c:varyColors val="0"/>{series})"
        R"(<c:axId val="1"/><c:axId val="2"/></c:scatterChart>)"
        R"(<c:valAx><c:axId val="1"/>{along}<c:delete val="0"/><c:axPos val="b"/><c:numFmt formatCode="mm\/yyyy" sourceLinked="0"/>)"
        R"(<c:majorTickMark val="out"/><c:minorTickMark val="none"/><c:tickLblPos val="low"/>{line}<c:crossAx val="2"/>)"
        R"(<c:crosses val="min"/><c:crossBetween val="midCat"/><c:majorUnit val="{days}"/></c:valAx>)"
        R"(<c:valAx><c:axId val="2"/>{up}<c:delete val="0"/><c:axPos val="l"/><c:majorGridlines>{grid}</c:majorGridlines>)"
        R"(<c:numFmt formatCode="{format}" sourceLinked="0"/><c:majorTickMark val="none"/><c:minorTickMark val="none"/>)"
        R"(<c:tickLblPos val="low"/><c:spPr><a:ln><a:noFill/></a:ln></c:spPr><c:crossAx val="1"/><c:crosses val="min"/>)"
        R"(<c:crossBetween val="midCat"/><c:majorUnit val="{step}"/></c:valAx>)",
        "series"_a = series, "along"_a = scaling_xml(chart.along, false), "up"_a = scaling_xml(chart.up, false),
        "line"_a = line_xml("857F70"), "grid"_a = line_xml("E4E0D5"), "days"_a = decimal_text(chart.along.step),
        "step"_a = decimal_text(chart.up.step), "format"_a = chart.up.step < 1 ? "General" : "#,##0");
}

std::string plot_xml(const result_chart& chart, const chart_style& style) {
    if (chart.is == shape::trend) return trend_plot(chart, style);
    return chart.is == shape::scatter ? plane_plot(chart, style) : bars_plot(chart, style);
}

// A stacked chart's invisible first series keeps its blank entry: viewers disagree on which entry has the index 0.
std::string legend_xml(const result_chart& chart, const chart_style& style) {
    if (chart.is == shape::bars) return {};
    const bool is_below = chart.is != shape::scatter;
    return fmt::format(R"(<c:legend><c:legendPos val="{side}"/><c:overlay val="0"/><c:txPr><a:bodyPr/><a:p><a:pPr>)"
                       R"(<a:defRPr sz="{size}"/></a:pPr></a:p></c:txPr></c:legend>)",
        "side"_a = is_below ? "b" : (style.is_right_to_left ? "l" : "r"), "size"_a = style.points * 90);
}

std::string chart_xml(const result_chart& chart, const chart_style& style) {
    const bool is_plane = chart.is == shape::scatter || chart.is == shape::trend;
    return fmt::format(
        R"(<c:chartSpace xmlns:c="http://schemas.openxmlformats.org/drawingml/2006/chart"{spaces}><c:roundedCorners val="{rounded:d}"/>)"
        R"(<c:chart>{unit}<c:autoTitleDeleted val="{untitled}"/><c:plotArea>{plot})"
        R"(</c:plotArea>{legend}<c:plotVisOnly val="1"/><c:dispBlanksAs val="gap"/></c:chart><c:spPr>{panel}</c:spPr>)"
        R"(<c:txPr><a:bodyPr/><a:p><a:pPr><a:defRPr sz="{size}"><a:solidFill><a:srgbClr val="17212B"/></a:solidFill>)"
        R"(<a:latin typeface="Calibri"/><a:cs typeface="Arial"/></a:defRPr></a:pPr></a:p></c:txPr>)"
        R"(<c:externalData r:id="rId1"><c:autoUpdate val="0"/></c:externalData></c:chartSpace>)",
        "spaces"_a = drawing_namespaces, "unit"_a = is_plane ? "" : title_xml(chart.unit, style),
        "untitled"_a = is_plane ? "1" : "0", "plot"_a = plot_xml(chart, style), "rounded"_a = style.has_panel,
        "panel"_a = style.has_panel ? colour_xml("FFFFFF") + "<a:ln>" + colour_xml("D8D2C6") + "</a:ln>"
                                    : "<a:noFill/><a:ln><a:noFill/></a:ln>",
        "legend"_a = legend_xml(chart, style), "size"_a = style.points * 100);
}

}  // namespace

std::int64_t chart_height_mm(shape of, std::size_t rows, std::size_t length, const chart_style& style) {
    const double lines =
        std::ceil(label_width_mm(length, style) / (label_share_max * static_cast<double>(style.width_mm)));
    const double row = std::max(2.0, 1.25 * lines + 0.6),
                 all = lines_above + lines_below(of) + row * static_cast<double>(rows);
    return std::llround((of == shape::scatter ? std::max(all, 26.0) : all) * style.points * mm_per_point);
}

result_chart::axis with_room_for_values(const result_chart& chart) {
    result_chart::axis axis = chart.along;
    if (axis.is_scale || chart.is != shape::bars) return axis;
    const double room = 0.1 * (axis.to - axis.from);
    axis.to += room;
    if (axis.from < 0) axis.from -= room;
    return axis;
}

std::string label_text(const std::string& label, bool is_chart_right_to_left) {
    // The words around a name may be in a language of the other direction.
    const bool has_name = label.find("\u2068") != std::string::npos;
    const bool right_to_left =
        has_name ? own_direction(label).value_or(is_chart_right_to_left) : is_chart_right_to_left;
    const std::string text = fit_for_xml(with_embedded_names(label, right_to_left));
    return (right_to_left ? "\u202b\u200f" : "\u202a\u200e") + text + "\u202c";
}

void add_chart(package_writer& to, const result_chart& chart, std::size_t number, const chart_style& style) {
    const std::string name = "chart" + std::to_string(number);
    relationships links;
    links.add("package", "../embeddings/" + name + ".xlsx");
    to.add(style.folder + "/charts/" + name + ".xml", "drawingml.chart", chart_xml(chart, style), links);
    to.add_workbook(style.folder + "/embeddings/" + name + ".xlsx", data_workbook(chart, style.is_right_to_left));
}

std::string chart_graphic(const std::string& relationship) {
    return fmt::format(R"(<a:graphic><a:graphicData uri="{space}"><c:chart xmlns:c="{space}" r:id="{id}"/>)"
                       "</a:graphicData></a:graphic>",
        "space"_a = "http://schemas.openxmlformats.org/drawingml/2006/chart", "id"_a = relationship);
}

}  // namespace sawt::exporting::ooxml
