// Translates between the register's fields and the keys of the command `plan`.
#include "server/record/plan/released_commands.hpp"

#include "server/record/counting/exact_cost.hpp"
#include "server/record/plan/reader.hpp"
#include "server/record/results/plan_projects.hpp"

#include <nlohmann/json.hpp>

namespace sawt::planning {

namespace {

constexpr std::string_view added_project_prefix = "project/_added/0/";

// What follows the colon; "" if `plan` has no such field.
std::string released_path(const field_address& of) {
    std::string name(rule_of(of.field).name);
    const std::string row = of.funding.empty() ? "indicator/" + of.indicator + "/" : "funding/" + of.funding + "/";
    switch (of.field) {
        case property::slide:
        case property::chapter: return name + "/" + of.key;
        case property::name: return row + (of.funding.empty() ? "name" : "source");
        case property::committed: return row + "status";
        case property::amount:
        case property::unit:
        case property::source:
        case property::baseline:
        case property::baseline_date: return row + name;
        case property::target:
        case property::target_date: return of.key == first_target_id ? row + name : "";
        case property::reading: return row + "reading/" + of.key.substr(0, 7);
        default: return of.field <= property::risks && of.field != property::narrative ? name : "";
    }
}

// The key of the month's latest reading; "" if it has none.
std::string reading_in_month(const register_row& row, const std::string& month) {
    const property_history& readings = history_of(row, property::reading);
    const entry_number since = register_reader().readings_since(row);
    std::string key;
    for (auto it = readings.lower_bound(month); it != readings.end() && it->first.starts_with(month); ++it)
        if (!is_cleared(it->second.back().value) && it->second.back().source->entry >= since) key = it->first;
    return key;
}

std::string released_value(const register_row& row, const field_address& of) {
    const register_reader now;
    const plan_change* change =
        now.find(row, of.field, of.field == property::reading ? reading_in_month(row, of.key.substr(0, 7)) : of.key);
    if (change == nullptr || is_cleared(change->value) || now.is_on(row, property::removed)) return {};
    if (of.field == property::committed) return std::get<bool>(change->value) ? "committed" : "requested";
    return value_text(change->value).substr(0, rule_of(of.field).type == value_type::date ? 7 : std::string::npos);
}

// The key has passed check_plan_command.
field_address address_of_key(const plan_register& all, std::string_view key) {
    if (key.starts_with(added_project_prefix)) key.remove_prefix(added_project_prefix.size());
    const auto halves = split(key, ':'), steps = split(halves[1], '/');
    field_address address{std::string(halves[0])};
    std::string_view name = steps[steps.size() > 2 ? 2 : 0];
    if (steps.size() % 2 == 0) address.key = steps.back();
    if (steps[0] == "indicator") address.indicator = steps[1];
    if (steps[0] == "funding") {
        address.funding = steps[1];
        if (name != "amount") name = name == "source" ? "name" : "committed";
    }
    address.field = property_named(name).value();
    if (rule_of(address.field).key == key_type::target) address.key = first_target_id;
    if (address.field == property::reading)
        address.key = std::max(address.key, reading_in_month(row_at(all, address), address.key));
    return address;
}

plan_value value_of_released(property field, const std::string& text) {
    if (text.empty()) return {};
    if (field == property::committed) return plan_value(std::in_place_type<bool>, text == "committed");
    return read_value(text, rule_of(field).type).value_or(plan_value());
}

// `plan` may name a project by its position. It then means the project that the room voted on, or else the one there.
std::string target_with_id(const workshop& state, const std::string& target) {
    const auto steps = split(target, '/');
    const item_state* it = steps.size() == 4 && steps[0] == "project" ? state.find(steps[1]) : nullptr;
    if (it == nullptr || !is_by_tables(it->plan)) return target;
    const std::string position(steps[3]);
    const vote_round* round = it->round(static_cast<round_number>(exact_cost(steps[2]).value_or(0)));
    const bool is_position = position.ends_with("-1") || position.ends_with("-2") || position.ends_with("-3");
    return round != nullptr && is_position ? subjects_at(state, *it, *round, position).voted_on : target;
}

nlohmann::json set_with_ids(const workshop& state, const act& command) {
    const auto given = nlohmann::json::parse(command.set, nullptr, false);
    nlohmann::json set = nlohmann::json::object();
    if (!given.is_object()) return set;
    std::map<std::string, std::string> targets;
    for (const auto& [key, value] : given.items()) {
        const auto [target, is_new] = targets.try_emplace(key.substr(0, key.find(':')));
        if (is_new) target->second = target_with_id(state, target->first);
        // What a replaced project left behind can be cleared under its own key.
        const auto old = state.plan_content().find(key);
        const bool clears = value.is_string() && value.get_ref<const std::string&>().empty() &&
            old != state.plan_content().end() && !old->second.value.empty();
        set[clears ? key : target->second + key.substr(target->first.size())] = value;
    }
    return set;
}

}  // namespace

std::string released_target(const std::string& subject) {
    return is_added_project(subject) ? std::string(added_project_prefix) + subject : subject;
}

void update_released_fields(plan_register& all, const field_address& changed, entry_number entry) {
    if (changed.field == property::removed || changed.field == property::readings_cleared)
        for_each_field(all, changed, [&](const field_address& one, const plan_change&) {
            if (!released_path(one).empty()) update_released_fields(all, one, entry);
        });
    const std::string path = released_path(changed);
    if (path.empty()) return;
    plan_field& field = all.released_fields[released_target(changed.subject) + ":" + path];
    if (std::string value = released_value(row_at(all, changed), changed); value != field.value)
        field = {std::move(value), entry};
}

std::optional<refusal> check_released_plan(const workshop& state, const act& command) {
    act with_ids = command;
    with_ids.set = set_with_ids(state, command).dump();
    return check_plan_command(with_ids, state.plan_content());
}

void apply_released_plan(const workshop& state, plan_register& all, const act& command, const change_source& source) {
    const auto shared = std::make_shared<const change_source>(source);
    const nlohmann::json set = set_with_ids(state, command);
    for (const auto& [key, given] : set.items()) {
        const auto& text = given.get_ref<const std::string&>();
        if (all.released_fields[key].value == text) continue;
        const field_address address = address_of_key(all, key);
        if (register_reader().is_on(row_at(all, address), property::removed))
            record_change(
                all, {address.subject, property::removed, "", address.indicator, address.funding}, {}, shared);
        record_change(all, address, value_of_released(address.field, text), shared);
        // Its clients expect a number back as they wrote it, such as "2.50".
        if (!text.empty()) all.released_fields[key] = {text, source.entry};
    }
}

}  // namespace sawt::planning
