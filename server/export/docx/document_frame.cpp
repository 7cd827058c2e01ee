#include "server/export/docx/document_frame.hpp"

#include "server/export/docx/document_runs.hpp"
#include "server/export/html.hpp"
#include "server/export/image_type.hpp"

#include <algorithm>
#include <array>
#include <string_view>

namespace sawt::exporting {

namespace {

constexpr std::string_view xml_head = "<?xml version=\"1.0\" encoding=\"UTF-8\" standalone=\"yes\"?>\n";
constexpr std::string_view main_space = R"(xmlns:w="http://schemas.openxmlformats.org/wordprocessingml/2006/main")";
constexpr std::string_view office = "http://schemas.openxmlformats.org/officeDocument/2006/relationships";
constexpr std::string_view package = "http://schemas.openxmlformats.org/package/2006/";

std::string xml_part(std::string_view root, std::string_view content) {
    std::string xml(xml_head);
    return xml.append("<w:")
        .append(root)
        .append(" ")
        .append(main_space)
        .append(">")
        .append(content)
        .append("</w:" + std::string(root) + ">");
}

struct part_kind {
    std::string_view name;  // in word/
    std::string_view is;    // its relation to the document, and its type of content
};
constexpr std::array beside{part_kind{"styles.xml", "styles"}, part_kind{"numbering.xml", "numbering"},
    part_kind{"header1.xml", "header"}, part_kind{"footer1.xml", "footer"}, part_kind{"settings.xml", "settings"}};

// Without this, Word opens the file in Compatibility Mode.
constexpr std::string_view word_2013_mode =
    R"(<w:compat><w:compatSetting w:name="compatibilityMode" w:uri="http://schemas.microsoft.com/office/word" w:val="15"/></w:compat>)";

std::string content_types() {
    const auto word = [](std::string_view name, std::string_view is) {
        return "<Override PartName=\"/word/" + std::string(name) +
            "\" ContentType=\"application/vnd.openxmlformats-officedocument.wordprocessingml." + std::string(is) +
            "+xml\"/>";
    };
    std::string xml = std::string(xml_head) + "<Types xmlns=\"" + std::string(package) +
        "content-types\"><Default Extension=\"rels\" ContentType=\"application/vnd.openxmlformats-package.relationships+xml\"/>"
        "<Default Extension=\"xml\" ContentType=\"application/xml\"/>"
        "<Default Extension=\"png\" ContentType=\"image/png\"/>"
        "<Default Extension=\"jpg\" ContentType=\"image/jpeg\"/>"
        "<Override PartName=\"/docProps/core.xml\" ContentType=\"application/vnd.openxmlformats-package.core-properties+xml\"/>" +
        word("document.xml", "document.main");
    for (const part_kind& one : beside) xml += word(one.name, one.is);
    return xml + "</Types>";
}

// The relations have the ids rId1, rId2 … in this order.
std::string relations(const std::vector<std::pair<std::string, std::string>>& all) {
    std::string xml = std::string(xml_head) + "<Relationships xmlns=\"" + std::string(package) + "relationships\">";
    int number = 0;
    for (const auto& [type, target] : all)
        xml += "<Relationship Id=\"rId" + std::to_string(++number) + "\" Type=\"" + type + "\" Target=\"" + target +
            "\"/>";
    return xml + "</Relationships>";
}

// Sizes are in points; `szCs` is what complex scripts take, Arabic among them.
std::string style(
    std::string_view id, std::string_view name, int size, std::string_view more, std::string_view heading_colour = {}) {
    const bool is_heading = !heading_colour.empty();
    const std::string half = std::to_string(size * 2);
    return "<w:style w:type=\"paragraph\" w:styleId=\"" + std::string(id) + "\"><w:name w:val=\"" + std::string(name) +
        "\"/><w:basedOn w:val=\"Normal\"/>" + (is_heading ? "<w:next w:val=\"Normal\"/>" : "") + "<w:qFormat/><w:pPr>" +
        (is_heading ? "<w:keepNext/>" : "") + std::string(more) + "</w:pPr><w:rPr>" +
        (is_heading ? "<w:b/><w:bCs/><w:color w:val=\"" + std::string(heading_colour) + "\"/>" : "") +
        "<w:sz w:val=\"" + half + "\"/><w:szCs w:val=\"" + half + "\"/></w:rPr></w:style>";
}

std::string styles(const std::string& language, const std::string& accent) {
    return xml_part("styles",
        R"(<w:docDefaults><w:rPrDefault><w:rPr><w:rFonts w:ascii="Calibri" w:hAnsi="Calibri" w:cs="Arial"/><w:sz w:val="21"/><w:szCs w:val="21"/><w:lang w:val=")" +
            language + "\" w:bidi=\"" + language +
            R"("/></w:rPr></w:rPrDefault><w:pPrDefault><w:pPr><w:spacing w:after="80"/></w:pPr></w:pPrDefault></w:docDefaults><w:style w:type="paragraph" w:default="1" w:styleId="Normal"><w:name w:val="Normal"/><w:qFormat/></w:style>)" +
            style("Title", "Title", 22, "<w:spacing w:after=\"60\"/>", accent) +
            style("Heading1", "heading 1", 14,
                "<w:spacing w:before=\"280\" w:after=\"80\"/><w:outlineLvl w:val=\"0\"/>", accent) +
            style("ListBullet", "List Bullet", 11,
                "<w:numPr><w:numId w:val=\"1\"/></w:numPr><w:spacing w:after=\"40\"/>") +
            style("Header", "header", 13,
                "<w:pBdr><w:bottom w:val=\"single\" w:sz=\"6\" w:space=\"4\" w:color=\"" + accent +
                    "\"/></w:pBdr>"
                    "<w:spacing w:after=\"240\"/>") +
            style("Footer", "footer", 8, "<w:spacing w:after=\"0\"/>") +
            style("Small", "Small", 9, "<w:spacing w:after=\"0\"/>"));
}

constexpr std::string_view bullets =
    R"(<w:abstractNum w:abstractNumId="0"><w:multiLevelType w:val="hybridMultilevel"/><w:lvl w:ilvl="0"><w:start w:val="1"/><w:numFmt w:val="bullet"/><w:pStyle w:val="ListBullet"/><w:lvlText w:val="•"/><w:lvlJc w:val="start"/><w:pPr><w:ind w:start="360" w:hanging="240"/></w:pPr></w:lvl></w:abstractNum><w:num w:numId="1"><w:abstractNumId w:val="0"/></w:num>)";

// "The day · 2 / 5", counted by whoever opens the file.
std::string page_numbers(const document_text& of) {
    const std::string way = of.is_right_to_left ? "<w:rPr><w:rtl/></w:rPr>" : "";
    const auto run = [&](const std::string& text) {
        return "<w:r>" + way + "<w:t xml:space=\"preserve\">" + escaped(text) + "</w:t></w:r>";
    };
    const auto counted = [&](const char* what) {
        return "<w:fldSimple w:instr=\" " + std::string(what) + " \">" + run("1") + "</w:fldSimple>";
    };
    return "<w:p><w:pPr><w:pStyle w:val=\"Footer\"/>" + std::string(of.is_right_to_left ? "<w:bidi/>" : "") +
        "</w:pPr>" + run(of.title + " · ") + counted("PAGE") + run(" / ") + counted("NUMPAGES") + "</w:p>";
}

// A4 across. The letterhead is that of the first page alone.
std::string page_shape(const document_text& of) {
    const std::string link = " xmlns:r=\"" + std::string(office) + "\" r:id=\"rId";
    return "<w:sectPr><w:headerReference w:type=\"first\"" + link + "3\"/><w:footerReference w:type=\"first\"" + link +
        "4\"/><w:footerReference w:type=\"default\"" + link +
        "4\"/><w:pgSz w:w=\"16838\" w:h=\"11906\" w:orient=\"landscape\"/><w:pgMar w:top=\"1134\" w:right=\"1417\" "
        "w:bottom=\"1134\" w:left=\"1417\" w:header=\"567\" w:footer=\"567\" w:gutter=\"0\"/><w:titlePg/>" +
        (of.is_right_to_left ? "<w:bidi/>" : "") + "</w:sectPr>";
}

std::string properties(const document_text& of) {
    return std::string(xml_head) + "<cp:coreProperties xmlns:cp=\"" + std::string(package) +
        "metadata/core-properties\" xmlns:dc=\"http://purl.org/dc/elements/1.1/\"><dc:title>" + escaped(of.title) +
        "</dc:title><dc:language>" + of.language + "</dc:language></cp:coreProperties>";
}

// `number` is that of the header's relation to the file.
std::string picture_run(const document_image& logo, std::size_t number, std::uint32_t width_mm_max) {
    // 14 mm high, or less where it would be too wide; the format counts 36,000 to a millimetre.
    const std::uint32_t pixel = std::min(14 * 36'000 / logo.height, width_mm_max * 36'000 / logo.width);
    const std::string named = " id=\"" + std::to_string(number) + "\" name=\"logo\"" +
        (logo.alt.empty() ? "" : " descr=\"" + escaped(logo.alt) + "\"") + "/>";
    const std::string size =
        " cx=\"" + std::to_string(logo.width * pixel) + "\" cy=\"" + std::to_string(logo.height * pixel) + "\"/>";
    const std::string drawing = "\"http://schemas.openxmlformats.org/drawingml/2006/";
    return "<w:r><w:drawing><wp:inline distT=\"0\" distB=\"0\" distL=\"0\" distR=\"0\" xmlns:wp=" + drawing +
        "wordprocessingDrawing\" xmlns:a=" + drawing + "main\" xmlns:pic=" + drawing + "picture\" xmlns:r=\"" +
        std::string(office) + "\"><wp:extent" + size + "<wp:docPr" + named +
        "<a:graphic><a:graphicData uri=" + drawing + "picture\"><pic:pic><pic:nvPicPr><pic:cNvPr" + named +
        "<pic:cNvPicPr/></pic:nvPicPr>"
        "<pic:blipFill><a:blip r:embed=\"rId" +
        std::to_string(number) +
        "\"/><a:stretch><a:fillRect/></a:stretch></pic:blipFill>"
        "<pic:spPr><a:xfrm><a:off x=\"0\" y=\"0\"/><a:ext" +
        size + "</a:xfrm><a:prstGeom prst=\"rect\"><a:avLst/></a:prstGeom>" +
        (logo.needs_dark_plate ? R"(<a:solidFill><a:srgbClr val="1F2933"/></a:solidFill>)" : "") +
        "</pic:spPr></pic:pic></a:graphicData></a:graphic>"
        "</wp:inline></w:drawing></w:r><w:r><w:t xml:space=\"preserve\">  </w:t></w:r>";
}

}  // namespace

std::string logo_runs(const host_logo& logo, const std::vector<document_image>& logos, bool right_to_left) {
    std::size_t number = 0;
    std::string runs = logo.empty() ? "" : picture_run({"", "", logo.width, logo.height, ""}, ++number, 70);
    for (const document_image& one : logos) {
        if (!one.file.empty())
            runs += picture_run(one, ++number, 42);  // so that all five fit on one line
        else if (!one.alt.empty())
            runs += text_runs(isolated(one.alt) + " · ", right_to_left, "");
    }
    return runs;
}

std::vector<std::pair<std::string, std::string>> framed_document(const document_text& of) {
    std::vector<std::pair<std::string, std::string>> to_beside;
    for (const part_kind& one : beside)
        to_beside.emplace_back(std::string(office) + "/" + std::string(one.is), std::string(one.name));
    std::vector<std::pair<std::string, std::string>> parts{{"[Content_Types].xml", content_types()},
        {"_rels/.rels",
            relations({{std::string(office) + "/officeDocument", "word/document.xml"},
                {std::string(package) + "relationships/metadata/core-properties", "docProps/core.xml"}})},
        {"docProps/core.xml", properties(of)},
        {"word/document.xml", xml_part("document", "<w:body>" + of.body + page_shape(of) + "</w:body>")},
        {"word/styles.xml", styles(of.language, of.accent)}, {"word/numbering.xml", xml_part("numbering", bullets)},
        {"word/header1.xml", xml_part("hdr", of.letterhead)}, {"word/footer1.xml", xml_part("ftr", page_numbers(of))},
        {"word/settings.xml", xml_part("settings", word_2013_mode)},
        {"word/_rels/document.xml.rels", relations(to_beside)}};
    std::vector<std::pair<std::string, std::string>> to_logos;
    const auto add_logo = [&](const std::string& name, const std::string& file) {
        if (file.empty()) return;
        parts.emplace_back("word/" + name, file);
        to_logos.emplace_back(std::string(office) + "/image", name);
    };
    add_logo("media/logo.png", of.logo_png);
    for (std::size_t i = 0; i < of.logos.size(); ++i)
        add_logo("media/logo" + std::to_string(i + 1) + image_extension(of.logos[i].file), of.logos[i].file);
    if (!to_logos.empty()) parts.emplace_back("word/_rels/header1.xml.rels", relations(to_logos));
    return parts;
}

}  // namespace sawt::exporting
