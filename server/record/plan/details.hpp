// Reads what the organisers added to the strategy, an objective or a project: texts, indicators and funding. Pure.
#pragma once

#include "server/record/plan/reader.hpp"

#include <span>

namespace sawt::planning {

struct detail_options {
    bool has_readings = true;
    bool has_first_indicator = false;  // the working group named one, so it exists without any field
    bool needs_only_latest = false;    // of each indicator's numbers and notes, which is enough for its verdict
    std::span<const approved_version> versions{};  // an approval can make funding count from an earlier day
};

plan_details read_details(const register_subject& subject, const register_reader& at, const detail_options& options);
strategy_details read_strategy(const plan_register& all, const register_reader& at, const detail_options& options);

// Sets `records`, and the members that follow from them.
void set_records(plan_indicator& indicator, std::vector<indicator_record> records);

bool is_published(const plan_register& all);

}  // namespace sawt::planning
