// The organisers' texts in the strategy.
#include "server/export/content/strategy_content.hpp"

#include "server/export/content/strategy_parts.hpp"
#include "server/export/html.hpp"
#include "server/export/words.hpp"

#include <sstream>

namespace sawt::exporting {

namespace {

constexpr std::string_view list_mark = "• ";

// Removes "- ", "* " or "• " from the start of a line.
bool take_list_mark(std::string& line) {
    for (const std::string_view mark : {std::string_view("- "), std::string_view("* "), list_mark})
        if (line.starts_with(mark)) {
            line.erase(0, line.find_first_not_of(' ', mark.size()));
            return true;
        }
    return false;
}

}  // namespace

void translate_lines(const voice& in, std::string& text) {
    std::vector<std::string> lines;
    std::istringstream all(text);
    for (std::string line; std::getline(all, line);) {
        line.erase(0, line.find_first_not_of(' '));
        const bool is_point = take_list_mark(line);
        if (!line.empty())
            lines.push_back(std::string(is_point ? list_mark : "") + without_directions(in.translation(line)));
    }
    text = joined(lines, "\n");
}

namespace {

template <class Indicator> void translate_measure(const voice& in, Indicator& of) {
    translate_lines(in, of.unit);
    of.baseline_words = in.translation(of.baseline_words);
    for (indicator_target& one : of.targets) one.words = in.translation(one.words);
    if (auto& due = of.assessment.target) due->words = in.translation(due->words);
}

void translate_details(const voice& in, plan_details& details, const std::string& first_indicator = "") {
    translate_lines(in, details.description);
    translate_lines(in, details.risks);
    for (plan_indicator& one : details.indicators) {
        for (std::string* text : {&one.name, &one.source, &one.approved_name}) translate_lines(in, *text);
        translate_measure(in, one);
        if (one.approved) translate_measure(in, *one.approved);
        for (indicator_record& record : one.records) record.note = in.translation(record.note);
        if (one.latest) one.latest->note = in.translation(one.latest->note);
        if (one.name.empty() && one.id == first_indicator_id) one.name = first_indicator;
    }
    std::erase_if(details.indicators, [](const plan_indicator& one) { return one.name.empty(); });
    for (funding_source& one : details.funding) translate_lines(in, one.name);
}

}  // namespace

void translate_added(const voice& in, strategy_plan& plan) {
    for (std::string* text : {&plan.added.vision, &plan.added.background, &plan.added.governance})
        translate_lines(in, *text);
    if (plan.period) translate_lines(in, plan.period->narrative);
    translate_details(in, plan.added.goal);
    for_each_priority(plan, [&](plan_objective& objective) {
        translate_details(in, objective.details);
        for (plan_project& one : objective.projects) translate_details(in, one.details, one.sign);
    });
}

std::vector<strategy_part> prose_parts(std::string title, int level, const std::string& text) {
    if (text.empty()) return {};
    std::vector<strategy_part> parts{{std::move(title), {}, {}, {}}};
    parts.front().level = level;
    std::istringstream all(text);
    for (std::string line; std::getline(all, line);) {
        const bool is_point = take_list_mark(line);
        if (!is_point && !parts.back().points.empty()) parts.emplace_back();  // a part's list comes last
        (is_point ? parts.back().points : parts.back().paragraphs).push_back(std::move(line));
    }
    return parts;
}

strategy_cell vision_cell(const voice& in, const strategy_plan& plan) {
    const auto& voted = plan.vision;
    if (!voted) return {plan.added.vision, plan.added.vision.empty() ? "" : std::string(in(words::vision_written))};
    return {in.text(voted->text),
        voted->people > 0 ? in(words::vision_chosen_by, in.number(voted->people), in.number(voted->ballots))
                          : std::string(in(words::vision_chosen))};
}

std::string month_or_year_text(const voice& in, std::string_view date) {
    return date.size() == 4 ? in.digits(date) : due_text(in, date);
}

std::string period_text(const voice& in, std::string_view start, std::string_view end) {
    const std::string from = month_or_year_text(in, start), to = month_or_year_text(in, end);
    if (from.empty()) return to.empty() ? "" : in(words::period_until, to);
    if (to.empty()) return in(words::period_from, from);
    return from == to ? from : in(words::period_between, from, to);
}

std::vector<strategy_part> added_tables(const voice& in, const strategy_plan& plan) {
    if (!plan.added.has_content) return {};
    std::vector<strategy_part> parts{targets_part(in, plan), work_plan_part(in, plan, false)};
    if (has_funding(plan)) parts.insert(parts.end(), {budget_part(in, plan), funding_sources_part(in, plan)});
    std::erase_if(parts, [](const strategy_part& one) { return one.table.rows.empty(); });
    return parts;
}

}  // namespace sawt::exporting
