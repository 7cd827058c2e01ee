#include "server/export/content/indicator_text.hpp"

#include "server/export/content/plan_changes.hpp"
#include "server/export/content/strategy_content.hpp"
#include "server/export/content/strategy_parts.hpp"
#include "server/export/html.hpp"
#include "server/export/words.hpp"
#include "server/record/plan/dates.hpp"

#include <array>

namespace sawt::exporting {

namespace {

bool is_percentage(std::string_view unit) { return unit == "%" || unit == "\u066a"; }

std::string with_wording(const std::string& figure, const std::string& wording) {
    if (wording.empty()) return figure;
    return figure.empty() ? isolated(wording) : figure + " " + isolated("(" + wording + ")");
}

std::string target_figure(const voice& in, std::string_view unit, target_bound bound, const indicator_target& of) {
    return with_wording(of.value ? bounded_text(in, bound, figure_text(in, unit, *of.value)) : "", of.words);
}

std::string with_due_date(const voice& in, const std::string& figure, const std::string& date) {
    if (date.empty()) return figure;
    const std::string when = month_or_year_text(in, date);
    return figure.empty() ? in(words::period_until, when) : in(words::target_by, figure, when);
}

std::string baseline_figure(
    const voice& in, const plan_indicator& of, std::string_view unit, const std::optional<rational>& baseline) {
    if (!baseline) return of.is_baseline_withheld ? std::string(in(words::indicator_withheld)) : "";
    const std::string figure = figure_text(in, unit, *baseline);
    return of.is_baseline_withheld ? in(words::indicator_confidential, figure) : figure;
}

// "" if they are the same as now.
std::string approved_targets_note(const voice& in, const plan_indicator& of, bool only_last) {
    if (!of.approved) return {};
    const auto list = [&](const auto& side) {
        const auto first = only_last && !side.targets.empty() ? side.targets.end() - 1 : side.targets.begin();
        return targets_list(in, side.unit, side.bound, std::vector<indicator_target>(first, side.targets.end())) +
            (of.unit == of.approved->unit ? "" : unit_suffix(side.unit));
    };
    return approved_note(in, list(*of.approved), list(of));
}

bool is_worse_than_baseline(const indicator_assessment& of) {
    return of.verdict != indicator_verdict::met && of.progress && *of.progress < 0;
}

bool is_met_late(const indicator_assessment& of) {
    return of.completion && of.completion->timing == deadline_timing::late;
}

// It was met well before its deadline, and has not been measured since.
bool is_met_too_early(const indicator_assessment& of) {
    return of.completion && of.completion->timing == deadline_timing::unconfirmed &&
        of.completion->by <= planning::last_day_of(of.target->date);
}

bool is_shortfall(const indicator_assessment& of) {
    if (is_worse_than_baseline(of) || is_met_too_early(of)) return true;
    return of.is_due ? of.verdict != indicator_verdict::met : of.verdict == indicator_verdict::not_met;
}

std::string met_text(const voice& in, const indicator_assessment& of) {
    const auto& when = of.completion;
    if (!when || when->timing == deadline_timing::on_time) return std::string(in(words::target_met));
    if (when->timing == deadline_timing::late) return std::string(in(words::target_met_late));
    return joined_nonempty({in(words::target_reached_by, month_or_year_text(in, when->by)),
                               is_met_too_early(of) ? std::string(in(words::target_outdated)) : ""},
        " · ");
}

std::string indicator_verdict_name(const voice& in, const indicator_assessment& of) {
    switch (of.verdict) {
        case indicator_verdict::not_due: return std::string(in(words::target_not_due));
        case indicator_verdict::met: return met_text(in, of);
        case indicator_verdict::not_met: return std::string(in(words::target_not_met));
        case indicator_verdict::overdue: return std::string(in(words::report_overdue));
        case indicator_verdict::not_measured: return std::string(in(words::target_not_measured));
        case indicator_verdict::outdated: return std::string(in(words::target_outdated));
        case indicator_verdict::none: break;
    }
    return of.is_due ? std::string(in(words::target_not_assessed)) : "";
}

// A negative share would read as a reduction that was achieved.
std::string distance_text(const voice& in, const std::optional<rational>& share) {
    if (!share) return {};
    return *share < 0 ? std::string(in(words::indicator_setback)) : in.percent(to_percent(*share));
}

std::string verdict_note(const voice& in, const indicator_assessment& of, target_bound bound) {
    if (is_met_late(of)) return in(words::target_reached_by, month_or_year_text(in, of.completion->by));
    const bool lacks_direction = bound == target_bound::unknown && of.verdict != indicator_verdict::met;
    return lacks_direction ? std::string(in(words::target_no_direction)) : "";
}

// Among several targets, the verdict names the one that it is about.
std::string assessment_text(const voice& in, const indicator_assessment& of, std::size_t targets) {
    if (of.verdict == indicator_verdict::not_due && of.progress) return distance_text(in, of.progress);
    std::string verdict = indicator_verdict_name(in, of);
    if (!verdict.empty() && targets > 1 && of.target && !of.target->date.empty())
        verdict += " (" + month_or_year_text(in, of.target->date) + ")";
    return joined_nonempty({verdict, distance_text(in, of.progress)}, " · ");
}

}  // namespace

std::string figure_text(const voice& in, std::string_view unit, const rational& value) {
    const decimal shown = to_decimal(value, 4);
    const std::string text = is_percentage(unit) ? in.percent(shown) : sawt::written(shown, in.style());
    return shown.negative ? isolated(text) : text;  // so that Word keeps the sign on the left among Arabic words
}

std::string unit_suffix(const std::string& unit) {
    return unit.empty() || is_percentage(unit) ? "" : " " + isolated("(" + unit + ")");
}

std::string unit_after_name(const plan_indicator& of) {
    const std::string name = " " + of.name + " ";
    const bool is_in_name =
        name.find(" " + of.unit + " ") != std::string::npos || name.find("(" + of.unit + ")") != std::string::npos;
    return is_in_name ? "" : unit_suffix(of.unit);
}

std::string bounded_text(const voice& in, target_bound bound, const std::string& figure) {
    if (bound == target_bound::unknown) return figure;
    constexpr std::array phrases{
        words::funding_at_least, words::target_at_most, words::plan_cost_above, words::target_less_than};
    return in(phrases.at(static_cast<std::size_t>(bound)), figure);
}

std::string_view indicator_kind_name(const voice& in, indicator_kind kind) {
    constexpr std::array names{words::indicator_is_level, words::indicator_is_total, words::indicator_is_milestone};
    return in(names.at(static_cast<std::size_t>(kind)));
}

strategy_cell indicator_cell(const voice& in, const plan_indicator& of) {
    const std::string unit = unit_after_name(of);
    return with_note({unit.empty() ? of.name : isolated(of.name) + unit,
                         of.kind == indicator_kind::level ? "" : std::string(indicator_kind_name(in, of.kind))},
        of.approved_name.empty() ? "" : approved_note(in, isolated(of.approved_name), isolated(of.name)));
}

strategy_cell baseline_cell(const voice& in, const plan_indicator& of) {
    const auto text = [&](const auto& side) {
        return with_wording(baseline_figure(in, of, side.unit, side.baseline), side.baseline_words);
    };
    const bool is_known = of.baseline || !of.baseline_words.empty();
    return with_note({text(of), is_known ? month_or_year_text(in, of.baseline_date) : ""},
        of.approved ? approved_note(in, text(*of.approved), text(of)) : "");
}

strategy_cell target_cell(const voice& in, const plan_indicator& of) {
    strategy_cell cell;
    std::vector<std::string> lines;
    for (const indicator_target& one : of.targets) {
        const std::string figure = target_figure(in, of.unit, of.bound, one), date = month_or_year_text(in, one.date);
        cell = figure.empty() ? plain_cell(date) : strategy_cell{figure, date};
        lines.push_back(cell.beneath.empty() ? cell.text : in(words::pair, date, figure));
    }
    if (lines.size() > 1) cell = plain_cell(joined(lines, "\n"));
    return with_note(std::move(cell), approved_targets_note(in, of, false));
}

std::string reading_text(const voice& in, const plan_indicator& of, const indicator_record& record) {
    std::vector<std::string> texts;
    if (record.value) texts.push_back(figure_text(in, of.unit, *record.value));
    if (record.women)
        texts.push_back("(" + in(words::pair, in(words::reading_women), figure_text(in, of.unit, *record.women)) + ")");
    if (record.is_reached) texts.emplace_back(in(*record.is_reached ? words::reading_reached : words::reading_not_yet));
    return joined(texts, " ");
}

std::string reading_remarks(const voice& in, const indicator_record& record) {
    return joined_nonempty({record.note.empty() ? "" : isolated(record.note),
                               record.is_before_baseline ? std::string(in(words::reading_early)) : "",
                               record.has_fallen ? std::string(in(words::reading_fallen)) : ""},
        " · ");
}

strategy_cell latest_cell(const voice& in, const plan_indicator& of) {
    if (!of.latest) return {};
    return {reading_text(in, of, *of.latest), month_or_year_text(in, of.latest->date)};
}

strategy_cell assessment_cell(const voice& in, const strategy_plan& plan, const plan_indicator& of) {
    const bool falls_short = is_shortfall(of.assessment) || (of.approved && is_shortfall(of.approved->assessment));
    if (plan.is_version || plan.today.empty() || (!of.latest && !falls_short && !plan.period)) return {};
    const std::string now = assessment_text(in, of.assessment, of.targets.size());
    const indicator_assessment& promised = of.approved ? of.approved->assessment : of.assessment;
    strategy_cell plain{now, verdict_note(in, promised, of.approved ? of.approved->bound : of.bound),
        falls_short || is_met_late(promised)};
    if (!of.approved) return plain;
    const std::string approved = assessment_text(in, of.approved->assessment, of.approved->targets.size());
    if (approved == now) return plain;
    return {in(words::pair, in(words::target_approved), or_dash(approved)),
        in(words::pair, in(words::target_revised), or_dash(now)), is_shortfall(promised) || is_met_late(promised)};
}

std::string shortfall_text(const voice& in, const plan_indicator& of) {
    if (!is_shortfall(of.assessment) && !(of.approved && is_shortfall(of.approved->assessment))) return {};
    const auto against = [&](const auto& side) -> std::string {
        if (!side.assessment.target) return "–";
        const std::string verdict = indicator_verdict_name(in, side.assessment);
        return targets_list(in, side.unit, side.bound, {*side.assessment.target}) +
            (verdict.empty() ? "" : " (" + verdict + ")");
    };
    std::vector<std::string> texts;
    const bool is_revised = of.approved && against(*of.approved) != against(of);
    if (is_revised) texts.push_back(in(words::pair, in(words::target_approved), against(*of.approved)));
    texts.push_back(in(words::pair, in(is_revised ? words::target_revised : words::indicator_target), against(of)));
    if (const strategy_cell latest = latest_cell(in, of); of.latest)
        texts.push_back(in(words::pair, in(words::indicator_latest), latest.text + " (" + latest.beneath + ")"));
    if (is_worse_than_baseline(of.assessment) || (of.approved && is_worse_than_baseline(of.approved->assessment)))
        texts.emplace_back(in(words::indicator_setback));
    return joined(texts, " · ");
}

std::string targets_list(
    const voice& in, std::string_view unit, target_bound bound, const std::vector<indicator_target>& targets) {
    std::vector<std::string> texts;
    texts.reserve(targets.size());
    for (const indicator_target& one : targets)
        texts.push_back(with_due_date(in, target_figure(in, unit, bound, one), one.date));
    return joined(texts, " · ");
}

std::string target_text(const voice& in, const plan_indicator& of) {
    const indicator_target last = of.targets.empty() ? indicator_target{} : of.targets.back();
    std::string figures;
    if (last.value) {
        const std::string figure = figure_text(in, of.unit, *last.value);
        const bool is_bound_implied = of.baseline && *of.baseline != *last.value &&
            of.bound == (*of.baseline < *last.value ? target_bound::at_least : target_bound::at_most);
        figures = is_bound_implied ? in(words::target_from_to, baseline_figure(in, of, of.unit, of.baseline), figure)
                                   : bounded_text(in, of.bound, figure);
        figures += unit_suffix(of.unit);
    }
    return joined_nonempty(
        {with_due_date(in, with_wording(figures, last.words), last.date), approved_targets_note(in, of, true)}, " · ");
}

}  // namespace sawt::exporting
