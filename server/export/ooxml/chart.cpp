#include "server/export/ooxml/chart.hpp"

#include "server/export/accent.hpp"
#include "server/export/html.hpp"

#include <algorithm>
#include <cmath>

namespace sawt::exporting::ooxml {

namespace {

constexpr double other_bars_tint = 0.4;

std::string decimal_text(double value) {
    const std::int64_t scaled = std::llround(std::clamp(std::abs(value), 0.0, 1e14) * 1e4);
    std::string text = std::to_string(scaled / 10'000) + "." + std::to_string(10'000 + scaled % 10'000).substr(1);
    text.erase(text.find_last_not_of('0') + 1);
    if (text.back() == '.') text.pop_back();
    return value < 0 ? "-" + text : text;
}

// Column 0 is A.
std::string column_name(std::size_t column) {
    const std::string last(1, static_cast<char>('A' + column % 26));
    return column < 26 ? last : static_cast<char>('A' + column / 26 - 1) + last;
}

// An adopted option has a sign too, because colour alone is lost in a black-and-white print.
std::string category_text(const result_chart::category& of, bool right_to_left) {
    const std::string mark = right_to_left ? "\u200f" : "\u200e";
    // Programs disagree on the direction of a chart's labels, so each label states it.
    const std::string text = mark + (of.is_adopted ? "★ " : "") + embedded_text(of.label, right_to_left);
    return (right_to_left ? "\u202b" : "\u202a") + text + "\u202c";
}

// Texts are inline strings, which no spreadsheet program reads as formulas.
named_texts data_workbook(const result_chart& chart, bool right_to_left) {
    const auto text_cell = [](const std::string& place, const std::string& xml) {
        return "<c r=\"" + place + R"(" t="inlineStr"><is><t>)" + xml + "</t></is></c>";
    };
    std::string rows = R"(<row r="1">)";
    for (std::size_t i = 0; i < chart.all_series.size(); ++i)
        rows += text_cell(column_name(i + 1) + "1", embedded_text(chart.all_series[i].name, right_to_left));
    for (std::size_t row = 0; row < chart.categories.size(); ++row) {
        const std::string number = std::to_string(row + 2);
        rows += "</row><row r=\"" + number + "\">";
        rows += text_cell("A" + number, category_text(chart.categories[row], right_to_left));
        for (std::size_t i = 0; i < chart.all_series.size(); ++i)
            if (const auto value = chart.all_series[i].values[row])
                rows += filled(R"(<c r="%place%"><v>%value%</v></c>)",
                    {{"place", column_name(i + 1) + number}, {"value", decimal_text(*value)}});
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

std::string solid_fill(const std::string& colour) {
    return "<c:spPr><a:solidFill><a:srgbClr val=\"" + colour + "\"/></a:solidFill></c:spPr>";
}

std::string cached_point(std::size_t index, const std::string& xml) {
    return "<c:pt idx=\"" + std::to_string(index) + "\"><c:v>" + xml + "</c:v></c:pt>";
}

// A scale runs from orange for the worst to the accent for the best. All are light enough for dark labels.
std::string stack_colour(const result_chart& chart, std::size_t series, const std::string& accent) {
    const double place = static_cast<double>(series) / static_cast<double>(chart.all_series.size() - 1);
    const double good = 2 * (chart.is_best_first ? 1 - place : place) - 1;
    if (std::abs(good) < 0.01) return "DDD8CC";
    return tinted(good > 0 ? accent : "D9661F", 0.12 + 0.43 * std::abs(good));
}

std::string series_xml(const result_chart& chart, std::size_t index, const chart_style& style) {
    const result_chart::series& series = chart.all_series[index];
    const bool is_stacked = chart.all_series.size() > 1;
    const bool marks_adopted =
        !is_stacked && std::ranges::any_of(chart.categories, &result_chart::category::is_adopted);
    std::string categories, values, adopted;
    bool are_whole = true;
    for (std::size_t row = 0; row < chart.categories.size(); ++row) {
        categories += cached_point(row, category_text(chart.categories[row], style.is_right_to_left));
        if (const auto value = series.values[row]) {
            values += cached_point(row, decimal_text(*value));
            are_whole = are_whole && *value == std::floor(*value);
        }
        if (marks_adopted && chart.categories[row].is_adopted)
            adopted += filled(R"(<c:dPt><c:idx val="%row%"/><c:invertIfNegative val="0"/>%fill%</c:dPt>)",
                {{"row", std::to_string(row)}, {"fill", solid_fill(style.accent)}});
    }
    const std::string plain = marks_adopted ? tinted(style.accent, other_bars_tint) : style.accent;
    const std::string number = are_whole ? "#,##0" : "#,##0.00";
    const std::string format = chart.are_shares ? "0%" : number;
    return filled(
        R"(<c:ser><c:idx val="%index%"/><c:order val="%index%"/><c:tx><c:strRef><c:f>Sheet1!$%column%$1</c:f>)"
        R"(<c:strCache><c:ptCount val="1"/>%name%</c:strCache></c:strRef></c:tx>%fill%<c:invertIfNegative val="0"/>%adopted%)"
        R"(<c:dLbls><c:numFmt formatCode="%format%" sourceLinked="0"/><c:spPr><a:noFill/></c:spPr><c:dLblPos val="%place%"/>)"
        R"(<c:showLegendKey val="0"/><c:showVal val="1"/><c:showCatName val="0"/><c:showSerName val="0"/>)"
        R"(<c:showPercent val="0"/><c:showBubbleSize val="0"/></c:dLbls>)"
        R"(<c:cat><c:strRef><c:f>Sheet1!$A$2:$A$%last%</c:f><c:strCache><c:ptCount val="%count%"/>%categories%</c:strCache>)"
        R"(</c:strRef></c:cat><c:val><c:numRef><c:f>Sheet1!$%column%$2:$%column%$%last%</c:f><c:numCache>)"
        R"(<c:formatCode>General</c:formatCode><c:ptCount val="%count%"/>%values%</c:numCache></c:numRef></c:val></c:ser>)",
        {{"index", std::to_string(index)}, {"column", column_name(index + 1)},
            {"name", cached_point(0, embedded_text(series.name, style.is_right_to_left))},
            {"fill", solid_fill(is_stacked ? stack_colour(chart, index, style.accent) : plain)}, {"adopted", adopted},
            {"format", is_stacked ? format + ";;" : format},  // an empty segment has no label
            {"place", is_stacked ? "ctr" : "outEnd"}, {"last", std::to_string(chart.categories.size() + 1)},
            {"count", std::to_string(chart.categories.size())}, {"categories", categories}, {"values", values}});
}

// Bars start at zero unless one is negative. Otherwise the program may cut the axis, and exaggerate differences.
std::string axis_start(const result_chart& chart) {
    for (const result_chart::series& series : chart.all_series)
        if (std::ranges::any_of(series.values, [](const auto& value) { return value.value_or(0) < 0; })) return "";
    return R"(<c:min val="0"/>)";
}

std::string chart_xml(const result_chart& chart, const chart_style& style) {
    const bool is_stacked = chart.all_series.size() > 1, rtl = style.is_right_to_left;
    std::string series;
    for (std::size_t i = 0; i < chart.all_series.size(); ++i) series += series_xml(chart, i, style);
    const std::string unit = filled(
        R"(<c:title><c:tx><c:rich><a:bodyPr/><a:p><a:r><a:rPr sz="%size%" b="0"><a:solidFill><a:srgbClr val="55606B"/>)"
        R"(</a:solidFill></a:rPr><a:t>%name%</a:t></a:r></a:p></c:rich></c:tx><c:overlay val="0"/></c:title>)",
        {{"size", std::to_string(style.points * 90)}, {"name", embedded_text(chart.all_series.front().name, rtl)}});
    return filled(
        R"(<c:chartSpace xmlns:c="http://schemas.openxmlformats.org/drawingml/2006/chart"%spaces%><c:roundedCorners val="0"/>)"
        R"(<c:chart>%unit%<c:autoTitleDeleted val="%untitled%"/><c:plotArea><c:layout/><c:barChart><c:barDir val="bar"/>)"
        R"(<c:grouping val="%grouping%"/><c:varyColors val="0"/>%series%<c:gapWidth val="45"/>%overlap%)"
        R"(<c:axId val="1"/><c:axId val="2"/></c:barChart>)"
        R"(<c:catAx><c:axId val="1"/><c:scaling><c:orientation val="maxMin"/></c:scaling><c:delete val="0"/>)"
        R"(<c:axPos val="%side%"/><c:majorTickMark val="none"/><c:minorTickMark val="none"/><c:tickLblPos val="low"/>)"
        R"(<c:spPr><a:ln><a:noFill/></a:ln></c:spPr><c:crossAx val="2"/><c:crosses val="autoZero"/><c:tickLblSkip val="1"/></c:catAx>)"
        R"(<c:valAx><c:axId val="2"/><c:scaling><c:orientation val="%direction%"/>%start%</c:scaling><c:delete val="1"/>)"
        R"(<c:axPos val="t"/><c:crossAx val="1"/><c:crosses val="autoZero"/><c:crossBetween val="between"/></c:valAx>)"
        R"(</c:plotArea>%legend%<c:plotVisOnly val="1"/></c:chart><c:spPr><a:noFill/><a:ln><a:noFill/></a:ln></c:spPr>)"
        R"(<c:txPr><a:bodyPr/><a:p><a:pPr><a:defRPr sz="%size%"><a:solidFill><a:srgbClr val="17212B"/></a:solidFill>)"
        R"(<a:latin typeface="Calibri"/><a:cs typeface="Arial"/></a:defRPr></a:pPr></a:p></c:txPr>)"
        R"(<c:externalData r:id="rId1"><c:autoUpdate val="0"/></c:externalData></c:chartSpace>)",
        {{"spaces", std::string(drawing_namespaces)}, {"unit", is_stacked ? "" : unit},
            {"untitled", is_stacked ? "1" : "0"}, {"grouping", is_stacked ? "stacked" : "clustered"},
            {"series", series}, {"overlap", is_stacked ? R"(<c:overlap val="100"/>)" : ""}, {"side", rtl ? "r" : "l"},
            {"direction", rtl ? "maxMin" : "minMax"}, {"start", axis_start(chart)},
            {"legend", is_stacked ? R"(<c:legend><c:legendPos val="b"/><c:overlay val="0"/></c:legend>)" : ""},
            {"size", std::to_string(style.points * 100)}});
}

}  // namespace

void add_chart(package_writer& to, const result_chart& chart, std::size_t number, const chart_style& style) {
    const std::string name = "chart" + std::to_string(number);
    relationships links;
    links.add("package", "../embeddings/" + name + ".xlsx");
    to.add(style.folder + "/charts/" + name + ".xml", "drawingml.chart", chart_xml(chart, style), links);
    to.add_workbook(style.folder + "/embeddings/" + name + ".xlsx", data_workbook(chart, style.is_right_to_left));
}

std::string chart_graphic(const std::string& relationship) {
    return filled(R"(<a:graphic><a:graphicData uri="%space%"><c:chart xmlns:c="%space%" r:id="%id%"/>)"
                  "</a:graphicData></a:graphic>",
        {{"space", "http://schemas.openxmlformats.org/drawingml/2006/chart"}, {"id", relationship}});
}

}  // namespace sawt::exporting::ooxml
