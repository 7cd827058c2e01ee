#include "server/downloads/plan_choice.hpp"

#include <sawt/text.hpp>

namespace sawt::hall {

namespace {

bool is_report_day(const std::string& day) {
    const std::string time = day + "T00:00:00Z";
    return from_iso(time) > 0 && to_iso(from_iso(time)) == time;
}

}  // namespace

bool has_plan_versions(std::string_view format) {
    return format == "strategy" || format == "preview" || format == "report" || format == "slides" ||
        format == "strategy-slides";
}

std::optional<std::string> plan_choice_problem(
    const plan_choice& choice, std::string_view format, const std::string& prefix) {
    const bool has_dates = !choice.day.empty() || !choice.from.empty();
    if (choice.version != 0 && !has_plan_versions(format))
        return prefix + "version is only for the strategy, preview, report and slides";
    if (choice.version != 0 && choice.as_adopted) return "give either " + prefix + "version or " + prefix + "as";
    if ((choice.report != 0 || has_dates) && format != "progress")
        return prefix + "report, " + prefix + "date and " + prefix + "from are only for the progress report";
    if (choice.report != 0 && has_dates)
        return "an issued report has its own period; leave out " + prefix + "date and " + prefix + "from";
    if (has_dates && !is_report_day(choice.day)) return prefix + "date must be like 2028-03-15";
    if (!choice.from.empty() && (!is_report_day(choice.from) || choice.from > choice.day))
        return prefix + "from must be like 2028-01-01, and not after " + prefix + "date";
    return std::nullopt;
}

std::string unknown_plan_text(const plan_choice& choice) {
    return choice.report != 0 ? "the plan has no issued report " + std::to_string(choice.report)
                              : "the plan has no approved version " + std::to_string(choice.version);
}

}  // namespace sawt::hall
