#include "server/record/plan/reader.hpp"

#include "server/record/plan/dates.hpp"

#include <algorithm>

namespace sawt::planning {

namespace {

bool has_any_value(const register_reader& at, property field, const property_history& history) {
    return std::any_of(history.begin(), history.end(), [&](const auto& one) {
        const plan_change* change = at.find(one.second, rule_of(field).is_dated);
        return change != nullptr && !is_cleared(change->value);
    });
}

}  // namespace

std::string register_reader::day_of(const change_source& source) const {
    return source.from.empty() ? day_at(source.at, utc_offset) : source.from;
}

std::string register_reader::day_of(const std::string& key, const std::vector<plan_change>& changes) const {
    return key.starts_with('#') ? day_of(*changes.front().source) : key;
}

bool register_reader::applies(const change_source& source) const {
    return source.entry <= entry && (day.empty() || source.entry <= approved_entry || day_of(source) <= day);
}

const plan_change* register_reader::find(const std::vector<plan_change>& changes, bool is_dated) const {
    const auto end = std::partition_point(
        changes.begin(), changes.end(), [&](const plan_change& one) { return one.source->entry <= entry; });
    const auto found = std::find_if(std::make_reverse_iterator(end), changes.rend(),
        [&](const plan_change& one) { return !is_dated || applies(*one.source); });
    return found == changes.rend() ? nullptr : &*found;
}

const plan_change* register_reader::find(const register_row& row, property field, std::string_view key) const {
    return find(changes_of(row, field, key), rule_of(field).is_dated);
}

bool register_reader::exists(const register_row& row) const {
    return !is_on(row, property::removed) && std::any_of(row.begin(), row.end(), [&](const auto& one) {
        return one.first != property::removed && has_any_value(*this, one.first, one.second);
    });
}

bool register_reader::has_details(const register_subject& subject) const {
    const auto is_detail = [&](const auto& one) {
        return one.first <= property::risks && one.first != property::narrative &&
            has_any_value(*this, one.first, one.second);
    };
    const auto is_row = [&](const auto& one) { return exists(one.second); };
    return std::any_of(subject.own.begin(), subject.own.end(), is_detail) ||
        std::any_of(subject.indicators.begin(), subject.indicators.end(), is_row) ||
        std::any_of(subject.funding.begin(), subject.funding.end(), is_row);
}

entry_number register_reader::readings_since(const register_row& indicator) const {
    std::vector<entry_number> clearings;
    for (const plan_change& one : changes_of(indicator, property::readings_cleared)) {
        const bool is_undo = value_text(one.value) != "on";
        if (!applies(*one.source)) continue;
        if (!is_undo) clearings.push_back(one.source->entry);
        if (is_undo && !clearings.empty()) clearings.pop_back();
    }
    return clearings.empty() ? 0 : clearings.back();
}

register_reader register_reader::not_before_creation(const register_row& row) const {
    if (day.empty()) return *this;
    std::string created;
    for (const auto& [field, history] : row)
        for (const auto& [key, changes] : history) {
            if (is_update(field) || rule_of(field).key == key_type::reading) break;
            const change_source& first = *changes.front().source;
            if (applies(first)) return *this;
            if (first.entry <= entry && (created.empty() || day_of(first) < created)) created = day_of(first);
        }
    return {entry, std::max(day, created), utc_offset, approved_entry};
}

}  // namespace sawt::planning
