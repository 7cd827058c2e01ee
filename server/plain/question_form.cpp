#include "server/plain/question_form.hpp"

namespace sawt::plain_form {

namespace {

saying question_state_words(std::string_view state) {
    if (state == "approved") return words::qa_state_approved;
    if (state == "answered") return words::qa_state_answered;
    if (state == "hidden") return words::qa_state_hidden;
    return words::qa_state_pending;
}

std::string own_questions_html(const wording& say, const json& asked) {
    if (asked.empty()) return {};
    std::string newest_first;
    for (const json& question : asked) {
        const std::string state = text_at(question, "state");
        newest_first.insert(0,
            element("p", {{"class", "card"}, {"data-state", state}},
                say.text(at(question, "text")) + element("small", {}, say(question_state_words(state)))));
    }
    const std::string count = say.number(static_cast<std::int64_t>(asked.size()));
    return element("h2", {}, say(words::qa_own, {{"count", count}})) + newest_first;
}

}  // namespace

std::string question_html(const wording& say, const address& here, const json& welcome, const question_form& form) {
    const std::string mode = text_at(at(at(welcome, "workshop"), "stage"), "questions");
    std::string html = element("h1", {}, say(words::qa_heading)) + form.notice;
    if (mode == "moderated" || mode == "open") {
        const std::string input = element("textarea",
            {{"name", "question"}, {"rows", "4"}, {"maxlength", "280"}, {"dir", "auto", !form.text.empty()}},
            escaped(form.text));
        html += form_to(here.to({{"show", "ask"}}),
            hidden("key", form.key) + hidden("form", "ask") + hidden("serial", form.serial) +
                element("label", {{"class", "ask"}}, say(words::qa_label) + input) +
                paragraph("soft", (mode == "open" ? "" : say(words::qa_moderated) + " ") + say(words::qa_hint)) +
                button("button act", "do", "ask", say(words::qa_send)));
    } else {
        html += paragraph("kept", form.notice.empty() ? say(words::qa_shut) : "") +
            paragraph("card", form.text.empty() ? "" : say.text(form.text));
    }
    return html + own_questions_html(say, at(welcome, "asked"));
}

}  // namespace sawt::plain_form
