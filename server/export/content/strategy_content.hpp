// The parts of the strategy that have what the organisers added. All take the plan in the voice's language, and leave
// out what is empty. Pure.
#pragma once

#include "server/export/content/strategy.hpp"

#include <string>
#include <vector>

namespace sawt::exporting {

// Texts, in added_text.cpp.

// Translates the organisers' texts paragraph by paragraph, and names the indicators that working groups gave.
void translate_lines(const voice& in, std::string& text);
void translate_added(const voice& in, strategy_plan& plan);

// Paragraphs and lists under a heading, which may be "". Nothing for an empty text.
std::vector<strategy_part> prose_parts(std::string title, int level, const std::string& text);

// The one that the room chose, or else the organisers', with a note that says which. Its text is "" if there is none.
strategy_cell vision_cell(const voice& in, const strategy_plan& plan);

// "March 2028" or "2028".
std::string month_or_year_text(const voice& in, std::string_view date);

// "April 2027 to March 2028", or as much of it as is known.
std::string period_text(const voice& in, std::string_view start, std::string_view end);

// Indicators, in indicator_tables.cpp.

strategy_table indicator_table(const voice& in, const strategy_plan& plan, const std::vector<plan_indicator>& all);

// The goal, an objective or a project, as a row of the logical framework.
struct framework_result {
    std::string level;  // "Output 1.2"
    std::string text;
    const plan_details* details;
    bool is_project = false;
    bool is_dropped = false;
};

// They point into `plan`.
std::vector<framework_result> framework_results(const voice& in, const strategy_plan& plan);

strategy_part framework_part(const voice& in, const strategy_plan& plan);

// Each indicator that has more than a name, from its baseline to its target.
strategy_part targets_part(const voice& in, const strategy_plan& plan);

// The readings of each indicator that has more than the latest one.
strategy_part readings_part(const voice& in, const strategy_plan& plan);

// Money, in funding_tables.cpp.

// What is committed and still needed; "" if no funding is recorded.
std::string funding_gap_text(const voice& in, const strategy_plan& plan);

// A dropped project asks for no money.
bool is_listed(const plan_project& project, const funding_source& source);

bool has_funding(const strategy_plan& plan);
std::string funder_name(const voice& in, const funding_source& of);
std::string still_needed_text(const voice& in, const cost_band& needed, const std::string& money);

// What is still needed and has not been asked for; "" if nothing is known to be.
std::string unrequested_sentence(const voice& in, const strategy_plan& plan);

// Projects have subtotals by objective, unless those would only repeat other rows.
enum class budget_rows : std::uint8_t { projects, objectives };
strategy_part budget_part(const voice& in, const strategy_plan& plan, budget_rows rows = budget_rows::projects);

strategy_part funding_sources_part(const voice& in, const strategy_plan& plan);

// What is committed and still needed, and a point for each source that is asked. Without titles, the points give only
// the projects' numbers, for a page that lists the projects.
strategy_part funding_request_part(const voice& in, const strategy_plan& plan, bool with_titles = true);

// Time, in work_plan.cpp. Without `has_bars`, it is a plain list.
strategy_part work_plan_part(const voice& in, const strategy_plan& plan, bool has_bars);

// For the plan page and the report, which have only plain tables. Empty without added content.
std::vector<strategy_part> added_tables(const voice& in, const strategy_plan& plan);

}  // namespace sawt::exporting
