#include "server/export/ooxml/streamed_workbook.hpp"

#include "server/export/html.hpp"
#include "server/export/text_length.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <iterator>
#include <numeric>
#include <utility>

namespace sawt::exporting::ooxml {

namespace {

constexpr std::string_view spreadsheet_namespace =
    R"( xmlns="http://schemas.openxmlformats.org/spreadsheetml/2006/main")";
constexpr std::size_t cell_length_max = 16'000;  // Excel allows 32,767 UTF-16 units
constexpr std::size_t row_points_max = 409, paragraph_width_min = 80, paragraph_width_max = 130;

// Excel allows 31 UTF-16 units, without these signs. An underscore could begin an escape.
std::string sheet_tab_name(const std::string& wanted) {
    std::string name = fit_for_xml(without_directions(wanted));
    std::ranges::replace_if(
        name, [](char c) { return std::string_view("[]:*?/\\_\t\r\n").find(c) != std::string_view::npos; }, ' ');
    for (std::size_t at = name.find('\''); at != std::string::npos; at = name.find('\'', at)) name.replace(at, 1, "’");
    name.erase(name.find_last_not_of(' ') + 1);
    const bool has_pairs = std::ranges::any_of(name, [](unsigned char byte) { return byte >= 0xF0; });
    return escaped(shortened(std::move(name), has_pairs ? 15 : 31));
}

std::size_t wrapped_lines(std::string_view text, std::size_t width) {
    std::size_t lines = 0;
    for (std::size_t start = 0, end = 0; end != std::string_view::npos; start = end + 1) {
        end = text.find('\n', start);
        lines += 1 + width_of(text.substr(start, end - start)) * 9 / 8 / width;  // words leave some room unused
    }
    return lines;
}

std::string workbook_styles(const voice& in) {
    const auto font = [](const char* weight, int points, const char* colour) {
        return fmt::format(
            R"(<font>{}<sz val="{}"/><color rgb="FF{}"/><name val="Calibri"/></font>)", weight, points, colour);
    };
    const auto cell = [&](int font_id, int fill, int border, const char* side) {
        return fmt::format(
            R"(<xf numFmtId="0" fontId="{}" fillId="{}" borderId="{}" xfId="0" applyFont="1" applyFill="1" applyBorder="1")"
            R"( applyAlignment="1"><alignment horizontal="{}" vertical="center" wrapText="1" readingOrder="{}"/></xf>)",
            font_id, fill, border, side, in.is_right_to_left() && in.is_wording_right_to_left() ? 2 : 0);
    };
    const char* start = in.is_right_to_left() ? "right" : "left";
    return fmt::format(
        R"(<styleSheet{}><fonts count="3">{}</fonts><fills count="3"><fill><patternFill patternType="none"/></fill>)"
        R"(<fill><patternFill patternType="gray125"/></fill><fill><patternFill patternType="solid"><fgColor rgb="FFE4EFEE"/>)"
        R"(</patternFill></fill></fills><borders count="2"><border><left/><right/><top/><bottom/><diagonal/></border>)"
        R"(<border><left/><right/><top/><bottom style="thin"><color rgb="FFD8D2C6"/></bottom><diagonal/></border></borders>)"
        R"(<cellStyleXfs count="1"><xf numFmtId="0" fontId="0" fillId="0" borderId="0"/></cellStyleXfs>)"
        R"(<cellXfs count="7"><xf numFmtId="0" fontId="0" fillId="0" borderId="0" xfId="0"/>{}</cellXfs>)"
        R"(<cellStyles count="1"><cellStyle name="Normal" xfId="0" builtinId="0"/></cellStyles></styleSheet>)",
        spreadsheet_namespace, font("", 11, "17212B") + font("<b/>", 11, "17212B") + font("<b/>", 14, "0B5D66"),
        cell(0, 0, 1, start) + cell(0, 0, 1, "center") + cell(1, 2, 1, "center") + cell(1, 2, 0, "center") +
            cell(2, 0, 0, start) + cell(0, 0, 0, start));
}

}  // namespace

streamed_workbook::streamed_workbook(const voice& in, part_sink sink) : in_(in), sink_(std::move(sink)) {}

void streamed_workbook::begin_sheet(
    const std::string& name, std::vector<std::size_t> widths, std::uint32_t fixed_rows) {
    const std::string tab = sheet_tab_name(name);
    std::string pane;
    if (fixed_rows > 0) {
        print_titles_ +=
            fmt::format(R"(<definedName name="_xlnm.Print_Titles" localSheetId="{}">'{}'!$1:${}</definedName>)",
                sheets_, tab, fixed_rows);
        pane = fmt::format(R"(<pane ySplit="{}" topLeftCell="A{}" activePane="bottomLeft" state="frozen"/>)",
            fixed_rows, fixed_rows + 1);
    }
    ++sheets_;
    sheet_list_ += fmt::format(R"(<sheet name="{}" sheetId="{}" r:id="{}"/>)", tab, sheets_,
        links_.add("worksheet", fmt::format("worksheets/sheet{}.xml", sheets_)));
    widths_ = std::move(widths);
    row_ = 1;
    const std::size_t whole = std::reduce(widths_.begin(), widths_.end());
    std::string columns;
    for (std::size_t i = 0; i < widths_.size(); ++i) {
        if (whole < paragraph_width_min) widths_[i] = widths_[i] * paragraph_width_min / whole;
        columns += fmt::format(R"(<col min="{0}" max="{0}" width="{1}" customWidth="1"/>)", i + 1, widths_[i]);
    }
    constexpr std::size_t page_width_max = 220;  // in characters that are still legible
    sink_.write(fmt::format(
        R"(<?xml version="1.0" encoding="UTF-8" standalone="yes"?><worksheet{}><sheetPr><pageSetUpPr fitToPage="{:d}"/></sheetPr>)"
        R"(<sheetViews><sheetView showGridLines="0" rightToLeft="{:d}" workbookViewId="0">{})"
        R"(</sheetView></sheetViews><cols>{}</cols><sheetData>)",
        spreadsheet_namespace, whole <= page_width_max, in_.is_right_to_left(), pane, columns));
}

void streamed_workbook::end_sheet() {
    sink_.write("</sheetData>");
    if (!merged_.empty()) sink_.write("<mergeCells>" + std::exchange(merged_, {}) + "</mergeCells>");
    const bool is_narrow = std::reduce(widths_.begin(), widths_.end()) <= paragraph_width_min;
    sink_.write(fmt::format(R"(<pageMargins left="0.6" right="0.6" top="0.6" bottom="0.8" header="0.3" footer="0.4"/>)"
                            R"(<pageSetup paperSize="9" fitToHeight="0" orientation="{}"/>)"
                            "<headerFooter><oddFooter>&amp;C&amp;P</oddFooter></headerFooter></worksheet>",
        is_narrow ? "portrait" : "landscape"));
    const std::string name = fmt::format("xl/worksheets/sheet{}.xml", sheets_);
    sink_.end_part(name);
    files_.add(name, "spreadsheetml.worksheet", "");  // declares its content type
}

void streamed_workbook::begin_cell(cell_style style) {
    cells_.append("<c r=\"").append(column_name(column_++)).append(std::to_string(row_));
    cells_.append("\" s=\"").append(std::to_string(static_cast<int>(style))).append("\"");
}

// Programs do not fit a row to merged cells, so rows with text state their height.
void streamed_workbook::add_string(const std::string& text, cell_style style, std::size_t width) {
    if (text.empty()) return add_figure(std::nullopt, style);
    const std::string shown = fit_for_xml(without_overrides(shortened(text, cell_length_max)));
    const std::size_t points =
        style == cell_style::title ? 22 * wrapped_lines(shown, width * 3 / 4) : 16 * wrapped_lines(shown, width);
    height_points_ = std::clamp(points + 2, height_points_, row_points_max);
    begin_cell(style);
    cells_.append(R"( t="inlineStr"><is><t>)");
    cells_.append(escaped(with_workbook_escapes(shown))).append("</t></is></c>");
}

void streamed_workbook::add_text(const std::string& text, cell_style style) {
    add_string(text, style, widths_.at(column_));
}

void streamed_workbook::add_figure(const std::optional<double>& value, cell_style style) {
    begin_cell(style);
    cells_.append(">");
    if (value) cells_.append("<v>").append(fmt::to_string(*value)).append("</v>");
    cells_.append("</c>");
}

void streamed_workbook::add_paragraph(const std::string& text, cell_style style) {
    std::size_t last = 0, width = widths_.front();
    while (last + 1 < widths_.size() && width + widths_[last + 1] <= paragraph_width_max) width += widths_[++last];
    if (last > 0) merged_ += fmt::format(R"(<mergeCell ref="A{0}:{1}{0}"/>)", row_, column_name(last));
    add_string(text, style, width);
    end_row();
}

void streamed_workbook::end_row() {
    const std::string height = height_points_ > 0 ? fmt::format(R"( ht="{}" customHeight="1")", height_points_) : "";
    sink_.write(fmt::format(R"(<row r="{}"{}>{}</row>)", row_++, height, cells_));
    cells_.clear();
    column_ = height_points_ = 0;
}

void streamed_workbook::finish(const std::string& title) && {
    links_.add("styles", "styles.xml");
    files_.add("xl/styles.xml", "spreadsheetml.styles", workbook_styles(in_));
    files_.add("xl/workbook.xml", "spreadsheetml.sheet.main",
        fmt::format(
            "<workbook{}{}><bookViews><workbookView activeTab=\"{}\"/></bookViews><sheets>{}</sheets>{}</workbook>",
            spreadsheet_namespace, drawing_namespaces, active_sheet_, sheet_list_,
            print_titles_.empty() ? "" : "<definedNames>" + print_titles_ + "</definedNames>"),
        links_);
    const package whole = std::move(files_).finish("xl/workbook.xml", title, in_.language());
    for (const auto& [name, content] : whole.parts) {
        if (name.starts_with("xl/worksheets/")) continue;
        sink_.write(content);
        sink_.end_part(name);
    }
}

}  // namespace sawt::exporting::ooxml
