// When each project takes place, as a Gantt table.
#include "server/export/content/strategy_content.hpp"

#include "server/export/content/strategy_parts.hpp"
#include "server/export/html.hpp"
#include "server/export/words.hpp"
#include "server/export/content/plan_changes.hpp"

#include <algorithm>

namespace sawt::exporting {

namespace {

// Since the year 0. A day counts as its month, and a year as its January.
int month_number(const std::string& date) {
    return 12 * std::stoi(date.substr(0, 4)) + (date.size() < 7 ? 0 : std::stoi(date.substr(5, 2)) - 1);
}

// Whole years, by quarters if they are few.
struct time_axis {
    int first_month = 0, months_per_column = 3, columns = 0;

    int column_of(const std::string& date) const { return (month_number(date) - first_month) / months_per_column; }
};

time_axis axis_for(const std::vector<std::string>& dates) {
    constexpr int quartered_years_max = 5, year_columns_max = 8;
    const auto [earliest, latest] = std::ranges::minmax(dates);
    const int first_year = month_number(earliest) / 12, years = month_number(latest) / 12 - first_year + 1;
    if (years <= quartered_years_max) return {12 * first_year, 3, 4 * years};
    const int step = (years + year_columns_max - 1) / year_columns_max;
    return {12 * first_year, 12 * step, (years + step - 1) / step};
}

void add_bars(
    const voice& in, const time_axis& axis, const std::vector<const plan_project*>& projects, strategy_table& to) {
    const int width = std::clamp(44 / axis.columns, 2, 6);
    to.layout = table_layout::gantt;
    to.widths[1] -= width * axis.columns;
    for (int column = 0; column < axis.columns; ++column) {
        const int month = axis.first_month + column * axis.months_per_column;
        to.heads.push_back(month % 12 == 0 ? in.digits(std::to_string(month / 12)) : "");
        to.widths.push_back(width);
    }
    for (std::size_t at = 0; at < projects.size(); ++at) {
        const std::string &start = projects[at]->details.start, &end = projects[at]->by;
        const bool has_bar = !start.empty() && !end.empty() && month_number(start) <= month_number(end);
        for (int column = 0; column < axis.columns; ++column) {
            strategy_cell& cell = to.rows[at].emplace_back();
            if (!projects[at]->is_active()) continue;
            if (has_bar)
                cell.tint = axis.column_of(start) <= column && column <= axis.column_of(end) ? 1 : 0;
            else if (!end.empty() && column == axis.column_of(end))
                cell.text = "◆";
        }
    }
}

}  // namespace

strategy_part work_plan_part(const voice& in, const strategy_plan& plan, bool has_bars) {
    strategy_part part =
        table_part(in, words::work_plan, {words::number_sign, words::plan_project, words::plan_lead, words::period},
            has_bars ? std::vector{5, 66, 14, 15} : std::vector{6, 41, 26, 27});
    const std::vector<const plan_project*> projects = planned_projects(plan);
    std::vector<std::string> dates;
    for (const plan_project* one : projects) dates.insert(dates.end(), {one->details.start, one->by});
    std::erase(dates, "");
    if (dates.empty()) return part;
    for (const plan_project* one : projects) {
        strategy_cell title = plain_cell(one->what);
        if (one->status() == project_status::dropped) title.beneath = in(words::report_dropped);
        part.table.rows.push_back({number_cell(in, *one), title, plain_cell(one->lead),
            with_note(plain_cell(period_text(in, one->details.start, one->by)), deadline_note(in, *one))});
    }
    if (!has_bars) return part;
    dates.insert(dates.end(), {plan.added.start, plan.added.end});
    std::erase(dates, "");
    add_bars(in, axis_for(dates), projects, part.table);
    for (const auto& row : part.table.rows)
        if (part.paragraphs.empty() && std::ranges::count(row, "◆", &strategy_cell::text) > 0)
            part.paragraphs.emplace_back(in(words::work_plan_deadline));
    return part;
}

}  // namespace sawt::exporting
