#include <sawt/indicators.hpp>

#include "server/record/plan/dates.hpp"

#include <algorithm>
#include <array>

namespace sawt {

namespace {
namespace assessing {

using verdict = indicator_verdict;

bool is_ceiling(target_bound bound) { return bound == target_bound::at_most || bound == target_bound::less_than; }

bool satisfies(const rational& value, target_bound bound, const rational& target) {
    if (value == target) return bound != target_bound::more_than && bound != target_bound::less_than;
    return (value < target) == is_ceiling(bound);
}

// Nothing if the reading cannot be compared with the target.
std::optional<bool> meets(const plan_indicator& one, const indicator_target& target, const indicator_record& reading) {
    if (!target.value || one.kind == indicator_kind::milestone) return reading.is_reached;
    if (!reading.value || (one.bound == target_bound::unknown && reading.value != target.value)) return std::nullopt;
    return satisfies(*reading.value, one.bound, *target.value);
}

std::optional<bool> meets(const plan_indicator& one, const indicator_target& target) {
    return one.latest ? meets(one, target, *one.latest) : std::nullopt;
}

bool is_level_to_keep(const plan_indicator& one, const indicator_target& target) {
    return target.value && (one.baseline ? satisfies(*one.baseline, one.bound, *target.value) : is_ceiling(one.bound));
}

verdict before_due(const plan_indicator& one, const indicator_target& target) {
    const std::optional<bool> is_met = meets(one, target);
    if (!is_met || (!target.date.empty() && one.kind != indicator_kind::milestone)) return verdict::not_due;
    if (*is_met) return verdict::met;
    return is_level_to_keep(one, target) ? verdict::not_met : verdict::not_due;
}

verdict when_due(const plan_indicator& one, const indicator_target& target) {
    if (!one.latest) return verdict::not_measured;
    const std::optional<bool> is_met = meets(one, target);
    if (!is_met) return verdict::none;
    const std::string due = planning::last_day_of(target.date);
    const bool is_milestone = one.kind == indicator_kind::milestone;
    // A total only grows, and a milestone stays reached.
    const bool is_settled =
        is_milestone ? *is_met : one.kind == indicator_kind::total && *is_met != is_ceiling(one.bound);
    if (!is_settled && one.latest->date < due.substr(0, *is_met ? 4 : 7)) return verdict::outdated;
    if (*is_met) return verdict::met;
    return is_milestone ? verdict::overdue : verdict::not_met;
}

// A level can change again, so only a reading from the deadline's month or the two before it shows the level then.
bool shows_level_at(const std::string& date, const std::string& due) {
    const auto month = [](const std::string& of) { return 12 * std::stoi(of) + std::stoi(of.substr(5, 2)); };
    return month(date) + 2 >= month(due);
}

// Of a dated target that the latest reading meets.
completion_record completion_of(const plan_indicator& one, const indicator_target& target, const std::string& latest) {
    const std::string due = planning::last_day_of(target.date);
    const bool is_total = one.kind == indicator_kind::total;
    // A total only grows, so one that is still under its ceiling was under it at the deadline.
    if (is_total && is_ceiling(one.bound)) return {deadline_timing::on_time, latest};
    std::string met_since, met_in_time;
    bool was_missed = false;
    for (const indicator_record& reading : one.records) {
        const std::optional<bool> is_met = meets(one, target, reading);
        if (!is_met || reading.is_before_baseline || reading.date > latest) continue;
        if (!*is_met) met_since.clear();
        if (*is_met && met_since.empty()) met_since = reading.date;
        was_missed = was_missed || (!*is_met && reading.date >= due);
        const bool is_recent = one.kind != indicator_kind::level || shows_level_at(reading.date, due);
        if (reading.date <= due) met_in_time = is_recent ? met_since : "";
    }
    if (!met_in_time.empty()) return {deadline_timing::on_time, met_in_time};
    return {was_missed ? deadline_timing::late : deadline_timing::unconfirmed, met_since > due ? met_since : latest};
}

indicator_assessment against(const plan_indicator& one, const indicator_target& target, bool is_due) {
    indicator_assessment made{is_due ? when_due(one, target) : before_due(one, target), target, is_due, one.progress()};
    if (made.verdict == verdict::met && one.latest && !one.records.empty() && !target.date.empty())
        made.completion = completion_of(one, target, one.latest->date);
    return made;
}

}  // namespace assessing
}  // namespace

std::string_view to_text(indicator_kind kind) {
    constexpr std::array<std::string_view, 3> names = {"level", "total", "milestone"};
    return names[static_cast<std::size_t>(kind)];
}

std::string_view to_text(target_bound bound) {
    constexpr std::array<std::string_view, 5> names = {"at-least", "at-most", "more-than", "less-than", "unknown"};
    return names[static_cast<std::size_t>(bound)];
}

std::string_view to_text(deadline_timing timing) {
    constexpr std::array<std::string_view, 3> names = {"on-time", "late", "unconfirmed"};
    return names[static_cast<std::size_t>(timing)];
}

std::string_view to_text(indicator_verdict verdict) {
    constexpr std::array<std::string_view, 7> names = {
        "none", "not-due", "met", "not-met", "overdue", "not-measured", "outdated"};
    return names[static_cast<std::size_t>(verdict)];
}

std::optional<rational> plan_indicator::progress() const {
    std::optional<rational> start = baseline, value = latest ? latest->value : std::nullopt;
    if (!start && kind == indicator_kind::total && !is_baseline_withheld) start = 0;
    // A program written for 0.6 fills in `readings` and `target` alone.
    if (records.empty() && !readings.empty()) value = readings.back().value;
    if (!start || !target || !value || start == target) return std::nullopt;
    if (!targets.empty() && assessing::satisfies(*start, bound, *target)) return std::nullopt;
    return rational((*value - *start) / (*target - *start));
}

indicator_assessment assess(const plan_indicator& indicator, std::string_view today) {
    const std::vector<indicator_target>& targets = indicator.targets;
    const bool is_milestone = indicator.kind == indicator_kind::milestone;
    if (targets.empty()) return {is_milestone ? assessing::before_due(indicator, {}) : indicator_verdict::none};
    // A milestone is reached once, so only its last target can be assessed.
    const auto earliest = is_milestone ? targets.rbegin() + 1 : targets.rend();
    const auto due = std::find_if(targets.rbegin(), earliest,
        [&](const indicator_target& one) { return !one.date.empty() && planning::last_day_of(one.date) < today; });
    return assessing::against(indicator, due != earliest ? *due : *std::prev(earliest), due != earliest);
}

}  // namespace sawt
