// The board of strengths, weaknesses, opportunities and threats, with what was adopted for each of its lines.
#include "server/export/html.hpp"
#include "server/export/html/report_parts.hpp"
#include "server/export/words.hpp"

#include <algorithm>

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

struct field {
    word name, answered;
    const std::vector<swot_line>& lines;
};

std::string field_html(const voice& in, const minutes& told, const field& of, bool with_answers) {
    std::string html = "<td><h3>" + escaped(in(of.name)) + "</h3><ul>";
    for (const swot_line& line : of.lines) {
        html += "<li>" + bdi(in.text(line.text));
        const std::string answers = with_answers ? answers_to(in, told, line.id) : std::string();
        if (!answers.empty())
            html += "<br><small class=\"answered\">" + escaped(in(of.answered)) + " " + answers + "</small>";
        else if (with_answers)
            html += "<br><small class=\"unanswered\">" + escaped(in(words::answers_none)) + "</small>";
        html += "</li>";
    }
    return html + "</ul></td>";
}

}  // namespace

std::string board(const voice& in, const minutes& told, const item& of) {
    const field fields[] = {{words::strengths, words::strength_used, of.lines.strengths},
        {words::weaknesses, words::weakness_answered, of.lines.weaknesses},
        {words::opportunities, words::opportunity_taken, of.lines.opportunities},
        {words::threats, words::threat_met, of.lines.threats}};
    const bool with_answers = has_answers(told);
    std::string html =
        "<section class=\"board\"><h2>" + bdi(in.text(of.title)) + "</h2><table class=\"fields\"><tbody>";
    for (std::size_t i = 0; i < std::size(fields); ++i)
        html +=
            (i % 2 == 0 ? "<tr>" : "") + field_html(in, told, fields[i], with_answers) + (i % 2 == 0 ? "" : "</tr>");
    return html + "</tbody></table></section>";
}

}  // namespace sawt::exporting
