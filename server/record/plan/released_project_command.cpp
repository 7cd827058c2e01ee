// Records the command `project` in the register. Its corrections also change the results of the group work, so those
// stay with the round (project_editing.hpp), and the register notes only when they were made.
#include "server/record/plan/released_commands.hpp"

#include "server/record/plan/updates.hpp"
#include "server/record/results/plan_projects.hpp"
#include "server/record/state/project_editing.hpp"
#include "server/record/state/project_progress.hpp"

#include <nlohmann/json.hpp>

namespace sawt::planning {

namespace {

plan_value text_or_cleared(const nlohmann::json& text) {
    const auto& words = text.get_ref<const std::string&>();
    if (words.find_first_not_of(" \t\r\n") == std::string::npos) return {};
    return plan_value(std::in_place_type<std::string>, words);
}

void edit_latest_news(
    plan_register& all, const std::string& subject, const nlohmann::json& news, const shared_source& source) {
    std::string key;
    for (const project_update& step : read_timeline(subject_in(all, subject).own, {}))
        if (!step.news.empty()) key = step.key;
    if (news.is_null()) return record_change(all, {subject, property::news, key}, {}, source);
    key += '/';
    for (const auto& [language, text] : news.items())
        record_change(all, {subject, property::news_translation, key + language}, text_or_cleared(text), source);
}

void record_update(
    plan_register& all, const std::string& subject, const nlohmann::json& set, const shared_source& source) {
    const std::string key = "#" + std::to_string(source->entry);
    const auto record = [&](property field, plan_value value) {
        record_change(all, {subject, field, key}, std::move(value), source);
    };
    const plan_value blank(std::in_place_type<std::string>);
    // The first update stays in the timeline even if its news is withdrawn.
    if (!set.contains("spent") && !set.contains("status") && read_timeline(subject_in(all, subject).own, {}).empty())
        record(property::status, text_or_cleared("not-started"));
    if (set.contains("status")) record(property::status, text_or_cleared(set["status"]));
    if (set.contains("spent"))
        record(property::spent,
            set["spent"].is_null() ? blank : read_value(set["spent"].get<std::string>(), value_type::whole).value());
    if (!set.contains("news")) return;
    if (set["news"].is_string()) return record(property::news, text_or_cleared(set["news"]));
    edit_latest_news(all, subject, set["news"], source);
}

// Ballots of releases before 0.6 give projects no ids, so a corrected title can change which project is meant.
void move_updates(plan_register& all, const std::string& from, const std::string& to, entry_number entry) {
    std::vector<std::pair<field_address, plan_change>> updates;
    for_each_field(all, {from}, [&](const field_address& address, const plan_change& change) {
        if (address.key.starts_with('#') && !is_cleared(change.value)) updates.emplace_back(address, change);
    });
    for (const auto& [address, change] : updates) {
        const auto source = std::make_shared<const change_source>(change_source{entry, change.source->at});
        record_change(all, {to, address.field, address.key}, change.value, source);
        record_change(all, address, {}, source);
    }
}

void copy_updates(const register_row& row, project_edit& into) {
    into.timeline = read_timeline(row, {});
    into.spending = read_spending(row, {});
    into.spent = into.spending.empty() ? std::nullopt : into.spending.back().spent;
}

}  // namespace

void apply_released_project(
    const workshop& state, plan_register& all, item_state& it, const act& command, const change_source& source) {
    vote_round& round = it.rounds[command.round.value_or(it.now().number) - 1];
    const std::string position = command.option.value_or(""), before = subjects_at(state, it, round, position).current;
    apply_project_edit(command, source.entry, it);
    const auto set = nlohmann::json::parse(command.set);
    const std::string subject = edits_answers(set) ? subjects_at(state, it, round, position).current : before;
    if (subject != before) move_updates(all, before, subject, source.entry);
    const auto shared = std::make_shared<const change_source>(source);
    for (const auto& [name, value] : set.items())
        if (const auto field = property_named(name); field && is_answer(*field) && !value.is_object())
            record_change(all, {subject, *field}, {}, shared);
    if (!sets_progress(set)) return;
    record_update(all, subject, set, shared);
    copy_updates(subject_in(all, subject).own, round.edits[position]);
}

std::vector<project_update> timeline_at_position(
    const workshop& state, const item_state& it, const vote_round& round, const std::string& position) {
    return read_timeline(subject_in(state.plan_history(), subjects_at(state, it, round, position).current).own, {});
}

project_edits edits_with_updates(const workshop& state, const item_state& it, const vote_round& round) {
    project_edits edits = round.edits;
    if (round.status != item_status::closed || state.plan_history().subjects.empty()) return edits;
    for (const auto& [position, subject] : current_subjects(state, it, round))
        if (const register_row& row = subject_in(state.plan_history(), subject).own; !row.empty())
            copy_updates(row, edits[position]);
    return edits;
}

}  // namespace sawt::planning
