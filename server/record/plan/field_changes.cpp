#include "server/record/plan/field_changes.hpp"

#include "server/record/plan/reader.hpp"
#include "server/record/state/command_refusal.hpp"

#include <set>
#include <tuple>

namespace sawt::planning {

namespace {

using row_list = std::string field_address::*;  // `indicator` or `funding`

const auto& rows_in(const plan_register& all, const std::string& subject, row_list list) {
    return list == &field_address::indicator ? subject_in(all, subject).indicators : subject_in(all, subject).funding;
}

// A change to a row that somebody else has removed would be lost with it.
bool is_overtaken(const plan_register& all, const field_change& change, entry_number base) {
    const register_row& row = row_at(all, change.address);
    const register_reader now, seen{base};
    if (change.address.field != property::removed && now.is_on(row, property::removed) &&
        !seen.is_on(row, property::removed))
        return true;
    const plan_change* latest = now.find(row, change.address.field, change.address.key);
    return latest != nullptr && latest->source->entry > base && latest->value != change.value;
}

bool exceeds_rows(const plan_register& all, const std::vector<field_change>& changes, row_list list) {
    std::map<std::string, std::map<std::string, bool>> exists;  // by subject and row, after the changes
    for (const auto& [address, value] : changes) {
        if ((address.*list).empty()) continue;
        const auto [rows, is_new] = exists.try_emplace(address.subject);
        if (is_new)
            for (const auto& [id, row] : rows_in(all, address.subject, list))
                rows->second[id] = register_reader().exists(row);
        bool& is_there = rows->second[address.*list];
        is_there = address.field == property::removed ? value_text(value) != "on" : is_there || !is_cleared(value);
    }
    for (const auto& [subject, rows] : exists) {
        const auto count = std::count_if(rows.begin(), rows.end(), [](const auto& one) { return one.second; });
        const std::size_t most = std::max(rows_with_removed_max, rows_in(all, subject, list).size());
        if (static_cast<std::size_t>(count) > plan_rows_max || rows.size() > most) return true;
    }
    return false;
}

bool exceeds_keys(const plan_register& all, const std::vector<field_change>& changes) {
    std::map<std::tuple<std::string, std::string, property>, std::set<std::string>> new_keys;
    for (const auto& [address, value] : changes) {
        const property_history& history = history_of(row_at(all, address), address.field);
        if (history.contains(address.key)) continue;
        auto& keys = new_keys[{address.subject, address.indicator, address.field}];
        keys.insert(address.key);
        if (history.size() + keys.size() > (rule_of(address.field).key == key_type::target ? targets_max : dates_max))
            return true;
    }
    return false;
}

void move_rows(const plan_register& all, const move_request& move, row_list list, std::vector<field_change>& into) {
    const register_reader now;
    std::set<std::string> taken;
    for (const auto& one : rows_in(all, move.to, list)) taken.insert(one.first);
    for (const auto& one : rows_in(all, move.from, list)) {
        if (!now.exists(one.second)) continue;
        field_address old{move.from, property::removed};
        std::string id = old.*list = one.first;
        for (int number = 1; !taken.insert(id).second; ++number)
            id = one.first.substr(0, 50) + "-" + std::to_string(number);
        const entry_number since = now.readings_since(one.second);
        for_each_field(all, old, [&](const field_address& address, const plan_change& change) {
            const bool is_set_aside = rule_of(address.field).key == key_type::reading && change.source->entry < since;
            if (is_cleared(change.value) || is_set_aside || address.field == property::readings_cleared) return;
            into.push_back({{move.to, address.field, address.key}, change.value});
            into.back().address.*list = id;
        });
        into.push_back({old, plan_value(std::in_place_type<bool>, true)});
    }
}

}  // namespace

std::optional<refusal> check_changes(
    const plan_register& all, const std::vector<field_change>& changes, entry_number base) {
    std::set<std::string> new_projects;
    for (const field_change& change : changes) {
        if (is_overtaken(all, change, base)) return refusal{reason::overtaken, "", {}};
        const std::string& subject = change.address.subject;
        if (is_added_project(subject) && !all.subjects.contains(subject)) new_projects.insert(subject);
    }
    if (all.changes + changes.size() > changes_max ||
        (!new_projects.empty() && all.added_projects.size() + new_projects.size() > added_projects_max))
        return refuse_command("plan-history-full", "a plan has at most 100 added projects and 100,000 changes");
    if (exceeds_rows(all, changes, &field_address::indicator) || exceeds_rows(all, changes, &field_address::funding))
        return refuse_command("plan-full", "the plan has no room for more indicators or sources");
    if (exceeds_keys(all, changes))
        return refuse_command("plan-too-many-dates", "an indicator has at most 40 targets, and a field 1,000 dates");
    return std::nullopt;
}

std::vector<field_change> changes_for_move(const plan_register& all, const move_request& move) {
    const register_reader now;
    const bool is_to_project = kind_of_subject(move.to) == of_project;
    std::vector<field_change> changes;
    for (const property field : {property::description, property::risks, property::start}) {
        const std::string text = now.text(subject_in(all, move.from).own, field);
        if (text.empty() || !now.text(subject_in(all, move.to).own, field).empty()) continue;
        if (field == property::start && (!is_to_project || move.from == strategy_subject)) continue;
        changes.push_back({{move.to, field}, plan_value(std::in_place_type<std::string>, text)});
        changes.push_back({{move.from, field}, {}});
    }
    move_rows(all, move, &field_address::indicator, changes);
    if (is_to_project) move_rows(all, move, &field_address::funding, changes);
    return changes;
}

}  // namespace sawt::planning
