// Finds and records the changes to one field of the register. Pure functions.
#pragma once

#include "server/record/plan/properties.hpp"

#include <functional>

namespace sawt::planning {

// At most one of `indicator` and `funding` is set.
struct field_address {
    std::string subject;
    property field{};
    std::string key{}, indicator{}, funding{};
};

using shared_source = std::shared_ptr<const change_source>;

inline bool is_cleared(const plan_value& value) { return std::holds_alternative<std::monostate>(value); }

// These give an empty one where nothing was recorded.
const register_subject& subject_in(const plan_register& all, std::string_view id);
const register_row& row_at(const plan_register& all, const field_address& address);
const property_history& history_of(const register_row& row, property field);
const std::vector<plan_change>& changes_of(const register_row& row, property field, std::string_view key = {});

// Also updates `released_fields`.
void record_change(plan_register& all, const field_address& address, plan_value value, const shared_source& source);

// These visit the latest change to each field. `row` names the row.
using field_visitor = std::function<void(const field_address&, const plan_change&)>;
void for_each_field(const plan_register& all, field_address row, const field_visitor& visit);
void for_each_field(const plan_register& all, const field_visitor& visit);

}  // namespace sawt::planning
