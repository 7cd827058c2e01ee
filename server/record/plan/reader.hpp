// Reads the register as of a day and a log entry. docs/plan-register.md has the rules for dates. A pure value.
#pragma once

#include "server/record/plan/fields.hpp"

#include <limits>

namespace sawt::planning {

// The default reads the latest values.
struct register_reader {
    entry_number entry = std::numeric_limits<entry_number>::max();
    std::string day{};  // "" for no limit
    std::int64_t utc_offset = 0;
    entry_number approved_entry = 0;  // changes up to it are in the approved version, so they apply on `day`

    bool covers(std::string_view date) const { return day.empty() || date <= day; }
    std::string day_of(const change_source& source) const;
    bool applies(const change_source& source) const;

    // The day that an update or a reading describes.
    std::string day_of(const std::string& key, const std::vector<plan_change>& changes) const;

    // The change that counts; null if there is none.
    const plan_change* find(const std::vector<plan_change>& changes, bool is_dated = false) const;
    const plan_change* find(const register_row& row, property field, std::string_view key = {}) const;

    template <class Value>
    std::optional<Value> get(const register_row& row, property field, std::string_view key = {}) const {
        const plan_change* change = find(row, field, key);
        const Value* value = change == nullptr ? nullptr : std::get_if<Value>(&change->value);
        return value == nullptr ? std::nullopt : std::optional<Value>(*value);
    }
    std::string text(const register_row& row, property field, std::string_view key = {}) const {
        return get<std::string>(row, field, key).value_or("");
    }
    bool is_on(const register_row& row, property field, std::string_view key = {}) const {
        return get<bool>(row, field, key).value_or(false);
    }

    // Whether the row has a value and is not removed.
    bool exists(const register_row& row) const;

    // Whether the subject has any of the content that is private until it is published.
    bool has_details(const register_subject& subject) const;

    // Readings that were recorded before this entry are set aside.
    entry_number readings_since(const register_row& indicator) const;

    // The same reader, but for the day on which the row was first entered if that is later.
    register_reader not_before_creation(const register_row& row) const;
};

}  // namespace sawt::planning
