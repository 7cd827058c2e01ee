// The sheets with the organisers' indicators and funding.
#include "server/export/content/strategy_content.hpp"
#include "server/export/content/strategy_parts.hpp"
#include "server/export/words.hpp"
#include "server/export/xlsx/workbook_inside.hpp"

namespace sawt::hall {

lxw_worksheet* workbook::inside::list_sheet(
    exporting::word name, std::initializer_list<std::pair<exporting::word, int>> columns) {
    lxw_worksheet* on = sheet(std::string(in(name)));
    lxw_col_t column = 0;
    for (const auto& [heading, width] : columns) {
        worksheet_set_column(on, column, column, width, nullptr);
        text(on, 0, column++, in(heading), head);
    }
    worksheet_freeze_panes(on, 1, 0);
    return on;
}

void workbook::inside::write_framework(const strategy_plan& plan) {
    namespace words = exporting::words;
    if (!plan.added.has_content) return;
    lxw_worksheet* on = list_sheet(words::document_framework,
        {{words::framework_level, 14}, {words::framework_result, 40}, {words::indicator, 36},
            {words::indicator_unit, 14}, {words::indicator_baseline, 12}, {words::report_date, 10},
            {words::indicator_target, 12}, {words::plan_by, 10}, {words::indicator_latest, 12},
            {words::report_updated, 12}, {words::indicator_progress, 12}, {words::indicator_source, 28},
            {words::risks, 44}});
    lxw_row_t row = 0;
    for (const exporting::framework_result& result : framework_results(in, plan)) {
        std::vector<plan_indicator> indicators = result.details->indicators;
        if (indicators.empty()) indicators.emplace_back();
        for (const plan_indicator& one : indicators) {
            text(on, ++row, 0, result.level);
            text(on, row, 1, result.text, wrapped);
            text(on, row, 2, one.name, wrapped);
            text(on, row, 3, one.unit);
            if (one.baseline) value(on, row, 4, *one.baseline);
            text(on, row, 5, one.baseline_date);
            if (one.target) value(on, row, 6, *one.target);
            text(on, row, 7, one.target_date);
            if (!one.readings.empty()) {
                value(on, row, 8, one.readings.back().value);
                text(on, row, 9, one.readings.back().month);
            }
            if (const auto progress = one.progress()) share(on, row, 10, *progress);
            text(on, row, 11, one.source, wrapped);
            text(on, row, 12, result.details->risks, wrapped);
        }
    }
}

void workbook::inside::write_funding(const strategy_plan& plan) {
    namespace words = exporting::words;
    if (!exporting::has_funding(plan)) return;
    lxw_worksheet* on = list_sheet(words::funding_sources,
        {{words::number_sign, 7}, {words::plan_project, 44}, {words::funding_source, 32}, {words::report_status, 14},
            {words::funding_amount, 14}, {words::funding_currency, 10}});
    lxw_row_t row = 0;
    for (const plan_project* project : exporting::planned_projects(plan))
        for (const funding_source& one : project->details.funding) {
            text(on, ++row, 0, project->number);
            text(on, row, 1, project->what, wrapped);
            text(on, row, 2, one.name, wrapped);
            text(on, row, 3, in(one.is_committed ? words::funding_committed : words::funding_requested));
            value(on, row, 4, one.amount);
            text(on, row, 5, plan.money);
        }
}

}  // namespace sawt::hall
