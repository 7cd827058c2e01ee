// The notes beside a value that differs from the approved one, or from the room's.
#include "server/export/content/plan_changes.hpp"

#include "server/export/content/strategy_parts.hpp"
#include "server/export/html.hpp"
#include "server/export/words.hpp"

#include <algorithm>

namespace sawt::exporting {

namespace {

bool is_from_organisers(const plan_project& of) { return of.origin == project_origin::organisers; }

std::string earlier_values(const voice& in, const plan_project& of, const std::string& question,
    const std::string& room, const std::string& approved, const std::string& now) {
    const bool shows_room =
        !is_from_organisers(of) && of.changed_answers.contains(question) && !room.empty() && room != approved;
    return joined_nonempty(
        {approved_note(in, approved, now), shows_room ? in(words::pair, in(words::change_workshop), room) : ""}, "\n");
}

}  // namespace

std::string approved_note(const voice& in, const std::string& approved, const std::string& now) {
    return approved == now ? "" : in(words::pair, in(words::change_approved), or_dash(approved));
}

std::string approved_total_note(const voice& in, const strategy_plan& plan, const std::string& money) {
    if (!plan.version || plan.is_version) return {};
    return approved_note(
        in, known_cost_text(in, plan.totals.approved_cost, money), known_cost_text(in, plan.totals.cost, money));
}

std::string cost_note(const voice& in, const plan_project& of, const std::string& money) {
    return earlier_values(in, of, "cost", known_cost_text(in, of.room_cost, money),
        known_cost_text(in, of.approved ? of.approved->cost : of.cost, money), known_cost_text(in, of.cost, money));
}

std::string counted_cost_note(const voice& in, const plan_project& of, const std::string& money) {
    if (of.is_active()) return cost_note(in, of, money);
    return of.approved ? approved_note(in, known_cost_text(in, of.approved->cost, money), "") : "";
}

std::string deadline_note(const voice& in, const plan_project& of) {
    return earlier_values(in, of, "by", due_text(in, of.room_by), due_text(in, of.approved ? of.approved->by : of.by),
        due_text(in, of.by));
}

std::string origin_note(const voice& in, const plan_project& of) {
    if (is_from_organisers(of)) return std::string(in(words::change_own_project));
    std::vector<std::string> notes, questions;
    if (of.is_taken_up) notes.emplace_back(in(words::change_taken_up));
    if (of.is_dropped_by_room) notes.emplace_back(in(words::change_deselected));
    for (const std::string_view question : project_questions)
        if (of.changed_answers.contains(std::string(question))) questions.emplace_back(answer_name(in, question));
    if (!questions.empty())
        notes.push_back(in(words::pair, in(words::change_edited), joined(questions, in(words::and_))));
    return joined(notes, " · ");
}

std::string organisers_changes_text(const voice& in, const strategy_plan& plan) {
    std::vector<std::string> numbers;
    for (const plan_project* one : planned_projects(plan))
        if (is_from_organisers(*one) || one->is_taken_up || !one->changed_answers.empty())
            numbers.push_back(one->number.empty() ? isolated(one->what) : in.digits(one->number));
    return numbers.empty() ? "" : in(words::change_projects, joined(numbers, in(words::and_)));
}

bool has_rooms_projects(const strategy_plan& plan) {
    return std::ranges::all_of(planned_projects(plan),
        [](const plan_project* one) { return one->is_active() && !one->is_taken_up && !is_from_organisers(*one); });
}

}  // namespace sawt::exporting
