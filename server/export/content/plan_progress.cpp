#include "server/export/content/plan_progress.hpp"

#include "server/export/html.hpp"
#include "server/export/content/strategy_parts.hpp"
#include "server/export/text_direction.hpp"
#include "server/export/words.hpp"

#include <algorithm>
#include <set>

namespace sawt::exporting {

namespace {

std::vector<const plan_project*> followed_projects(const strategy_plan& plan) {
    std::vector<const plan_project*> all;
    for (const plan_objective& objective : plan.objectives)
        for (const plan_project& one : objective.projects)
            if (is_followed(plan, one)) all.push_back(&one);
    for (const plan_objective& priority : plan.not_adopted)
        for (const plan_project& one : priority.projects)
            if (!one.timeline.empty()) all.push_back(&one);
    return all;
}

strategy_cell status_cell(const voice& in, project_status status) {
    return {.text = std::string(project_status_name(in, status)), .beneath = "", .status = to_text(status)};
}

strategy_cell project_cell(const plan_project& project) {
    const std::string& number = project.number.empty() ? project.id : project.number;
    return {project.what.empty() ? number : project.what, ""};
}

bool has_language(const local_text& text, std::string_view language) {
    return std::ranges::any_of(text.by_language, [&](const auto& one) { return one.first == language; });
}

// The log does not say in which language people wrote, but the script can show that it is another.
bool is_in_other_script(const voice& in, std::string_view text) {
    bool has_latin = false, has_other = false, has_own = false;
    for (std::size_t at = 0; at < text.size(); at += character_at(text, at).size()) {
        const auto direction = letter_direction(character_at(text, at));
        if (!direction) continue;
        const char32_t letter = first_character(text.substr(at)).value;
        const bool is_latin = letter < 0x370 || (letter >= 0x1E00 && letter <= 0x1EFF);
        (is_latin ? has_latin : has_other) = true;
        has_own = has_own || (!is_latin && *direction == in.is_right_to_left());
    }
    return locale_of(in.language()).script == "Latn" ? has_other : !has_own && (has_latin || has_other);
}

// Returns whether the project has any translation into the language.
bool collect_untranslated(const plan_project& project, const std::string& language, std::set<std::string>& into) {
    bool has_any = false;
    for (const auto& [question, text] : free_answers(project)) {
        const auto translations = project.translations.find(question);
        if (translations != project.translations.end() && translations->second.contains(language))
            has_any = true;
        else
            into.insert(*text);
    }
    for (const project_update& update : project.timeline)
        if (!update.news.empty() && !has_language(update.news, language))
            into.insert(update.news.by_language[0].second);
    return has_any;
}

}  // namespace

std::string local_day(const voice& in, utc_seconds now) { return to_iso(in.local(now)).substr(0, 10); }

bool is_followed(const strategy_plan& plan, const plan_project& project) {
    return plan.is_tracked && !project.is_void && (project.is_planned || !project.timeline.empty());
}

std::string_view project_status_name(const voice& in, project_status status) {
    switch (status) {
        case project_status::in_progress: return in(words::report_in_progress);
        case project_status::done: return in(words::report_done);
        case project_status::dropped: return in(words::report_dropped);
        case project_status::not_started: break;
    }
    return in(words::report_not_started);
}

std::string news_text(const voice& in, const project_update& update) {
    if (update.news.empty()) return {};
    return has_language(update.news, in.language()) ? in.text(update.news)
                                                    : in.translation(update.news.by_language.front().second);
}

std::string latest_news_text(const voice& in, const plan_project& project) {
    const auto latest = std::find_if(project.timeline.rbegin(), project.timeline.rend(),
        [](const project_update& one) { return !one.news.empty(); });
    return latest == project.timeline.rend() ? "" : news_text(in, *latest);
}

strategy_part progress_part(const voice& in, const strategy_plan& plan, utc_seconds now) {
    const std::string today = local_day(in, now);
    strategy_part part{
        std::string(in(words::report_progress)), {in(words::report_as_of, due_text(in, today))}, {}, {}, true};
    for (const word head :
        {words::number_sign, words::plan_project, words::report_status, words::plan_by, words::report_latest_news})
        part.table.heads.emplace_back(in(head));
    part.table.widths = {5, 27, 12, 14, 42};
    std::map<project_status, std::uint64_t> counts;
    std::uint64_t overdue = 0;
    for (const plan_project* one : followed_projects(plan)) {
        ++counts[one->status()];
        strategy_cell deadline{due_text(in, one->by), ""};
        if (is_overdue(*one, today)) {
            ++overdue;
            deadline = {.text = std::string(in(words::report_overdue)),
                .beneath = deadline.text,
                .missing = true,
                .status = "overdue"};
        }
        part.table.rows.push_back({number_cell(in, *one), project_cell(*one), status_cell(in, one->status()), deadline,
            {latest_news_text(in, *one), ""}});
    }
    const auto add_total = [&](std::string_view status, std::string_view name, std::uint64_t count) {
        part.totals.push_back({status, in(words::pair, name, in.number(count)), count});
    };
    for (const project_status status :
        {project_status::done, project_status::in_progress, project_status::not_started, project_status::dropped})
        add_total(to_text(status), project_status_name(in, status), counts[status]);
    add_total("overdue", in(words::report_overdue), overdue);
    return part;
}

std::vector<project_event> project_events(const strategy_plan& plan) {
    std::vector<project_event> events;
    for (const plan_project* one : followed_projects(plan))
        for (const project_update& update : one->timeline) events.push_back({one, &update});
    std::ranges::stable_sort(events, std::greater{}, [](const project_event& one) { return one.update->entry; });
    return events;
}

strategy_part timeline_part(const voice& in, const strategy_plan& plan) {
    strategy_part part{std::string(in(words::report_timeline)), {}, {}, {}};
    for (const word head : {words::report_date, words::plan_project, words::report_status, words::report_news})
        part.table.heads.emplace_back(in(head));
    part.table.widths = {19, 27, 12, 42};
    for (const auto& [project, update] : project_events(plan))
        part.table.rows.push_back({{due_text(in, local_day(in, update->at)), ""}, project_cell(*project),
            status_cell(in, update->status), {news_text(in, *update), ""}});
    return part;
}

void mark_untranslated(const voice& in, const strategy_plan& plan, std::vector<strategy_part>& parts) {
    std::set<std::string> texts;
    bool has_begun = plan.is_tracked;
    for_each_priority(plan, [&](const plan_objective& objective) {
        for (const plan_project& one : objective.projects)
            has_begun = collect_untranslated(one, std::string(in.language()), texts) || has_begun;
    });
    if (!has_begun) return;
    std::erase_if(texts, [&](const std::string& text) { return !is_in_other_script(in, text); });
    for (strategy_part& part : parts)
        for (auto& row : part.table.rows)
            for (strategy_cell& cell : row)
                if (texts.contains(cell.text)) cell.note = in(words::report_untranslated);
}

}  // namespace sawt::exporting
