#include "server/export/pptx/presentation.hpp"

#include "server/export/accent.hpp"
#include "server/export/content/chart_text.hpp"
#include "server/export/docx/document_runs.hpp"
#include "server/export/html.hpp"
#include "server/export/image_type.hpp"
#include "server/export/ooxml/chart.hpp"
#include "server/export/pptx/slide_master.hpp"
#include "server/export/content/sheet_text.hpp"
#include "server/export/content/strategy_parts.hpp"
#include "server/export/content/swot_analysis.hpp"
#include "server/export/text_length.hpp"
#include "server/export/content/slide_outline.hpp"
#include "server/export/words.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

namespace sawt::exporting {

using namespace fmt::literals;

namespace {

constexpr std::size_t bars_on_slide = 12;
constexpr std::size_t table_rows_on_slide = 6;
constexpr std::size_t title_length_max = 900;    // what its box holds in the smallest font
constexpr std::size_t question_length_max = 70;  // in the note below a chart
constexpr std::size_t points_in_quadrant = 6, point_length_max = 120;
constexpr pptx::box slide_text{pptx::margin_mm, 34, pptx::content_width_mm, 140};
constexpr pptx::box slide_content{pptx::margin_mm, 54, pptx::content_width_mm, 122};
constexpr pptx::box slide_note{pptx::margin_mm, 176, pptx::content_width_mm, 9};

constexpr std::size_t note_length_max = 240;

class slide_writer {
public:
    slide_writer(const voice& in, const strategy& about)
        : in_(in), about_(about), accent_(document_accent(about.accent)), is_rtl_(in.is_right_to_left()) {}

    void add_title() {
        ooxml::relationships links;
        links.add("slideLayout", pptx::title_layout);
        const std::vector lines{about_.host, about_.held, about_.people, about_.sample, about_.warning};
        const std::string shapes = pptx::placeholder(2, "ctrTitle", fitted({about_.title}, pptx::cover_title_box, 44)) +
            pptx::placeholder(3, "subTitle", fitted(lines, pptx::cover_text_box, 20)) + logos(links);
        add(shapes, links);
    }

    void add_summary(const strategy_part& part) {
        const int points = pptx::fitting_points(part.paragraphs, slide_content, 24);
        std::string body;
        for (const std::string& text : part.paragraphs)
            body += paragraph(text, " sz=\"" + std::to_string(100 * points) + "\"", "222222") + "<a:p/>";
        add(texts(part.title, {}, "") + pptx::placeholder(3, "body", body, &slide_text), content_links());
    }

    // Four quadrants, the first where reading begins.
    void add_swot(const swot_analysis& swot) {
        if (swot.board.fields.empty()) return;
        constexpr std::int64_t gap = 4, width = (slide_text.width - gap) / 2, height = (slide_text.height - gap) / 2;
        std::string shapes = texts(std::string(in_(words::document_analysis)), {}, swot.source);
        for (std::int64_t i = 0; const category_board::field& field : swot.board.fields) {
            const std::int64_t column = is_rtl_ ? 1 - i % 2 : i % 2;
            shapes += quadrant(10 + i, field,
                {slide_text.x + column * (width + gap), slide_text.y + i / 2 * (height + gap), width, height});
            ++i;
        }
        add(shapes, content_links());
    }

    // With a heading, the vote's question moves to the note.
    void add_vote(const content::vote_slide& slide) {
        const decision& of = *slide.vote;
        const std::optional<word> heading = slide.heading;
        const std::string title = heading ? std::string(in_(*heading)) : in_.text(of.plan.title);
        const std::string facts =
            (heading ? quoted_name(in_, shortened(in_.text(of.plan.title), question_length_max)) + " · " : "") +
            result_facts(in_, of);
        const std::vector<result_chart> charts = result_charts(in_, of, accent_, rows_on_slide(of));
        std::vector<std::string> remarks = charts.empty() ? std::vector<std::string>{} : chart_remarks(in_, of);
        const std::size_t shown = slide.cards.empty() ? rows_on_slide(of) : slide.cards.size();
        if (std::string omitted = omitted_responses_text(in_, of, shown); !omitted.empty())
            remarks.push_back(std::move(omitted));
        for (const std::string& note : slide.notes) remarks.push_back(shortened(note, note_length_max));
        std::string sentences;
        for (const std::string& remark : remarks)
            sentences.append(sentences.empty() ? "" : sentences.ends_with('.') ? " " : ". ").append(remark);
        if (charts.empty()) return add(texts(title, {outcome_text(in_, of), sentences}, facts), content_links());
        const std::vector lead{headline_text(in_, of), sentences};
        if (!slide.cards.empty()) return add_cards(texts(title, lead, ""), slide.cards, facts);
        const result_chart& first = charts.front();
        ooxml::chart_style style = chart_style(16);
        if (ooxml::chart_height_mm(first.is, first.categories.size(), first.label_length, style) > slide_content.height)
            style = chart_style(13);
        const auto roomy = static_cast<std::int64_t>(30 + 20 * first.categories.size());
        const std::int64_t needed =
            ooxml::chart_height_mm(first.is, first.categories.size(), first.label_length, style);
        style.height_mm = std::min(slide_content.height, std::max(roomy, needed));
        for (const result_chart& chart : charts) {
            ooxml::add_chart(files_, chart, ++charts_, style);
            ooxml::relationships links = content_links();
            const std::string link = links.add("chart", "../charts/chart" + std::to_string(charts_) + ".xml");
            add(texts(title, lead, facts, headline_colour(of)) +
                    frame(title, ooxml::chart_graphic(link), style.height_mm),
                links);
        }
    }

    // A long table continues on further slides.
    void add_table(const strategy_part& part) {
        const auto& rows = part.table.rows;
        const std::size_t slides = (rows.size() + table_rows_on_slide - 1) / table_rows_on_slide;
        for (std::size_t slide = 0; slide < slides; ++slide) {
            const std::size_t first = (slide * rows.size() + slides - 1) / slides,
                              end = ((slide + 1) * rows.size() + slides - 1) / slides;
            add(texts(part.title, {joined(part.paragraphs, " ")}, "") +
                    frame(part.title, table(part.table, std::span(rows).subspan(first, end - first))),
                content_links());
        }
    }

    ooxml::package finish() && {
        pptx::add_presentation(files_, slides_, accent_, is_rtl_, ooxml::script_settings_for(in_.languages()));
        return std::move(files_).finish("ppt/presentation.xml", about_.title, in_.language());
    }

private:
    // All cards of a vote have one type size. They continue on further slides.
    void add_cards(const std::string& heading, std::span<const std::string> cards, const std::string& note) {
        constexpr std::int64_t gap = 4, columns = 3, rows = 4, on_slide = columns * rows;
        constexpr std::int64_t width = (slide_content.width + gap) / columns - gap;
        constexpr std::int64_t height = (slide_content.height + gap) / rows - gap;
        int points = 18;
        for (const std::string& text : cards)
            points = pptx::fitting_points({text}, {0, 0, width - 4, height - 2}, points);
        const std::string size = " sz=\"" + std::to_string(100 * points) + "\"";
        std::string shapes;
        for (std::int64_t i = 0; const std::string& text : cards) {
            const std::int64_t place = i % on_slide, column = is_rtl_ ? columns - 1 - i % columns : i % columns;
            shapes += panel(10 + place, "Answer",
                {slide_content.x + column * (width + gap), slide_content.y + place / columns * (height + gap), width,
                    height},
                paragraph(text, size));
            if (++i % on_slide == 0 || i == std::ssize(cards))
                add(heading + std::exchange(shapes, {}) + note_shape(note), content_links());
        }
    }

    // A vote that adopted nothing must not look like a success, whatever its longest bar. A poll has no headline.
    std::string headline_colour(const decision& of) const {
        if (of.decided.is == verdict::kind::opinion) return {};
        const bool has_adopted =
            std::ranges::find(of.chart.rows, row_role::adopted, &chart_row::role) != of.chart.rows.end();
        return has_adopted ? accent_ : "A32018";
    }

    ooxml::chart_style chart_style(int points) const { return {"ppt", points, is_rtl_, slide_content.width}; }

    // Fewer where the labels are long.
    std::size_t rows_on_slide(const decision& of) const {
        if (of.chart.layout.kind == chart_kind::plane) return bars_on_slide;
        const bool is_stacked = of.chart.layout.kind == chart_kind::diverging;
        const auto shape = is_stacked ? result_chart::shape::stacked : result_chart::shape::bars;
        const std::size_t length = longest_chart_label(in_, of);
        std::size_t rows = bars_on_slide;
        while (rows > 1 && ooxml::chart_height_mm(shape, rows, length, chart_style(13)) > slide_content.height) --rows;
        return rows;
    }

    static ooxml::relationships content_links() {
        ooxml::relationships links;
        links.add("slideLayout", pptx::content_layout);
        return links;
    }

    void add(const std::string& shapes, const ooxml::relationships& links) {
        files_.add("ppt/slides/slide" + std::to_string(++slides_) + ".xml", "presentationml.slide",
            pptx::slide_part("sld", shapes), links);
    }

    std::string paragraph(
        const std::string& text, const std::string& attributes = "", const std::string& colour = "") const {
        const bool is_sentence = text.find("\u2068") != std::string::npos;
        const bool rtl = !in_.has_wording_in_other_direction() || !own_direction(text) ? is_rtl_
            : is_sentence                                                              ? in_.is_wording_right_to_left()
                                                                                       : runs_right_to_left(text);
        const std::string fill = "<a:solidFill><a:srgbClr val=\"" + colour + "\"/></a:solidFill>";
        return fmt::format(
            R"(<a:p><a:pPr {direction}/><a:r><a:rPr lang="{language}"{attributes}>{fill}</a:rPr><a:t>{text}</a:t></a:r></a:p>)",
            "direction"_a = fmt::format(R"(algn="{}" rtl="{:d}")", is_rtl_ ? 'r' : 'l', rtl),
            "language"_a = escaped(in_.language()), "attributes"_a = attributes, "fill"_a = colour.empty() ? "" : fill,
            "text"_a = ooxml::embedded_text(text, rtl));
    }

    // Empty paragraphs are left out. With a colour, the first paragraph is a headline.
    std::string fitted(const std::vector<std::string>& all, const pptx::box& in, int points_max,
        const std::string& headline_colour = "") const {
        const std::string size = " sz=\"" + std::to_string(100 * pptx::fitting_points(all, in, points_max)) + "\"";
        std::string xml;
        for (const std::string& text : all) {
            if (text.empty()) continue;
            const bool is_headline = xml.empty() && !headline_colour.empty();
            xml += is_headline ? paragraph(text, size + R"( b="1")", headline_colour) : paragraph(text, size);
        }
        return xml;
    }

    std::string texts(const std::string& title, const std::vector<std::string>& lead, const std::string& note,
        const std::string& headline_colour = "") const {
        std::string xml =
            pptx::placeholder(2, "title", fitted({shortened(title, title_length_max)}, pptx::title_box, 28));
        if (const std::string body = fitted(lead, pptx::body_box, headline_colour.empty() ? 16 : 26, headline_colour);
            !body.empty())
            xml += pptx::placeholder(3, "body", body);
        return note.empty() ? xml : xml + note_shape(note);
    }

    std::string note_shape(const std::string& note) const {
        return fmt::format(
            R"(<p:sp><p:nvSpPr><p:cNvPr id="4" name="Note"/><p:cNvSpPr txBox="1"/><p:nvPr/></p:nvSpPr><p:spPr><a:xfrm>{place}</a:xfrm>)"
            R"(<a:prstGeom prst="rect"><a:avLst/></a:prstGeom></p:spPr><p:txBody><a:bodyPr wrap="square"/>{text}</p:txBody></p:sp>)",
            "place"_a = pptx::placed(slide_note), "text"_a = paragraph(note, R"( sz="1200")"));
    }

    std::string quadrant(std::int64_t id, const category_board::field& field, const pptx::box& place) const {
        std::vector<std::string> lines{field.name};
        for (const auto& [text, count] : std::span(field.cards).first(std::min(field.cards.size(), points_in_quadrant)))
            lines.push_back(
                "• " + isolated(shortened(text, point_length_max)) + (count.empty() ? "" : " (" + count + ")"));
        if (field.cards.size() > points_in_quadrant)
            lines.push_back(in_(words::and_more, in_.number(field.cards.size() - points_in_quadrant)));
        return panel(
            id, field.id, place, fitted(lines, {place.x, place.y, place.width - 4, place.height - 4}, 20, accent_));
    }

    static std::string panel(
        std::int64_t id, const std::string& name, const pptx::box& place, const std::string& paragraphs) {
        return fmt::format(
            R"(<p:sp><p:nvSpPr><p:cNvPr id="{id}" name="{name}"/><p:cNvSpPr txBox="1"/><p:nvPr/></p:nvSpPr><p:spPr><a:xfrm>{place}</a:xfrm>)"
            R"(<a:prstGeom prst="rect"><a:avLst/></a:prstGeom><a:solidFill><a:schemeClr val="bg2"/></a:solidFill></p:spPr>)"
            R"(<p:txBody><a:bodyPr wrap="square" lIns="144000" rIns="144000" tIns="72000"><a:noAutofit/></a:bodyPr>{text}</p:txBody></p:sp>)",
            "id"_a = id, "name"_a = name, "place"_a = pptx::placed(place), "text"_a = paragraphs);
    }

    static std::string frame(
        const std::string& title, const std::string& graphic, std::int64_t height = slide_content.height) {
        return fmt::format(
            R"(<p:graphicFrame><p:nvGraphicFramePr><p:cNvPr id="5" name="Content" descr="{title}"/><p:cNvGraphicFramePr/>)"
            R"(<p:nvPr/></p:nvGraphicFramePr><p:xfrm>{place}</p:xfrm>{graphic}</p:graphicFrame>)",
            "title"_a = escaped(without_directions(title)),
            "place"_a = pptx::placed({slide_content.x, slide_content.y, slide_content.width, height}),
            "graphic"_a = graphic);
    }

    std::string cell(const strategy_cell& of, bool is_head) const {
        const std::string size = of.text.size() > 140 ? R"( sz="1200")" : R"( sz="1600")";
        const std::string format = size + (is_head ? R"( b="1")" : "") + (of.missing ? R"( i="1")" : "") +
            (of.struck ? R"( strike="sngStrike")" : "");
        return fmt::format(
            R"(<a:tc><a:txBody><a:bodyPr/>{text}</a:txBody><a:tcPr anchor="ctr"><a:lnL><a:noFill/></a:lnL><a:lnR><a:noFill/></a:lnR>)"
            R"(<a:lnT><a:noFill/></a:lnT><a:lnB w="9525"><a:solidFill><a:srgbClr val="D8D2C6"/></a:solidFill></a:lnB>{fill}</a:tcPr></a:tc>)",
            "text"_a = paragraph(of.text, format) + (of.beneath.empty() ? "" : paragraph(of.beneath, R"( sz="1200")")),
            "fill"_a = is_head ? R"(<a:solidFill><a:schemeClr val="bg2"/></a:solidFill>)" : "<a:noFill/>");
    }

    // LibreOffice ignores a table's direction, so the columns are written in their visual order.
    std::string table(const strategy_table& of, std::span<const std::vector<strategy_cell>> rows) const {
        const auto column = [&](std::size_t i) { return is_rtl_ ? of.widths.size() - 1 - i : i; };
        std::string grid, xml = R"(<a:tr h="396000">)";
        for (std::size_t i = 0; i < of.widths.size(); ++i) {
            grid += "<a:gridCol w=\"" +
                std::to_string(slide_content.width * ooxml::emu_per_mm * of.widths[column(i)] / 100) + "\"/>";
            xml += cell({of.heads[column(i)], ""}, true);
        }
        for (const auto& row : rows) {
            xml += R"(</a:tr><a:tr h="648000">)";
            for (std::size_t i = 0; i < row.size(); ++i) xml += cell(row[column(i)], false);
        }
        return R"(<a:graphic><a:graphicData uri="http://schemas.openxmlformats.org/drawingml/2006/table"><a:tbl>)"
               R"(<a:tblPr firstRow="1"/><a:tblGrid>)" +
            grid + "</a:tblGrid>" + xml + "</a:tr></a:tbl></a:graphicData></a:graphic>";
    }

    // In a row above the title, each at most 20 mm high and 52 mm wide.
    std::string logos(ooxml::relationships& links) {
        std::vector<document_image> all = about_.logos;
        if (!about_.logo.empty())
            all.insert(all.begin(), {"", "", about_.logo.width, about_.logo.height, about_.logo.png});
        std::erase_if(all, [](const document_image& logo) { return logo.file.empty(); });
        constexpr std::int64_t mm = ooxml::emu_per_mm;
        std::string xml;
        std::int64_t start = (pptx::margin_mm + 3) * mm;
        for (std::size_t i = 0; i < all.size(); ++i) {
            const document_image& logo = all[i];
            const std::int64_t pixel = std::min(20 * mm / logo.height, 52 * mm / logo.width);
            const std::int64_t width = logo.width * pixel, height = logo.height * pixel;
            const std::string name = "media/logo" + std::to_string(i + 1) + image_extension(logo.file);
            files_.add_image("ppt/" + name, logo.file);
            xml += fmt::format(
                R"(<p:pic><p:nvPicPr><p:cNvPr id="{id}" name="Logo" descr="{alt}"/><p:cNvPicPr/><p:nvPr/></p:nvPicPr><p:blipFill>)"
                R"(<a:blip r:embed="{link}"/><a:stretch><a:fillRect/></a:stretch></p:blipFill><p:spPr>{shape}</p:spPr></p:pic>)",
                "id"_a = 10 + i, "alt"_a = escaped(logo.alt), "link"_a = links.add("image", "../" + name),
                "shape"_a = ooxml::picture_shape(logo, is_rtl_ ? pptx::slide_width_mm * mm - start - width : start,
                    28 * mm - height / 2, width, height));
            start += width + 8 * mm;
        }
        return xml;
    }

    const voice& in_;
    const strategy& about_;
    std::string accent_;
    bool is_rtl_;
    ooxml::package_writer files_;
    std::size_t slides_ = 0, charts_ = 0;
};

}  // namespace

ooxml::package results_presentation(const voice& in, const minutes& told) {
    const content::slide_outline outline = content::slide_outline_of(in, told);
    slide_writer slides(in, outline.cover);
    slides.add_title();
    if (outline.summary) slides.add_summary(*outline.summary);
    slides.add_swot(outline.swot);
    for (const content::vote_slide& vote : outline.votes) slides.add_vote(vote);
    for (const strategy_part& table : outline.tables) slides.add_table(table);
    return std::move(slides).finish();
}

}  // namespace sawt::exporting
