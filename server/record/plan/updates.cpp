#include "server/record/plan/updates.hpp"

#include "server/record/plan/dates.hpp"
#include "server/record/state/hidden_text.hpp"

#include <set>

namespace sawt::planning {

namespace {

// By the day that an update describes, and then by its entry.
using update_order = std::pair<std::string, entry_number>;

// Calls `visit` with the order, key and change of each update that has a value for this field.
template <class Visit>
void for_each_update(const register_row& project, property field, const register_reader& at, Visit visit) {
    for (const auto& [key, changes] : history_of(project, field)) {
        const plan_change* change = at.find(changes);
        if (change == nullptr || is_cleared(change->value)) continue;
        const update_order order{
            at.day_of(key, changes), (key.starts_with('#') ? changes.front() : *change).source->entry};
        if (at.covers(order.first)) visit(order, key, *change);
    }
}

const plan_value* latest_update(const register_row& project, property field, const register_reader& at) {
    update_order latest;
    const plan_value* value = nullptr;
    for_each_update(project, field, at, [&](const update_order& order, const std::string&, const plan_change& change) {
        if (order < latest) return;
        latest = order;
        value = &change.value;
    });
    return value;
}

std::optional<std::uint64_t> whole_amount(const plan_value* value) {
    const auto* amount = std::get_if<rational>(value);
    return amount == nullptr ? std::nullopt : std::optional(static_cast<std::uint64_t>(numerator(*amount)));
}

// Noon, for an update that was typed on another day.
utc_seconds time_of_update(const std::string& day, const change_source& source, std::int64_t utc_offset) {
    return day_at(source.at, utc_offset) == day ? source.at : start_of_day(day, utc_offset) + day_seconds / 2;
}

// Its withdrawal and its translations count whenever they were recorded.
local_text read_news(const register_row& project, const std::string& key, const register_reader& at) {
    const std::vector<plan_change>& changes = changes_of(project, property::news, key);
    const plan_change* news = at.find(changes);
    local_text text;
    if (news == nullptr || is_cleared(news->value)) return text;
    register_reader until_rewritten;
    bool is_withdrawn = false;
    for (const plan_change* later = news; later != changes.data() + changes.size(); ++later) {
        is_withdrawn = later->value != news->value && (is_withdrawn || is_cleared(later->value));
        if (later->value != news->value)
            until_rewritten.entry = std::min(until_rewritten.entry, later->source->entry - 1);
    }
    text.by_language.emplace_back("", is_withdrawn ? std::string(hidden_text_mark) : value_text(news->value));
    if (is_withdrawn) return text;
    const property_history& translations = history_of(project, property::news_translation);
    const std::string prefix = key + "/";
    for (auto it = translations.lower_bound(prefix); it != translations.end() && it->first.starts_with(prefix); ++it)
        if (const auto words = until_rewritten.get<std::string>(project, property::news_translation, it->first))
            text.by_language.emplace_back(it->first.substr(prefix.size()), *words);
    return text;
}

}  // namespace

project_status read_status(const register_row& project, const register_reader& at) {
    const plan_value* status = latest_update(project, property::status, at);
    return enum_named(status == nullptr ? "" : value_text(*status), project_status::dropped)
        .value_or(project_status::not_started);
}

std::optional<std::uint64_t> read_spent(const register_row& project, const register_reader& at) {
    return whole_amount(latest_update(project, property::spent, at));
}

std::string last_spending_day(const register_row& project, const register_reader& at) {
    std::string latest;
    for_each_update(
        project, property::spent, at, [&](const update_order& order, const std::string&, const plan_change&) {
            latest = std::max(latest, order.first);
        });
    return latest;
}

std::vector<std::pair<std::string, project_status>> read_statuses(
    const register_row& project, const register_reader& at) {
    std::multimap<update_order, project_status> ordered;
    for_each_update(
        project, property::status, at, [&](const update_order& order, const std::string&, const plan_change& change) {
            ordered.emplace(order,
                enum_named(value_text(change.value), project_status::dropped).value_or(project_status::not_started));
        });
    std::vector<std::pair<std::string, project_status>> all;
    all.reserve(ordered.size());
    for (const auto& [order, status] : ordered) all.emplace_back(order.first, status);
    return all;
}

std::vector<project_update> read_timeline(const register_row& project, const register_reader& at) {
    std::multimap<update_order, project_update> steps;
    std::set<std::string_view> keys;
    for (const property field : {property::status, property::news, property::spent})
        for_each_update(
            project, field, at, [&](const update_order& order, const std::string& key, const plan_change& change) {
                if (!keys.insert(key).second) return;
                steps.emplace(order,
                    project_update{order.second, time_of_update(order.first, *change.source, at.utc_offset), {},
                        read_news(project, key, at), key.starts_with('#') ? "" : key, key});
            });
    std::vector<project_update> timeline;
    for (auto& [order, step] : steps) {
        const project_status before = timeline.empty() ? project_status::not_started : timeline.back().status;
        step.status =
            enum_named(at.text(project, property::status, step.key), project_status::dropped).value_or(before);
        if (timeline.empty() || !step.news.empty() || step.status != before) timeline.push_back(std::move(step));
    }
    return timeline;
}

std::vector<spending_record> read_spending(const register_row& project, const register_reader& at) {
    std::multimap<update_order, spending_record> ordered;
    for_each_update(
        project, property::spent, at, [&](const update_order& order, const std::string&, const plan_change& change) {
            ordered.emplace(order,
                spending_record{
                    time_of_update(order.first, *change.source, at.utc_offset), whole_amount(&change.value)});
        });
    std::vector<spending_record> all;
    all.reserve(ordered.size());
    for (const auto& one : ordered) all.push_back(one.second);
    return all;
}

}  // namespace sawt::planning
