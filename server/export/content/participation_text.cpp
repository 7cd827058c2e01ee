#include "server/export/content/participation_text.hpp"

#include "server/export/words.hpp"

#include <array>

namespace sawt::exporting::content {

namespace {

std::string most_at_decision_text(const voice& in, const workshop_attendance& attendance) {
    return in(words::pair, in(words::attendance_most), in.number(attendance.most_at_decision));
}

}  // namespace

std::string attendance_figure(const voice& in, const workshop_attendance& attendance) {
    constexpr std::array bases{words::attendance_devices, words::attendance_hands, words::attendance_cards,
        words::attendance_head_count, words::attendance_paper};
    return in.number(attendance.people) + " (" + std::string(in(bases.at(static_cast<std::size_t>(attendance.basis)))) +
        ")" + (attendance.most_at_decision == 0 ? "" : " · " + most_at_decision_text(in, attendance));
}

std::string attendance_sentences(const voice& in, const workshop_attendance& attendance, utc_seconds day) {
    std::string met = in(words::summary_met, rational(attendance.people), in.date(day));
    if (attendance.most_at_decision > 0) return met + " (" + most_at_decision_text(in, attendance) + ")";
    if (attendance.basis == attendance_basis::cards || attendance.basis == attendance_basis::head_count) return met;
    if (attendance.basis == attendance_basis::devices_and_paper)
        return met + " " + std::string(in(words::summary_by_paper));
    const bool has_hands = attendance.basis == attendance_basis::devices_and_hands;
    return met + " " + std::string(in(has_hands ? words::summary_by_hands : words::summary_by_device));
}

std::string checked_in_text(const voice& in, const strategy_record& of) {
    std::string text;
    const auto add = [&](word name, std::uint64_t people) {
        if (people > 0) text.append(text.empty() ? "" : " · ").append(in(words::pair, in(name), in.number(people)));
    };
    add(words::attendance_checked_in, of.checked_in_without_card);
    add(words::attendance_by_proxy, of.present_by_proxy);
    return text;
}

std::string attendance_line(const voice& in, const strategy_record& of, const workshop_attendance& attendance) {
    const std::string others = checked_in_text(in, of);
    return in(words::pair, in(words::people_joined), attendance_figure(in, attendance)) +
        (others.empty() ? "" : " · " + others);
}

std::string groups_basis_text(const voice& in, const workshop_attendance& attendance) {
    if (attendance.people == attendance.recorded) return {};
    const std::string basis(in(words::attendance_groups));
    return attendance.people > attendance.recorded ? basis : basis + " " + std::string(in(words::attendance_fewer));
}

std::string ballots_text(const voice& in, const decision& of) {
    return of.voters == 0 ? in.number(of.ballots) : in(words::n_of_m, in.number(of.ballots), in.number(of.voters));
}

std::string abstentions_text(const voice& in, const decision& of) {
    const std::uint64_t blank = of.ballots_that_are("empty");
    return blank == 0 ? "" : in(words::pair, in(words::abstentions), in.number(blank));
}

std::string turnout_text(const voice& in, const decision& of) {
    if (of.voters == 0) return ballots_text(in, of);
    return ballots_text(in, of) + " (" + in.percent(turnout_percent(of.plan, of.ballots, of.voters)) + ")";
}

std::string_view turnout_basis_text(const voice& in, const decision& of) {
    if (of.basis == turnout_basis::present && of.by_channel.paper > 0) return in(words::basis_present_paper);
    if (of.basis == turnout_basis::present && of.by_channel.hands > 0) return in(words::basis_present_hands);
    constexpr std::array bases{
        words::basis_present, words::basis_joined, words::basis_eligible, words::basis_cards, words::basis_groups};
    return in(bases.at(static_cast<std::size_t>(of.basis)));
}

std::string channels_text(const voice& in, const channels& by) {
    if (by.hands + by.tablet + by.paper == 0) return {};
    std::string text;
    const auto add = [&](std::uint64_t count, const std::string& part) {
        if (count > 0) text.append(text.empty() ? "" : " · ").append(part);
    };
    add(by.phone, in(words::channel_phone, rational(by.phone)));
    add(by.hands, in(words::channel_hands, rational(by.hands)));
    add(by.tablet, in(words::channel_tablet, in.number(by.tablet)));
    add(by.paper, in(words::channel_paper, in.number(by.paper)));
    return text;
}

}  // namespace sawt::exporting::content
