// An indicator's figures and verdicts in words. All take it in the voice's language. Pure.
#pragma once

#include "server/export/content/strategy.hpp"

#include <string>

namespace sawt::exporting {

// With up to four decimals. Of the units, only a percent sign is written.
std::string figure_text(const voice& in, std::string_view unit, const rational& value);

// Any other unit, in brackets, so that it need not agree with each number.
std::string unit_suffix(const std::string& unit);

// The same, or "" if the name already has the unit.
std::string unit_after_name(const plan_indicator& of);

std::string bounded_text(const voice& in, target_bound bound, const std::string& figure);
std::string_view indicator_kind_name(const voice& in, indicator_kind kind);

// Its name and unit, above its kind unless that is a level.
strategy_cell indicator_cell(const voice& in, const plan_indicator& of);

// These two have the approved value beneath a revised one.
strategy_cell baseline_cell(const voice& in, const plan_indicator& of);
strategy_cell target_cell(const voice& in, const plan_indicator& of);

// "90 (of whom women: 31)" or "Reached"; "" for a note alone.
std::string reading_text(const voice& in, const plan_indicator& of, const indicator_record& record);

// Its note, and why it is doubtful or does not count.
std::string reading_remarks(const voice& in, const indicator_record& record);

strategy_cell latest_cell(const voice& in, const plan_indicator& of);

// The verdict and the distance covered. If it was revised, those against the approved target come first.
strategy_cell assessment_cell(const voice& in, const strategy_plan& plan, const plan_indicator& of);

// The target and latest reading, if a due target was missed or not measured, or the reading got worse; else "".
std::string shortfall_text(const voice& in, const plan_indicator& of);

// "at least 80 by 2028 · at least 120 by 2029"
std::string targets_list(
    const voice& in, std::string_view unit, target_bound bound, const std::vector<indicator_target>& targets);

// The last target in one line, such as "from 2 to 30 by 2029", with the approved one if that differs.
std::string target_text(const voice& in, const plan_indicator& of);

}  // namespace sawt::exporting
