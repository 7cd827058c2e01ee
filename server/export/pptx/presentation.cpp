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
#include "server/export/pptx/word_cloud.hpp"
#include "server/export/pptx/table_slides.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <utility>
#include <set>
#include <sstream>
#include <ranges>
#include <array>

namespace sawt::exporting {

using namespace fmt::literals;

namespace {

constexpr std::size_t bars_on_slide = 12;

constexpr std::size_t title_length_max = 900;    // what its box holds in the smallest font
constexpr std::size_t question_length_max = 70;  // in the note below a chart
constexpr std::size_t points_in_quadrant = 6, point_length_max = 120;
constexpr pptx::box whole_slide{0, 0, pptx::slide_width_mm + 1, 191};
constexpr pptx::box slide_text{pptx::margin_mm, 34, pptx::content_width_mm, 140};
constexpr pptx::box slide_content{pptx::margin_mm, 54, pptx::content_width_mm, 122};
constexpr pptx::box slide_note{pptx::margin_mm, 176, pptx::content_width_mm, 9};

constexpr std::size_t note_length_max = 960;  // about what the box above a chart holds in the smallest font

std::string size_of(int points) { return " sz=\"" + std::to_string(100 * points) + "\""; }

class slide_writer {
public:
    slide_writer(const voice& in, const strategy& about)
        : in_(in), about_(about), accent_(document_accent(about.accent)), is_rtl_(in.is_right_to_left()) {}

    void add_title() {
        ooxml::relationships links;
        links.add("slideLayout", pptx::title_layout);
        std::vector lines{about_.host, about_.held, about_.people, about_.sample, about_.warning};
        lines.insert(lines.end(), about_.edition.lines.begin(), about_.edition.lines.end());
        if (!about_.edition.warning.empty()) lines.push_back(about_.edition.warning);
        const std::string shapes = pptx::placeholder(2, "ctrTitle", fitted({about_.title}, pptx::cover_title_box, 44)) +
            pptx::placeholder(3, "subTitle", fitted(lines, pptx::cover_text_box, 20)) + logos(links);
        add(shapes, links);
    }

    void add_slide(const content::summary_slide& summary) {
        const int points =
            pptx::fitting_points(summary.points, {0, 0, slide_text.width - 12, slide_text.height - 28}, 28);
        std::string body;
        for (const std::string& text : summary.points) body += paragraph(text, size_of(points), "222222", true);
        add(texts(std::string(in_(words::document_summary)), {}, "") + pptx::placeholder(3, "body", body, &slide_text),
            content_links());
    }

    // A missing image is replaced by its alternative text.
    void add_slide(const content::presenter_slide& slide) {
        ooxml::relationships links = content_links();
        const bool has_image = slide.image && !slide.image->file.empty();
        if (has_image && slide.is_deck_page) {
            document_image page = *slide.image;
            if (page.alt.empty()) page.alt = slide.title;
            const std::string shape = centred_picture(page, whole_slide, links);
            return add(shape, links);
        }
        std::vector<std::string> lines;
        std::istringstream note(slide.note);
        for (std::string line; std::getline(note, line);) lines.push_back(std::move(line));
        if (slide.image && !has_image) lines.push_back(slide.image->alt);
        pptx::box text_box = slide_text, image_box = slide_text;
        if (has_image && !lines.empty()) {
            text_box.width = image_box.width = slide_text.width / 2 - 2;
            (is_rtl_ ? text_box : image_box).x += slide_text.width / 2 + 2;
        }
        std::string shapes = texts(slide.title, {}, "");
        if (const std::string body = fitted(lines, text_box, 24); !body.empty())
            shapes += pptx::placeholder(3, "body", body, &text_box);
        if (has_image) shapes += centred_picture(*slide.image, image_box, links);
        add(shapes, links);
    }

    // Four quadrants, the first where reading begins.
    void add_slide(const swot_analysis& swot) {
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
    void add_slide(const content::vote_slide& slide) {
        const decision& of = *slide.vote;
        const std::optional<word> heading = slide.heading;
        const std::string title = heading ? std::string(in_(*heading)) : in_.text(of.plan.title);
        const std::string facts =
            (heading ? quoted_name(in_, shortened(in_.text(of.plan.title), question_length_max)) + " · " : "") +
            slide.facts;
        const std::vector<result_chart> charts = result_charts(in_, of, accent_, rows_on_slide(of));
        std::vector<std::string> remarks = charts.empty() ? std::vector<std::string>{} : chart_remarks(in_, of);
        const auto cloud = pptx::cloud_rows(slide.cloud, slide_content);
        std::size_t shown = slide.cards.size();
        for (const auto& row : cloud) shown += row.size();
        if (shown == 0) shown = rows_on_slide(of);
        if (std::string omitted = omitted_responses_text(in_, of, shown); !omitted.empty())
            remarks.push_back(std::move(omitted));
        for (const std::string& note : slide.notes) remarks.push_back(shortened(note, note_length_max));
        std::string sentences;
        for (const std::string& remark : remarks)
            sentences.append(sentences.empty() ? "" : sentences.ends_with('.') ? " " : ". ").append(remark);
        if (charts.empty()) {
            const std::string outcome = of.status == item_status::open ? slide.headline : outcome_text(in_, of);
            return add(texts(title, {outcome, sentences}, facts), content_links());
        }
        std::vector lead{slide.headline};
        std::istringstream lines(sentences);
        for (std::string line; std::getline(lines, line);) lead.push_back(line);
        for (const std::string& line : slide.related) lead.push_back(shortened(line, note_length_max));
        if (!slide.cards.empty()) return add_cards(texts(title, lead, ""), slide.cards, facts);
        if (!cloud.empty()) return add(texts(title, lead, facts) + cloud_shape(slide.cloud, cloud), content_links());
        const std::int64_t shift = room_for_lead(lead, charts.front());
        const ooxml::chart_style style = fitting_style(charts.front(), slide_content.height - shift);
        for (const result_chart& chart : charts) {
            ooxml::add_chart(files_, chart, ++charts_, style);
            ooxml::relationships links = content_links();
            const std::string link = links.add("chart", "../charts/chart" + std::to_string(charts_) + ".xml");
            add(texts(title, lead, facts, headline_colour(of), shift) +
                    frame(title, ooxml::chart_graphic(link), style.height_mm, shift),
                links);
        }
    }

    // A long table continues on further slides.
    void add_slide(const strategy_part& part) {
        const std::size_t slides = pptx::slides_for_table(part.table, slide_content);
        for (std::size_t slide = 0; slide < slides; ++slide) {
            add(texts(part.title, {joined(part.paragraphs, " ")}, joined(part.notes, " ")) +
                    frame(part.title,
                        table(part.table, pptx::rows_on_slide(part.table, slide, slides),
                            {pptx::table_points(part.table)})),
                content_links());
        }
    }

    // Each block takes its height from `rest`. If the table needs further slides, they repeat the other blocks.
    void add_slide(const content::strategy_slide& slide) {
        const strategy_part& part = slide.part;
        pptx::box rest{pptx::margin_mm, 35, pptx::content_width_mm, 148};
        const auto take = [&](std::int64_t height) {
            constexpr std::int64_t gap = 5;
            const pptx::box taken{rest.x, rest.y, rest.width, height};
            rest.y += height + gap;
            rest.height -= height + gap;
            return taken;
        };
        const auto height_of = [&](const std::string& text, int points) {
            return 4 +
                static_cast<std::int64_t>(pptx::text_height_mm(text, points, static_cast<double>(rest.width - 6)));
        };
        std::string shapes;
        if (!part.callout.text.empty()) shapes += figure_panels(9, std::span(&part.callout, 1), take(62), 36);
        if (!part.paragraphs.empty()) {
            const std::string text = joined(part.paragraphs, "\n");
            const int points = width_of(text) > 170 && !part.table.rows.empty() ? 16 : 20;
            const pptx::box place = take(height_of(text, points));
            std::string body;
            for (const std::string& one : part.paragraphs) body += paragraph(one, size_of(points), "17212B");
            shapes += pptx::placeholder(3, "body", body, &place);
        }
        if (!slide.figures.empty()) {
            const bool is_alone = shapes.empty() && part.table.rows.empty();
            shapes += figure_panels(10, slide.figures, take(is_alone ? 134 : 34), is_alone ? 54 : 28);
        }
        std::string footnote;
        if (const std::string note = shortened(joined(part.notes, " "), note_length_max); !note.empty()) {
            const std::int64_t height = height_of(note, 12);
            rest.height -= height;
            footnote = note_shape(note, {rest.x, rest.y + rest.height + 2, rest.width, height});
        }
        if (part.table.rows.empty()) return add(texts(part.title, {}, "") + shapes + footnote, content_links());
        const auto [type, slides] = pptx::fit_table(part.table, rest);
        for (std::size_t at = 0; at < slides; ++at) {
            const auto rows = pptx::rows_on_slide(part.table, at, slides);
            const std::string place = " (" + in_(words::n_of_m, in_.number(at + 1), in_.number(slides)) + ")";
            std::string all = texts(slides > 1 ? part.title + place : part.title, {}, "");
            all += shapes;
            all += frame(part.title, table(part.table, rows, type), 11 + type.row_mm * std::ssize(rows),
                rest.y - slide_content.y);
            add(all.append(footnote), content_links());
        }
    }

    ooxml::package finish() && {
        pptx::add_presentation(files_, slides_, accent_, is_rtl_, ooxml::script_settings_for(in_.languages()));
        return std::move(files_).finish("ppt/presentation.xml", about_.title, in_.language());
    }

private:
    // In rows and in one size, the first where reading begins.
    std::string figure_panels(
        std::int64_t first_id, std::span<const strategy_cell> figures, const pptx::box& in, int points) const {
        constexpr std::int64_t gap = 4, label_height = 14;
        const std::int64_t count = std::ssize(figures), rows = count <= 3 ? 1 : count <= 8 ? 2 : 3;
        const std::int64_t columns = (count + rows - 1) / rows;
        const std::int64_t width = (in.width + gap) / columns - gap, height = (in.height + gap) / rows - gap;
        int label_points = 16;
        for (const strategy_cell& one : figures) {
            points = pptx::fitting_points({one.text}, {0, 0, width - 2, height - label_height}, points);
            label_points = pptx::fitting_points({one.beneath}, {0, 0, width, label_height + 1}, label_points);
        }
        std::string xml;
        for (std::int64_t i = 0; const strategy_cell& one : figures) {
            xml += panel(first_id + i, "Figure",
                {in.x + (is_rtl_ ? columns - 1 - i % columns : i % columns) * (width + gap),
                    in.y + i / columns * (height + gap), width, height},
                paragraph(one.beneath, size_of(label_points), "55606B") +
                    paragraph(one.text, size_of(points) + R"( b="1")", accent_),
                "ctr");
            ++i;
        }
        return xml;
    }

    // All cards of a vote have one size. They are spread evenly over as few slides as will hold them.
    void add_cards(const std::string& heading, std::span<const std::string> cards, const std::string& note) {
        constexpr std::int64_t gap = 4, on_slide_max = 12;
        const auto divided_up = [](std::int64_t count, std::int64_t by) { return (count + by - 1) / by; };
        const std::int64_t slides = divided_up(std::ssize(cards), on_slide_max),
                           most = divided_up(std::ssize(cards), slides);
        const std::int64_t columns = most <= 4 ? 2 : 3, rows = std::max<std::int64_t>(2, divided_up(most, columns));
        const std::int64_t width = (slide_content.width + gap) / columns - gap;
        const std::int64_t height = (slide_content.height + gap) / rows - gap;
        int points = 24;
        for (const std::string& text : cards)
            points = pptx::fitting_points({text}, {0, 0, width - 4, height - 2}, points);
        for (std::int64_t left = slides; left > 0; --left) {
            const auto count = static_cast<std::size_t>(divided_up(std::ssize(cards), left));
            std::string shapes = heading;
            for (std::int64_t i = 0; const std::string& text : cards.first(count)) {
                const std::int64_t column = is_rtl_ ? columns - 1 - i % columns : i % columns;
                shapes += panel(10 + i, "Answer",
                    {slide_content.x + column * (width + gap), slide_content.y + i / columns * (height + gap), width,
                        height},
                    paragraph(text, size_of(points)), "ctr");
                ++i;
            }
            add(shapes + note_shape(note), content_links());
            cards = cards.subspan(count);
        }
    }

    std::int64_t chart_height(const result_chart& chart, int points) const {
        return ooxml::chart_height_mm(chart.is, chart.categories.size(), chart.label_length, chart_style(points));
    }

    // The millimetres that a chart gives up, so that the text above it needs no small type.
    std::int64_t room_for_lead(const std::vector<std::string>& lead, const result_chart& chart) const {
        pptx::box text = pptx::body_box;
        const std::int64_t most = text.height + slide_content.height - chart_height(chart, 16);
        while (text.height < most && pptx::fitting_points(lead, text, 16) < 16) ++text.height;
        return text.height - pptx::body_box.height;
    }

    // The largest type at which the chart fits. Only plain bars, which have no legend, take the largest of all.
    ooxml::chart_style fitting_style(const result_chart& chart, std::int64_t height_max) const {
        int points = chart.is == result_chart::shape::bars && chart_height(chart, 20) <= height_max ? 20 : 16;
        if (chart_height(chart, points) > height_max) points = 13;
        const auto roomy = static_cast<std::int64_t>(40 + 22 * chart.categories.size());
        ooxml::chart_style style = chart_style(points);
        style.height_mm = std::min(height_max, std::max(roomy, chart_height(chart, points)));
        style.has_panel = true;
        return style;
    }

    std::string cloud_shape(
        const std::vector<content::cloud_word>& words, const std::vector<std::vector<pptx::sized_word>>& rows) const {
        const std::array<std::string, 4> colours{accent_, "B4500F", "4A4FB5", "A83468"};
        std::string paragraphs;
        for (const auto& row : rows) {
            paragraphs += fmt::format(R"(<a:p><a:pPr algn="ctr" rtl="{:d}"/>)", is_rtl_);
            // The direction marks keep each count beside its word, whatever the word's script.
            const std::string mark = is_rtl_ ? "\u200f" : "\u200e";
            for (const auto& [rank, points] : row) {
                const std::string gap = &row.front().rank == &rank ? "" : "\u2003";
                paragraphs += run(gap + ooxml::embedded_text(isolated(words[rank].text), is_rtl_),
                                  size_of(points) + R"( b="1")", colours.at(rank % colours.size())) +
                    run(fmt::format("{0}\u00a0{1}{0}", mark, words[rank].count_text), size_of(pptx::cloud_count_points),
                        "55606B");
            }
            paragraphs += "</a:p>";
        }
        return fmt::format(
            R"(<p:sp><p:nvSpPr><p:cNvPr id="5" name="Word cloud"/><p:cNvSpPr txBox="1"/><p:nvPr/></p:nvSpPr><p:spPr><a:xfrm>{place}</a:xfrm>)"
            R"(<a:prstGeom prst="rect"><a:avLst/></a:prstGeom></p:spPr><p:txBody><a:bodyPr wrap="square" anchor="ctr"/>{text}</p:txBody></p:sp>)",
            "place"_a = pptx::placed(slide_content), "text"_a = paragraphs);
    }

    // A vote that adopted nothing must not look like a success, whatever its longest bar. A poll has no headline.
    std::string headline_colour(const decision& of) const {
        if (of.status == item_status::open) return "8A3F00";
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

    std::string paragraph(const std::string& text, const std::string& attributes = "", const std::string& colour = "",
        bool has_bullet = false, bool is_amount = false) const {
        const bool is_sentence = text.find("\u2068") != std::string::npos;
        const bool rtl = !in_.has_wording_in_other_direction() || !own_direction(text) ? is_rtl_
            : is_sentence                                                              ? in_.is_wording_right_to_left()
                                                                                       : runs_right_to_left(text);
        const std::string_view ending = has_bullet
            ? R"( marL="400000" indent="-400000"><a:spcBef><a:spcPts val="2000"/></a:spcBef><a:buChar char="•"/></a:pPr>)"
            : "/>";
        return fmt::format(R"(<a:p><a:pPr algn="{}" rtl="{:d}"{}{}</a:p>)", is_rtl_ || is_amount ? 'r' : 'l', rtl,
            ending, run(ooxml::embedded_text(text, rtl), attributes, colour));
    }

    // `xml` is escaped text.
    std::string run(const std::string& xml, const std::string& attributes, const std::string& colour) const {
        const std::string fill = "<a:solidFill><a:srgbClr val=\"" + colour + "\"/></a:solidFill>";
        return fmt::format(R"(<a:r><a:rPr lang="{language}"{attributes}>{fill}</a:rPr><a:t>{text}</a:t></a:r>)",
            "language"_a = escaped(in_.language()), "attributes"_a = attributes, "fill"_a = colour.empty() ? "" : fill,
            "text"_a = xml);
    }

    // Empty paragraphs are left out. With a colour, the first paragraph is a headline.
    std::string fitted(const std::vector<std::string>& all, const pptx::box& in, int points_max,
        const std::string& headline_colour = "") const {
        const std::string size = size_of(pptx::fitting_points(all, in, points_max));
        std::string xml;
        for (const std::string& text : all) {
            if (text.empty()) continue;
            const bool is_headline = xml.empty() && !headline_colour.empty();
            xml += is_headline ? paragraph(text, size + R"( b="1")", headline_colour) : paragraph(text, size);
        }
        return xml;
    }

    std::string texts(const std::string& title, const std::vector<std::string>& lead, const std::string& note,
        const std::string& headline_colour = "", std::int64_t extra_height = 0) const {
        pptx::box lead_box = pptx::body_box;
        lead_box.height += extra_height;
        std::string xml =
            pptx::placeholder(2, "title", fitted({shortened(title, title_length_max)}, pptx::title_box, 28));
        if (const std::string body = fitted(lead, lead_box, headline_colour.empty() ? 16 : 20, headline_colour);
            !body.empty())
            xml += pptx::placeholder(3, "body", body, extra_height > 0 ? &lead_box : nullptr);
        return note.empty() ? xml : xml + note_shape(note);
    }

    std::string note_shape(const std::string& note, const pptx::box& place = slide_note) const {
        return fmt::format(
            R"(<p:sp><p:nvSpPr><p:cNvPr id="4" name="Note"/><p:cNvSpPr txBox="1"/><p:nvPr/></p:nvSpPr><p:spPr><a:xfrm>{place}</a:xfrm>)"
            R"(<a:prstGeom prst="rect"><a:avLst/></a:prstGeom></p:spPr><p:txBody><a:bodyPr wrap="square"/>{text}</p:txBody></p:sp>)",
            "place"_a = pptx::placed(place), "text"_a = paragraph(note, R"( sz="1200")"));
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

    static std::string panel(std::int64_t id, const std::string& name, const pptx::box& place,
        const std::string& paragraphs, const char* anchor = "t") {
        return fmt::format(
            R"(<p:sp><p:nvSpPr><p:cNvPr id="{id}" name="{name}"/><p:cNvSpPr txBox="1"/><p:nvPr/></p:nvSpPr><p:spPr><a:xfrm>{place}</a:xfrm>)"
            R"(<a:prstGeom prst="roundRect"><a:avLst><a:gd name="adj" fmla="val 6000"/></a:avLst></a:prstGeom><a:solidFill>)"
            R"(<a:schemeClr val="bg1"/></a:solidFill><a:ln><a:solidFill><a:srgbClr val="D8D2C6"/></a:solidFill></a:ln></p:spPr>)"
            R"(<p:txBody><a:bodyPr wrap="square" lIns="144000" rIns="144000" tIns="72000" anchor="{anchor}"><a:noAutofit/></a:bodyPr>{text}</p:txBody></p:sp>)",
            "id"_a = id, "name"_a = name, "anchor"_a = anchor, "place"_a = pptx::placed(place), "text"_a = paragraphs);
    }

    static std::string frame(const std::string& title, const std::string& graphic,
        std::int64_t height = slide_content.height, std::int64_t shift = 0) {
        return fmt::format(
            R"(<p:graphicFrame><p:nvGraphicFramePr><p:cNvPr id="5" name="Content" descr="{title}"/><p:cNvGraphicFramePr/>)"
            R"(<p:nvPr/></p:nvGraphicFramePr><p:xfrm>{place}</p:xfrm>{graphic}</p:graphicFrame>)",
            "title"_a = escaped(without_directions(title)),
            "place"_a = pptx::placed({slide_content.x, slide_content.y + shift, slide_content.width, height}),
            "graphic"_a = graphic);
    }

    std::string cell_lines(const std::string& text, const std::string& attributes, bool is_amount) const {
        if (text.empty()) return "<a:p><a:endParaRPr" + attributes + "/></a:p>";
        std::string xml;
        for (std::size_t start = 0, end = 0; end != std::string::npos; start = end + 1) {
            end = text.find('\n', start);
            xml += paragraph(text.substr(start, end - start), attributes, "", false, is_amount);
        }
        return xml;
    }

    struct cell_format {
        int points;
        bool is_head, is_amount;
        bool is_gantt;
        std::string span;  // attributes that merge it with its neighbours
    };

    // In a Gantt table, thick white lines keep the bars apart.
    std::string cell(const strategy_cell& of, const cell_format& format) const {
        const std::string letters = size_of(format.points) + (format.is_head || of.is_strong ? R"( b="1")" : "") +
            (of.missing ? R"( i="1")" : "") + (of.struck ? R"( strike="sngStrike")" : "");
        const std::string_view lines = format.is_gantt
            ? R"(<a:lnT w="101600"><a:solidFill><a:schemeClr val="bg1"/></a:solidFill></a:lnT>)"
              R"(<a:lnB w="101600"><a:solidFill><a:schemeClr val="bg1"/></a:solidFill></a:lnB>)"
            : R"(<a:lnT><a:noFill/></a:lnT><a:lnB w="9525"><a:solidFill><a:srgbClr val="D8D2C6"/></a:solidFill></a:lnB>)";
        const char* fill = format.is_head || format.is_gantt ? "bg2" : "bg1";
        return fmt::format(
            R"(<a:tc{span}><a:txBody><a:bodyPr/>{text}</a:txBody><a:tcPr anchor="ctr"><a:lnL><a:noFill/></a:lnL><a:lnR><a:noFill/></a:lnR>)"
            R"({lines}<a:solidFill><a:schemeClr val="{fill}"/></a:solidFill></a:tcPr></a:tc>)",
            "text"_a = cell_lines(of.text, letters, format.is_amount) +
                (of.beneath.empty() ? "" : cell_lines(of.beneath, R"( sz="1200")", format.is_amount)),
            "span"_a = format.span, "lines"_a = lines, "fill"_a = format.is_gantt && of.tint > 0 ? "accent1" : fill);
    }

    static bool has_amounts(const strategy_table& of, std::size_t column) {
        return column + of.amount_columns >= of.widths.size();
    }

    // A year's heading covers its quarters.
    std::string head_cells(const strategy_table& of, int points) const {
        const bool is_gantt = of.layout == table_layout::gantt;
        std::string xml;
        for (std::size_t i = 0, end = 0; i < of.heads.size(); i = end) {
            std::string merged;
            for (end = i + 1; is_gantt && end < of.heads.size() && of.heads[end].empty(); ++end)
                merged += cell({}, {points, true, false, true, R"( hMerge="1")"});
            const std::string span = merged.empty() ? "" : fmt::format(R"( gridSpan="{}")", end - i);
            xml.insert(is_rtl_ ? 0 : xml.size(),
                cell({of.heads[i], ""}, {points, true, has_amounts(of, i), is_gantt, span}) + merged);
        }
        return xml;
    }

    // LibreOffice ignores a table's direction, so the columns are written in their visual order.
    std::string table(
        const strategy_table& of, std::span<const std::vector<strategy_cell>> rows, pptx::table_type type) const {
        const auto column = [&](std::size_t i) { return is_rtl_ ? of.widths.size() - 1 - i : i; };
        std::string grid, xml = R"(<a:tr h="396000">)" + head_cells(of, type.points);
        for (std::size_t i = 0; i < of.widths.size(); ++i)
            grid += "<a:gridCol w=\"" +
                std::to_string(slide_content.width * ooxml::emu_per_mm * of.widths[column(i)] / 100) + "\"/>";
        for (const auto& row : rows) {
            const bool is_total = of.layout == table_layout::list_with_total && &row == &of.rows.back();
            xml += fmt::format(R"(</a:tr><a:tr h="{}">)", type.row_mm * ooxml::emu_per_mm);
            for (std::size_t i = 0; i < row.size(); ++i)
                xml += cell(row[column(i)],
                    {type.points, is_total, has_amounts(of, column(i)), of.layout == table_layout::gantt, ""});
        }
        return R"(<a:graphic><a:graphicData uri="http://schemas.openxmlformats.org/drawingml/2006/table"><a:tbl>)"
               R"(<a:tblPr firstRow="1"/><a:tblGrid>)" +
            grid + "</a:tblGrid>" + xml + "</a:tr></a:tbl></a:graphicData></a:graphic>";
    }

    // `at` is in EMU. A file that several slides show is stored once.
    std::string picture(std::size_t id, const std::string& name, const document_image& image, const pptx::box& at,
        ooxml::relationships& links) {
        const std::string path = "media/" + name + image_extension(image.file);
        if (stored_images_.insert(path).second) files_.add_image("ppt/" + path, image.file);
        return fmt::format(
            R"(<p:pic><p:nvPicPr><p:cNvPr id="{id}" name="Picture" descr="{alt}"/><p:cNvPicPr/><p:nvPr/></p:nvPicPr><p:blipFill>)"
            R"(<a:blip r:embed="{link}"/><a:stretch><a:fillRect/></a:stretch></p:blipFill><p:spPr>{shape}</p:spPr></p:pic>)",
            "id"_a = id, "alt"_a = escaped(image.alt), "link"_a = links.add("image", "../" + path),
            "shape"_a = ooxml::picture_shape(image, at.x, at.y, at.width, at.height));
    }

    // As large as the box allows.
    std::string centred_picture(const document_image& image, const pptx::box& in, ooxml::relationships& links) {
        constexpr std::int64_t mm = ooxml::emu_per_mm;
        const std::int64_t pixel = std::min(in.width * mm / image.width, in.height * mm / image.height);
        const std::int64_t width = image.width * pixel, height = image.height * pixel;
        return picture(5, image.hash, image,
            {in.x * mm + (in.width * mm - width) / 2, in.y * mm + (in.height * mm - height) / 2, width, height}, links);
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
            xml += picture(10 + i, "logo" + std::to_string(i + 1), logo,
                {is_rtl_ ? pptx::slide_width_mm * mm - start - width : start, 28 * mm - height / 2, width, height},
                links);
            start += width + 8 * mm;
        }
        return xml;
    }

    const voice& in_;
    const strategy& about_;
    std::string accent_;
    bool is_rtl_;
    ooxml::package_writer files_;
    std::set<std::string> stored_images_;
    std::size_t slides_ = 0, charts_ = 0;
};

ooxml::package presentation_of(const voice& in, const content::slide_outline& outline) {
    slide_writer slides(in, outline.cover);
    slides.add_title();
    for (const content::outline_slide& slide : outline.slides)
        std::visit([&](const auto& one) { slides.add_slide(one); }, slide);
    return std::move(slides).finish();
}

}  // namespace

ooxml::package results_presentation(const voice& in, const minutes& told) {
    return presentation_of(in, content::slide_outline_of(in, told));
}

ooxml::package strategy_presentation(const voice& in, const minutes& told) {
    return presentation_of(in, content::strategy_outline_of(in, told));
}

}  // namespace sawt::exporting
