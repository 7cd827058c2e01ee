// An editable bar chart (DrawingML) with the workbook that holds its data. Pure.
#pragma once

#include "server/export/ooxml/package.hpp"
#include "server/export/result_chart.hpp"

#include <string>

namespace sawt::exporting::ooxml {

struct chart_style {
    std::string folder;  // "word" or "ppt"
    std::string accent;  // six hexadecimal digits
    int points = 10;     // the size of its text
    bool is_right_to_left = false;
};

// Adds FOLDER/charts/chartNUMBER.xml and its workbook.
void add_chart(package_writer& to, const result_chart& chart, std::size_t number, const chart_style& style);

// The <a:graphic> that shows the chart of this relationship.
std::string chart_graphic(const std::string& relationship);

}  // namespace sawt::exporting::ooxml
