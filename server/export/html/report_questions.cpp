// The audience's questions in the report. Pending and hidden ones are only counted.
#include "server/export/html.hpp"
#include "server/export/html/report_parts.hpp"
#include "server/export/words.hpp"

namespace sawt::exporting {

namespace {

std::string question_table(const voice& in, const std::vector<public_question>& questions) {
    if (questions.empty()) return {};
    std::string html = R"(<table class="asked"><thead><tr><th scope="col">)" + escaped(in(words::question)) +
        R"(</th><th scope="col" class="num w15">)" + escaped(in(words::report_upvotes)) +
        R"(</th><th scope="col" class="num w15">)" + escaped(in(words::report_answered)) + "</th></tr></thead><tbody>";
    for (const public_question& one : questions)
        html += std::string("<tr data-question=\"") + (one.is_answered ? "answered" : "approved") +
            R"("><th scope="row">)" + bdi(in.translation(one.text)) + R"(</th><td class="num">)" +
            in.number(one.votes) + R"(</td><td class="num">)" + (one.is_answered ? "✓" : "") + "</td></tr>";
    return html + "</tbody></table>";
}

}  // namespace

std::string audience_questions(const voice& in, const minutes& told) {
    if (told.questions.empty() && told.withheld_questions == 0) return {};
    std::string html = "<section class=\"questions\"><h2>" + escaped(in(words::report_questions)) + "</h2>" +
        question_table(in, told.questions);
    if (told.withheld_questions > 0)
        html += "<p class=\"facts\">" +
            escaped(in(words::report_withheld_questions, in.number(told.withheld_questions))) + "</p>";
    return html + "</section>\n";
}

}  // namespace sawt::exporting
