#include "server/record/state/survey.hpp"

#include "server/record/state/act_reading.hpp"
#include "server/record/state/command_refusal.hpp"

#include <algorithm>

namespace sawt {

namespace {

std::size_t bytes_in(const item& one, const std::string& language) {
    std::size_t bytes = one.title.in(language).size() + one.note.in(language).size() + one.params.size();
    for (const option& choice : one.options)
        bytes += choice.id.size() + choice.text.in(language).size() + choice.detail.in(language).size();
    return bytes;
}

std::optional<agenda_problem> survey_item_problem(const item& one, const std::string& path) {
    if (is_by_tables(one)) return agenda_problem{path + "method", "cannot be \"sheets\" in a survey"};
    if (!one.carries.empty())
        return agenda_problem{path + "carries", "is not allowed in a survey, whose questions are all open at once"};
    if (one.live_results)
        return agenda_problem{
            path + "results", "cannot be \"live\" in a survey, whose results are hidden until it ends"};
    return std::nullopt;
}

}  // namespace

std::optional<agenda_problem> survey_problem(const agenda& plan, std::span<const item* const> items) {
    if (!plan.rules.self_paced) return std::nullopt;
    std::size_t questions = 0;
    for (std::size_t i = 0; i < items.size(); ++i) {
        if (auto problem = survey_item_problem(*items[i], "items[" + std::to_string(i) + "].")) return problem;
        if (items[i]->kind == item_kind::vote) ++questions;
    }
    if (questions > survey_questions_max)
        return agenda_problem{
            "items", "of a survey can have at most " + std::to_string(survey_questions_max) + " questions"};
    for (const std::string& language : plan.languages) {
        std::size_t bytes = 0;
        for (const item* one : items) bytes += bytes_in(*one, language);
        if (bytes > survey_bytes_max)
            return agenda_problem{"items", "of a survey can have at most 64 KB of text in each language"};
    }
    return std::nullopt;
}

std::optional<agenda_problem> survey_problem(const agenda& plan) {
    std::vector<const item*> items;
    items.reserve(plan.items.size());
    for (const item& one : plan.items) items.push_back(&one);
    return survey_problem(plan, items);
}

std::optional<refusal> check_survey_command(const workshop& state, const act& command) {
    if (!state.plan().rules.self_paced) return std::nullopt;
    if (command.what == deed::reveal) {
        const bool is_running = std::any_of(state.items().begin(), state.items().end(),
            [](const auto& it) { return !it->rounds.empty() && it->now().status == item_status::open; });
        if (is_running) return refusal{reason::bad_act, "survey-running", {}};
    }
    if (command.what != deed::add && command.what != deed::replace) return std::nullopt;
    const auto read = item_of(command, state.plan().groups);
    const item* wanted = std::get_if<item>(&read);
    if (wanted == nullptr) return std::nullopt;  // refused like any malformed item
    std::vector<const item*> items{wanted};
    for (const auto& it : state.items())
        if (it->plan.id != wanted->id) items.push_back(&it->plan);
    auto problem = survey_item_problem(*wanted, "");
    if (!problem) problem = survey_problem(state.plan(), items);
    if (!problem) return std::nullopt;
    return refuse_command("unfit-for-survey", *problem);
}

}  // namespace sawt
