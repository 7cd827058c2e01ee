#include "server/record/state/project_progress.hpp"

#include "server/record/counting/exact_cost.hpp"
#include "server/record/plan/released_commands.hpp"
#include "server/record/state/command_refusal.hpp"

#include <sawt/content.hpp>

#include <nlohmann/json.hpp>

#include <algorithm>
#include <array>

namespace sawt {

namespace {

constexpr std::array<std::string_view, 4> status_names = {"not-started", "in-progress", "done", "dropped"};

std::optional<project_status> status_named(const nlohmann::json& name) {
    if (!name.is_string()) return std::nullopt;
    const auto* const found = std::find(status_names.begin(), status_names.end(), name.get_ref<const std::string&>());
    if (found == status_names.end()) return std::nullopt;
    return static_cast<project_status>(found - status_names.begin());
}

bool has_words(const nlohmann::json& text) {
    return text.is_string() && text.get_ref<const std::string&>().find_first_not_of(" \t\r\n") != std::string::npos;
}

bool fits_news(const nlohmann::json& text) {
    return text.is_string() && text.get_ref<const std::string&>().size() <= project_edit_bytes_max;
}

std::optional<std::uint64_t> amount_spent(const nlohmann::json& value) {
    return value.is_string() ? exact_cost(value.get_ref<const std::string&>()) : std::nullopt;
}

template <class Timeline> auto latest_news(Timeline& timeline) {
    return std::find_if(
        timeline.rbegin(), timeline.rend(), [](const project_update& one) { return !one.news.empty(); });
}

bool is_priority_annulled(const workshop& state, const option& theme) {
    return std::any_of(theme.from.begin(), theme.from.end(), [&](const option_source& from) {
        const item_state* source = state.find(from.item);
        const vote_round* round = source == nullptr ? nullptr : source->round(from.round);
        if (round == nullptr) return false;
        return !round->annulled.empty() ||
            std::any_of(from.options.begin(), from.options.end(),
                [&](const std::string& id) { return round->annulled_options.contains(id); });
    });
}

std::optional<refusal> check_news(
    const nlohmann::json& news, const std::vector<project_update>& timeline, const agenda& plan) {
    refusal too_long =
        malformed_command("set.news must have texts of at most " + std::to_string(project_edit_bytes_max) + " bytes");
    if (news.is_string()) {
        if (!fits_news(news)) return too_long;
        return has_words(news) ? std::nullopt
                               : std::optional(refuse_command("text-needed", "set.news must not be empty"));
    }
    if (!news.is_null() && !news.is_object())
        return malformed_command("set.news must be a text, translations, or null");
    if (latest_news(timeline) == timeline.rend())
        return malformed_command("set.news needs earlier news to translate or withdraw");
    for (const auto& [code, text] : news.items()) {
        if (std::find(plan.languages.begin(), plan.languages.end(), code) == plan.languages.end())
            return refuse_command("no-such-language", "set.news has a language that the workshop does not have");
        if (!fits_news(text)) return too_long;
    }
    return std::nullopt;
}

}  // namespace

std::string_view to_text(project_status status) { return status_names[static_cast<std::size_t>(status)]; }

bool sets_progress(const nlohmann::json& set) {
    return set.contains("status") || set.contains("news") || set.contains("spent");
}

bool edits_answers(const nlohmann::json& set) {
    return set.size() > set.count("status") + set.count("news") + set.count("spent");
}

std::optional<refusal> check_progress(const workshop& state, const item_state& it, const vote_round& round,
    const std::string& project, const nlohmann::json& set) {
    if (round.status != item_status::closed || it.now().status == item_status::open)
        return malformed_command("round must be closed");
    if (shown_answers(round, project, written_projects(round)[project]).empty())
        return refuse_command("no-such-project", "the project is empty, hidden or annulled");
    for (const option& theme : it.plan.options)
        if (theme.id == table_of_project(project) && is_priority_annulled(state, theme))
            return malformed_command("option must be a project whose priority is not annulled");
    if (set.contains("status") && !status_named(set["status"]))
        return malformed_command("set.status must be not-started, in-progress, done or dropped");
    if (set.contains("spent") && !set["spent"].is_null() && !amount_spent(set["spent"]))
        return malformed_command("set.spent must be a string of digits, or null");
    if (!set.contains("news")) return std::nullopt;
    const bool is_new = set["news"].is_string();
    return check_news(set["news"],
        is_new ? std::vector<project_update>{} : planning::timeline_at_position(state, it, round, project),
        state.plan());
}

bool has_progress(const item_state& it) {
    return std::any_of(it.rounds.begin(), it.rounds.end(), [](const vote_round& round) {
        return std::any_of(
            round.edits.begin(), round.edits.end(), [](const auto& edit) { return !edit.second.timeline.empty(); });
    });
}

nlohmann::json timeline_json(const std::vector<project_update>& timeline) {
    nlohmann::json list = nlohmann::json::array();
    for (const project_update& one : timeline) {
        nlohmann::json step{{"at", one.at * 1000}, {"status", to_text(one.status)}};
        if (!one.day.empty()) step["day"] = one.day;
        if (one.is_on_hold) step["on_hold"] = true;
        for (const auto& [code, text] : one.news.by_language)
            (code.empty() ? step["news"] : step["translations"][code]) = text;
        list.push_back(std::move(step));
    }
    return list;
}

}  // namespace sawt
