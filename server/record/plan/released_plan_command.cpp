// The command `plan`: which fields exist, and what each may hold.
#include <sawt/plan_content.hpp>

#include "server/record/plan/dates.hpp"
#include "server/record/plan/released_commands.hpp"
#include "server/record/state/command_refusal.hpp"

#include <nlohmann/json.hpp>

#include <algorithm>
#include <array>
#include <set>

namespace sawt {

namespace {
namespace plan_command {

using planning::is_month;
using planning::split;
using planning::value_type;

struct field_rule {
    std::string_view targets;  // between spaces
    std::string_view field;    // with * for an id or a month
    value_type type;
};

constexpr std::string_view any = " strategy objective project ", strategy = " strategy ", project = " project ";

constexpr std::array<field_rule, 29> rules{{
    {strategy, "vision", value_type::sentence},
    {strategy, "start", value_type::period},
    {strategy, "end", value_type::period},
    {strategy, "background", value_type::text},
    {strategy, "governance", value_type::text},
    {strategy, "language", value_type::line},
    {strategy, "published", value_type::flag},
    {strategy, "slide/*", value_type::flag},
    {strategy, "chapter/analysis", value_type::flag},
    {strategy, "chapter/framework", value_type::flag},
    {strategy, "chapter/open_issues", value_type::flag},
    {strategy, "chapter/signatures", value_type::flag},
    {strategy, "chapter/participants", value_type::flag},
    {strategy, "chapter/unselected", value_type::flag},
    {strategy, "chapter/originals", value_type::flag},
    {any, "description", value_type::text},
    {any, "risks", value_type::text},
    {any, "indicator/*/name", value_type::line},
    {any, "indicator/*/unit", value_type::line},
    {any, "indicator/*/source", value_type::line},
    {any, "indicator/*/baseline", value_type::number},
    {any, "indicator/*/baseline_date", value_type::period},
    {any, "indicator/*/target", value_type::number},
    {any, "indicator/*/target_date", value_type::period},
    {any, "indicator/*/reading/*", value_type::number},
    {project, "start", value_type::month},
    {project, "funding/*/source", value_type::line},
    {project, "funding/*/amount", value_type::amount},
    {project, "funding/*/status", value_type::status},
}};

// Null if there is no such field.
const field_rule* rule_for(std::string_view key) {
    const auto halves = split(key, ':');
    if (halves.size() != 2) return nullptr;
    const auto target = split(halves[0], '/');
    auto steps = split(halves[1], '/');
    const std::size_t length = target[0] == "strategy" ? 1 : target[0] == "objective" ? 3 : 4;
    if (target.size() != length || !std::all_of(target.begin(), target.end(), is_id)) return nullptr;
    if (steps.size() > 1 && steps[0] != "chapter") {
        if (!is_id(steps[1])) return nullptr;
        steps[1] = "*";
    }
    if (steps.size() == 4) {
        if (!is_month(steps[3])) return nullptr;
        steps[3] = "*";
    }
    const std::string kind = " " + std::string(target[0]) + " ";
    for (const field_rule& rule : rules)
        if (rule.targets.find(kind) != std::string_view::npos && split(rule.field, '/') == steps) return &rule;
    return nullptr;
}

// Here a number has at most two decimals, and a status is that of a source of funding.
bool has_released_form(std::string_view value, value_type type) {
    if (type == value_type::status) return value == "committed" || value == "requested";
    if (type == value_type::number)
        return has_released_form(value.substr(value.starts_with('-') ? 1 : 0), value_type::amount);
    return planning::read_value(value, type).has_value();
}

// Whether the command would give the target of this key more indicators or sources than it may have.
bool has_too_many_rows(const std::string& key, const nlohmann::json& set, const plan_fields& fields) {
    const std::size_t slash = key.find('/', key.find(':'));
    const std::string list = key.substr(0, slash + 1);
    if (!list.ends_with(":indicator/") && !list.ends_with(":funding/")) return false;
    std::set<std::string> ids;
    const auto add = [&](const std::string& one) { ids.insert(one.substr(0, one.find('/', list.size()))); };
    for (auto it = fields.lower_bound(list); it != fields.end() && it->first.starts_with(list); ++it)
        if (!it->second.value.empty() && !set.contains(it->first)) add(it->first);
    for (const auto& [one, value] : set.items())
        if (one.starts_with(list) && value.is_string() && !value.get_ref<const std::string&>().empty()) add(one);
    return ids.size() > plan_rows_max;
}

}  // namespace plan_command
}  // namespace

std::optional<refusal> check_plan_command(const act& command, const plan_fields& fields) {
    const auto set = nlohmann::json::parse(command.set, nullptr, false);
    if (!set.is_object() || set.empty()) return malformed_command("plan needs set, with at least one field");
    std::size_t count = fields.size();
    for (const auto& [key, given] : set.items()) {
        const plan_command::field_rule* rule = plan_command::rule_for(key);
        if (rule == nullptr || !given.is_string())
            return malformed_command("set must have only fields of the plan, each with a string");
        const auto& value = given.get_ref<const std::string&>();
        if (!value.empty() && !plan_command::has_released_form(value, rule->type))
            return malformed_command("set must give each field a value of its type");
        if (planning::is_too_long(value, rule->type))
            return refuse_command("plan-text-too-long", "a text is longer than its field allows");
        const auto old = fields.find(key);
        if (old != fields.end() && old->second.entry > command.base && old->second.value != value)
            return refusal{reason::overtaken, "", {}};
        if ((old == fields.end() && ++count > plan_fields_max) ||
            (!value.empty() && plan_command::has_too_many_rows(key, set, fields)))
            return refuse_command("plan-full", "the plan has no room for more indicators, sources or fields");
    }
    return std::nullopt;
}

}  // namespace sawt
