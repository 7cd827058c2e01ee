#include "server/plain/survey.hpp"

#include <sawt/text.hpp>

#include <algorithm>

namespace sawt::plain_form {

namespace {

bool takes_answers(const json* question) { return text_at(*question, "status") == "open"; }

// A secret answer comes without its ballot, so it cannot be told from a skipped one.
saying answer_state_words(const json& answer) {
    if (answer.is_null()) return words::survey_is_unanswered;
    if (!answer.contains("ballot")) return words::survey_is_recorded;
    return at(answer, "ballot").empty() ? saying(words::survey_is_skipped) : words::survey_is_answered;
}

}  // namespace

survey::survey(const json& welcome) : mine_(at(welcome, "mine")) {
    for (const json& item : at(at(welcome, "workshop"), "items")) {
        const bool is_question = text_at(item, "kind") == "vote";
        if (is_question && text_at(item, "status") == "waiting") continue;
        steps_.push_back(&item);
        if (is_question) questions_.push_back(&item);
    }
}

bool survey::is_running() const { return std::ranges::any_of(questions_, takes_answers); }

const json* survey::first_left() const {
    const auto found = std::ranges::find_if(
        questions_, [this](const json* question) { return takes_answers(question) && answer_to(*question).is_null(); });
    return found == questions_.end() ? nullptr : *found;
}

std::string survey::resume_at() const {
    const json* left = first_left();
    if (left == nullptr) return {};
    return text_at(mine_.empty() ? *steps_.front() : *left, "id");
}

std::size_t survey::index_of(const std::string& id) const {
    const auto found = std::ranges::find_if(steps_, [&](const json* item) { return text_at(*item, "id") == id; });
    return static_cast<std::size_t>(found - steps_.begin());
}

std::string survey::next_url(const address& here, const std::string& id) const {
    const std::size_t next = index_of(id) + 1;
    return next < steps_.size() ? here.to({{"item", text_at(*steps_[next], "id")}}) : here.to({{"show", "summary"}});
}

// The server does not know the reader's time zone.
std::string survey::deadline(const wording& say) const {
    std::int64_t first_ms = 0;
    for (const json* question : questions_)
        if (const std::int64_t ends = whole_at(*question, "ends"); takes_answers(question) && ends > 0)
            first_ms = first_ms == 0 ? ends : std::min(first_ms, ends);
    if (first_ms == 0) return {};
    const std::string iso = to_iso(first_ms / 1000);
    const std::string date = element("span", {{"dir", "ltr"}}, iso.substr(0, 10) + " " + iso.substr(11, 5) + " UTC");
    return paragraph("soft", say(words::survey_until, {{"date", date}}));
}

std::string survey::navigation(const wording& say, const address& here, const std::string& id) const {
    const std::size_t index = index_of(id);
    if (index == steps_.size()) return {};
    std::string html;
    if (index > 0) html += link("", here.to({{"item", text_at(*steps_[index - 1], "id")}}), say(words::survey_back));
    if (const auto found = std::ranges::find(questions_, steps_[index]); found != questions_.end())
        html += element("b", {},
            say(words::survey_count,
                {{"at", say.number(found - questions_.begin() + 1)}, {"all", say.number(std::ssize(questions_))}}));
    html += " " + link("", here.to({{"show", "summary"}}), say(words::survey_summary));
    return paragraph("steps", html) + deadline(say);
}

std::string survey::summary(const wording& say, const address& here) const {
    const auto head = [&](saying title, saying text) {
        return element("h1", {}, say(title)) + paragraph("soft", say(text)) + deadline(say);
    };
    if (!has_started()) return head(words::survey_title_not_started, words::survey_text_not_started);
    std::string html;
    if (!is_running())
        html = head(words::survey_title_ended, words::survey_text_ended);
    else if (const json* left = first_left())
        html = head(words::survey_title_incomplete, words::survey_text_incomplete) +
            link("button act", here.to({{"item", text_at(*left, "id")}}), say(words::survey_resume));
    else
        html = head(words::survey_title_complete, words::survey_text_complete);
    for (const json* question : questions_)
        html += link("card", here.to({{"item", text_at(*question, "id")}}),
            say.text(at(*question, "title")) + element("small", {}, say(answer_state_words(answer_to(*question)))));
    return html;
}

saying survey_verb(saying usual) {
    static constexpr std::array<std::pair<saying, saying>, 12> replacements{{
        {words::send, words::survey_next},
        {words::send_change, words::survey_next},
        {words::abstain, words::survey_skip},
        {words::change, words::survey_change},
        {words::keep, words::survey_keep},
        {words::changing, words::survey_changing},
        {words::counted, words::survey_is_recorded},
        {words::counted_abstain, words::survey_is_skipped},
        {words::refused, words::survey_refused},
        {words::need_choice, words::survey_need},
        {words::need_word, words::survey_need},
        {words::closed_none, words::survey_is_unanswered},
    }};
    for (const auto& [replaced, instead] : replacements)
        if (replaced.data() == usual.data()) return instead;
    return {};
}

}  // namespace sawt::plain_form
