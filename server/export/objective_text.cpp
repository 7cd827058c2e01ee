#include "server/export/objective_text.hpp"

#include "server/export/html.hpp"
#include "server/export/sheet_text.hpp"
#include "server/export/strategy_parts.hpp"
#include "server/export/words.hpp"

namespace sawt::exporting {

std::string share_text(const voice& in, bool counts_points, const std::optional<rational>& share) {
    if (!share) return {};
    return in(counts_points ? words::plan_share_points : words::plan_share_votes, in.percent(to_percent(*share)));
}

std::string share_text(const voice& in, const strategy_plan& plan, const plan_objective& of) {
    const std::string share = share_text(in, plan.counts_points, of.share);
    return plan.is_weighted && !share.empty() ? as_weighted(in, share) : share;
}

std::string people_text(const voice& in, const strategy_plan& plan, const plan_objective& of) {
    if (of.people == 0) return {};
    return in(plan.counts_points ? words::plan_gave_points : words::plan_voted_for, rational(of.people),
        in.number(plan.ballots));
}

std::string support_text(const voice& in, const strategy_plan& plan, const plan_objective& of) {
    const std::string share = share_text(in, plan, of), people = people_text(in, plan, of);
    return share.empty() || people.empty() ? share + people : in(words::plan_support_both, share, people);
}

std::string tie_label(const voice& in, const plan_objective& of) {
    if (!of.runoff) return of.tied_with.empty() ? "" : std::string(in(words::plan_by_tie_break));
    std::vector<std::string> against;
    for (const plan_runoff::rival& one : of.runoff->over)
        if (one.votes) against.push_back(in.number(*one.votes));
    if (!of.runoff->votes || against.empty()) return std::string(in(words::plan_by_runoff));
    return in(words::plan_runoff_votes, *of.runoff->votes, joined(against, in(words::and_)), in(words::plan_by_runoff));
}

std::string tie_sentence(const voice& in, const plan_objective& of) {
    std::vector<std::string> others;
    if (of.runoff) {
        for (const plan_runoff::rival& one : of.runoff->over) others.push_back(quoted_name(in, in.text(one.text)));
        return in(words::plan_runoff, joined(others, in(words::and_)), tie_label(in, of));
    }
    for (const local_text& other : of.tied_with) others.push_back(isolated(in.text(other)));
    return others.empty() ? "" : in(words::plan_tie_break, joined(others, in(words::and_)));
}

}  // namespace sawt::exporting
