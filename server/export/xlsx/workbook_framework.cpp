// The sheets with the organisers' indicators, funding and revisions.
#include "server/export/content/strategy_content.hpp"
#include "server/export/content/strategy_parts.hpp"
#include "server/export/words.hpp"
#include "server/export/xlsx/workbook_inside.hpp"
#include "server/export/content/indicator_text.hpp"
#include "server/export/content/plan_changes.hpp"
#include "server/export/html.hpp"

namespace sawt::hall {

namespace {

std::string flat_cell_text(const exporting::strategy_cell& cell) {
    return exporting::without_isolates(exporting::joined_nonempty({cell.text, cell.beneath}, "\n"));
}

// The baseline and all targets in words, with their approved values.
std::string measure_description(const exporting::voice& in, const plan_indicator& of) {
    namespace words = exporting::words;
    const auto labelled = [&](exporting::word label, const exporting::strategy_cell& cell) {
        return cell.text.empty() ? "" : in(words::pair, in(label), flat_cell_text(cell));
    };
    return exporting::joined_nonempty({labelled(words::indicator_baseline, baseline_cell(in, of)),
                                          labelled(words::indicator_target, target_cell(in, of))},
        "\n");
}

}  // namespace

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
            {words::risks, 44}, {words::kind, 20}, {words::description, 44}, {words::report_status, 32}});
    lxw_row_t row = 0;
    for (const exporting::framework_result& result : framework_results(in, plan)) {
        std::vector<plan_indicator> indicators = result.details->indicators;
        if (indicators.empty()) indicators.emplace_back();
        for (const plan_indicator& one : indicators) {
            text(on, ++row, 0, result.level);
            text(on, row, 1, result.text, wrapped);
            text(on, row, 2, one.name, wrapped);
            text(on, row, 3, one.unit);
            measurement(on, row, 4, one.baseline);
            text(on, row, 5, one.baseline_date);
            measurement(on, row, 6, one.target);
            text(on, row, 7, one.target_date);
            if (one.latest) {
                measurement(on, row, 8, one.latest->value);
                text(on, row, 9, one.latest->date.substr(0, 7));
            }
            if (const auto& progress = one.assessment.progress) share(on, row, 10, *progress);
            text(on, row, 11, one.source, wrapped);
            text(on, row, 12, result.details->risks, wrapped);
            if (one.name.empty()) continue;
            text(on, row, 13, indicator_kind_name(in, one.kind));
            text(on, row, 14, measure_description(in, one), wrapped);
            text(on, row, 15, flat_cell_text(assessment_cell(in, plan, one)), wrapped);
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
            if (!exporting::is_listed(*project, one)) continue;
            text(on, ++row, 0, project->number);
            text(on, row, 1, project->what, wrapped);
            text(on, row, 2, one.name, wrapped);
            const exporting::word status = one.is_committed ? words::funding_committed : words::funding_requested;
            text(on, row, 3, in(project->is_active() ? status : words::report_dropped));
            value(on, row, 4, one.amount);
            text(on, row, 5, plan.money);
        }
}

void workbook::inside::write_readings(const strategy_plan& plan) {
    namespace words = exporting::words;
    lxw_worksheet* on = nullptr;
    lxw_row_t row = 0;
    for (const exporting::framework_result& result : framework_results(in, plan))
        for (const plan_indicator& one : result.details->indicators)
            for (const indicator_record& record : one.records) {
                if (on == nullptr)
                    on = list_sheet(words::readings_title,
                        {{words::framework_level, 14}, {words::indicator, 36}, {words::indicator_unit, 14},
                            {words::report_date, 12}, {words::reading_value, 14}, {words::reading_women, 16},
                            {words::report_status, 16}, {words::plan_note, 50}});
                text(on, ++row, 0, result.level);
                text(on, row, 1, one.name, wrapped);
                text(on, row, 2, one.unit);
                text(on, row, 3, record.date);
                measurement(on, row, 4, record.value);
                measurement(on, row, 5, record.women);
                if (record.is_reached)
                    text(on, row, 6, in(*record.is_reached ? words::reading_reached : words::reading_not_yet));
                text(on, row, 7, exporting::without_isolates(reading_remarks(in, record)), wrapped);
            }
}

void workbook::inside::write_revisions(const strategy_plan& plan) {
    const exporting::strategy_table changes = revisions_part(in, plan).table;
    if (changes.rows.empty()) return;
    lxw_worksheet* on = list_sheet(exporting::words::changes_title, {});
    worksheet_set_column(on, 0, static_cast<lxw_col_t>(changes.heads.size() - 1), 30, nullptr);
    heads(on, 0, changes.heads);
    lxw_row_t row = 0;
    for (const auto& cells : changes.rows) {
        ++row;
        lxw_col_t column = 0;
        for (const exporting::strategy_cell& cell : cells) text(on, row, column++, flat_cell_text(cell), wrapped);
    }
}

}  // namespace sawt::hall
