#include "server/export/docx/document.hpp"

#include "server/export/accent.hpp"
#include "server/export/docx/document_frame.hpp"
#include "server/export/docx/document_runs.hpp"
#include "server/export/html.hpp"

#include <sawt/text.hpp>

namespace sawt::exporting {

namespace {

class writer {
public:
    writer(bool right_to_left, std::string accent) : is_rtl_(right_to_left), accent_(std::move(accent)) {}

    struct look {
        std::string_view style = "";
        bool strong = false;
        bool missing = false;  // shaded, so that it is found
        bool struck = false;
        bool stays_with_next = false;
        bool begins_page = false;
        std::string_view runs_before = "";
    };

    std::string paragraph(const std::string& written, const look& as) const {
        const bool is_sentence = written.empty() || written.find("\u2068") != std::string::npos;
        const bool rtl = is_sentence ? is_rtl_ : runs_right_to_left(without_directions(written));
        std::string xml = "<w:p><w:pPr>";
        if (!as.style.empty()) xml += "<w:pStyle w:val=\"" + std::string(as.style) + "\"/>";
        if (as.stays_with_next) xml += "<w:keepNext/>";
        if (as.begins_page) xml += "<w:pageBreakBefore/>";
        if (rtl) xml += "<w:bidi/>";
        // A text of the other direction stays on the side where its column begins.
        if (rtl != is_rtl_) xml += "<w:jc w:val=\"end\"/>";
        std::string format = as.strong ? "<w:b/><w:bCs/>" : "";
        if (as.struck) format += "<w:strike/>";
        if (as.missing)
            format += "<w:color w:val=\"8A3F00\"/><w:shd w:val=\"clear\" w:color=\"auto\" w:fill=\"FDF0D9\"/>";
        return xml.append("</w:pPr>").append(as.runs_before).append(text_runs(written, rtl, format)).append("</w:p>");
    }

    std::string table(const strategy_table& of) const {
        if (of.rows.empty()) return {};
        std::string xml = table_head(of.widths) + "<w:tr><w:trPr><w:cantSplit/><w:tblHeader/></w:trPr>";
        for (std::size_t i = 0; i < of.heads.size(); ++i)
            xml += cell(page * of.widths[i] / 100, paragraph(of.heads[i], {.style = "Small", .strong = true}));
        xml += "</w:tr>";
        for (const auto& row : of.rows) {
            xml += "<w:tr>";  // LibreOffice can drop a row that may not split, under a repeated header
            for (std::size_t i = 0; i < row.size(); ++i) {
                std::string text =
                    paragraph(row[i].text, {.strong = i == 1, .missing = row[i].missing, .struck = row[i].struck});
                if (!row[i].note.empty()) text += paragraph(row[i].note, {.style = "Small", .missing = true});
                if (!row[i].beneath.empty()) text += paragraph(row[i].beneath, {.style = "Small"});
                xml += cell(page * of.widths[i] / 100, text);
            }
            xml += "</w:tr>";
        }
        return xml + "</w:tbl>" + paragraph("", {.style = "Small"});
    }

    std::string board(const category_board& of) const {
        if (of.fields.empty()) return {};
        const int width = static_cast<int>(100 / of.columns);
        std::string xml = table_head(std::vector<int>(of.columns, width));
        for (std::size_t first = 0; first < of.fields.size(); first += of.columns) {
            xml += "<w:tr>";
            for (std::size_t i = first; i < first + of.columns; ++i)
                xml += cell(page * width / 100, i < of.fields.size() ? field(of.fields[i]) : paragraph("", {}));
            xml += "</w:tr>";
        }
        return xml + "</w:tbl>" + paragraph("", {.style = "Small"});
    }

    // Who signs, each with room for it beneath.
    std::string signatures(const std::vector<std::string>& all) const {
        if (all.empty()) return {};
        const int width = static_cast<int>(100 / all.size());
        std::string names, room;
        for (const std::string& who : all) {
            names += cell(page * width / 100, paragraph(who, {.style = "Small", .strong = true}));
            room += cell(page * width / 100, paragraph("", {}));
        }
        return table_head(std::vector<int>(all.size(), width)) + "<w:tr><w:trPr><w:cantSplit/></w:trPr>" + names +
            "</w:tr><w:tr><w:trPr><w:cantSplit/><w:trHeight w:val=\"900\"/></w:trPr>" + room + "</w:tr></w:tbl>" +
            paragraph("", {.style = "Small"});
    }

private:
    static constexpr int page = 14000;  // twentieths of a point between the margins of A4 across

    std::string field(const category_board::field& of) const {
        std::string xml = paragraph(of.name, {.strong = true});
        for (const category_board::card& card : of.cards)
            xml += paragraph(isolated(card.text) + " (" + card.count + ")", {.style = "ListBullet"});
        return xml;
    }

    std::string table_head(const std::vector<int>& widths) const {
        std::string xml = "<w:tbl><w:tblPr>";
        if (is_rtl_) xml += "<w:bidiVisual/>";
        xml += "<w:tblW w:w=\"" + std::to_string(page) +
            R"(" w:type="dxa"/><w:tblBorders><w:top w:val="single" w:sz="6" w:color=")" + accent_ +
            R"("/><w:bottom w:val="single" w:sz="4" w:color="D8D2C6"/><w:insideH w:val="single" w:sz="4" w:color="D8D2C6"/></w:tblBorders><w:tblLayout w:type="fixed"/><w:tblCellMar><w:top w:w="50" w:type="dxa"/><w:start w:w="80" w:type="dxa"/><w:bottom w:w="50" w:type="dxa"/><w:end w:w="80" w:type="dxa"/></w:tblCellMar></w:tblPr><w:tblGrid>)";
        for (const int width : widths) xml += "<w:gridCol w:w=\"" + std::to_string(page * width / 100) + "\"/>";
        return xml + "</w:tblGrid>";
    }

    static std::string cell(int width, const std::string& content) {
        return "<w:tc><w:tcPr><w:tcW w:w=\"" + std::to_string(width) + "\" w:type=\"dxa\"/></w:tcPr>" + content +
            "</w:tc>";
    }

    bool is_rtl_;
    std::string accent_;
};

}  // namespace

std::vector<std::pair<std::string, std::string>> document_parts(const voice& in, const strategy& of) {
    const bool rtl = in.is_right_to_left();
    const std::string accent = of.accent.empty() ? "0B5D66" : readable_accent(of.accent);
    const writer write(rtl, accent);
    std::string body = write.paragraph(of.kind, {.strong = true}) + write.paragraph(of.title, {.style = "Title"}) +
        write.paragraph(of.held, {.strong = true}) + write.paragraph(of.people, {});
    for (const std::string& text : {of.sample, of.warning})
        if (!text.empty()) body += write.paragraph(text, {.strong = true, .missing = true});
    for (const strategy_part& part : of.parts) {
        // The cover with the first table is a page that can be handed on alone.
        const bool follows_cover = &part == of.parts.data() + 1 && !of.parts.front().table.rows.empty();
        body += write.paragraph(part.title, {.style = "Heading1", .begins_page = follows_cover});
        for (const std::string& text : part.paragraphs)
            body += write.paragraph(text, {.stays_with_next = !part.table.rows.empty()});
        std::string totals;
        for (const status_total& one : part.totals) totals.append(totals.empty() ? "" : " · ").append(one.text);
        if (!totals.empty()) body += write.paragraph(totals, {.strong = true, .stays_with_next = true});
        body += write.table(part.table) + write.board(part.board);
        for (const std::string& point : part.points) body += write.paragraph(point, {.style = "ListBullet"});
    }
    body += write.paragraph("", {}) + write.signatures(of.signatures) + write.paragraph(of.proof, {.style = "Small"});
    const std::string logo = logo_runs(of.logo, of.logos, rtl);
    return framed_document({std::string(in.language()), rtl, without_directions(of.title),
        write.paragraph(of.host,
            {.style = of.host.empty() && logo.empty() ? "Small" : "Header", .strong = true, .runs_before = logo}),
        std::move(body), of.logo.png, of.logos, accent});
}

}  // namespace sawt::exporting
