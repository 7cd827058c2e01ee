// The board of strengths, weaknesses, opportunities and threats, with what was adopted for each of its lines.
#include "server/export/html.hpp"
#include "server/export/html/report_parts.hpp"
#include "server/export/content/swot_analysis.hpp"
#include "server/export/words.hpp"

#include <algorithm>
#include <array>

namespace sawt::exporting {

namespace {

const swot_line* line_of(const minutes& told, std::string_view id) {
    for (const item& one : told.items)
        for (const auto* lines :
            {&one.lines.strengths, &one.lines.weaknesses, &one.lines.opportunities, &one.lines.threats})
            for (const swot_line& line : *lines)
                if (line.id == id) return &line;
    return nullptr;
}

// A vote whose options are lines of the board asks which of them matter, and does nothing about any.
bool asks_about_the_board(const minutes& told, const item& vote) {
    return std::any_of(vote.options.begin(), vote.options.end(), [&](const option& each) {
        return std::any_of(each.answers.begin(), each.answers.end(), [&](const std::string& id) {
            const swot_line* line = line_of(told, id);
            return line != nullptr && line->text == each.text;
        });
    });
}

std::string answers_to(const voice& in, const minutes& told, const std::string& line) {
    std::string names;
    for (const decision& one : told.decisions) {
        if (!one.stands || asks_about_the_board(told, one.plan)) continue;
        for (const option& each : one.plan.options)
            if (one.adopts(each.id) && std::find(each.answers.begin(), each.answers.end(), line) != each.answers.end())
                names.append(names.empty() ? "" : in(words::and_)).append(bdi(in.text(each.text)));
    }
    return names;
}

bool has_answers(const minutes& told) {
    return std::any_of(told.items.begin(), told.items.end(), [&](const item& one) {
        return !asks_about_the_board(told, one) &&
            std::any_of(
                one.options.begin(), one.options.end(), [](const option& each) { return !each.answers.empty(); });
    });
}

struct quadrant_lines {
    word answered;
    std::vector<swot_line> swot_board::*lines;
};
constexpr std::array<quadrant_lines, 4> prepared_lines{
    {{words::strength_used, &swot_board::strengths}, {words::weakness_answered, &swot_board::weaknesses},
        {words::opportunity_taken, &swot_board::opportunities}, {words::threat_met, &swot_board::threats}}};

// Options are linked only to prepared lines, so this is "" for a participant's idea.
std::string answers_html(const voice& in, const minutes& told, const quadrant_lines& of, const std::string& text) {
    for (const item& one : told.items)
        for (const swot_line& line : one.lines.*of.lines) {
            if (in.text(line.text) != text) continue;
            const std::string answers = answers_to(in, told, line.id);
            return answers.empty()
                ? "<br><small class=\"unanswered\">" + escaped(in(words::answers_none)) + "</small>"
                : "<br><small class=\"answered\">" + escaped(in(of.answered)) + " " + answers + "</small>";
        }
    return {};
}

}  // namespace

std::string situation_analysis(const voice& in, const minutes& told) {
    const swot_analysis swot = swot_analysis_of(in, told);
    if (swot.board.fields.empty()) return {};
    const bool with_answers = has_answers(told);
    std::string html = "<section class=\"board\"><h2>" + escaped(in(words::document_analysis)) +
        "</h2><p class=\"soft\">" + escaped(swot.source) + "</p><table class=\"fields\"><tbody>";
    for (std::size_t i = 0; i < prepared_lines.size(); ++i) {
        const category_board::field& field = swot.board.fields[i];
        html += (i % 2 == 0 ? "<tr><td><h3>" : "<td><h3>") + escaped(field.name) + "</h3><ul>";
        for (const auto& [text, count] : field.cards)
            html += "<li>" + bdi(text) + (count.empty() ? "" : " (" + count + ")") +
                (with_answers ? answers_html(in, told, prepared_lines.at(i), text) : "") + "</li>";
        html += i % 2 == 0 ? "</ul></td>" : "</ul></td></tr>";
    }
    return html + "</tbody></table></section>\n";
}

}  // namespace sawt::exporting
