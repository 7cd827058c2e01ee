#include "server/disclosure/rules.hpp"

#include "server/disclosure/idea_board.hpp"
#include "server/disclosure/sensitive_sums.hpp"
#include "server/record/plan/details.hpp"
#include "server/record/plan/totals.hpp"
#include "server/record/results/round_filter.hpp"
#include "server/record/state/answer_limits.hpp"
#include "server/record/state/command_refusal.hpp"
#include "server/record/state/idea_sorting.hpp"
#include "server/record/state/sealed_rounds.hpp"

#include <sawt/ballot_limits.hpp>
#include <sawt/plan.hpp>

#include <algorithm>

namespace sawt::disclosure {

namespace {

// Among few answers, a quartile that the room has seen lies next to the highest or lowest true answer. The quartiles
// without the typing errors would then give that answer exactly.
std::optional<refusal> check_quartiles_seen(const workshop& state, const act& command) {
    constexpr std::uint64_t hides_extremes = 5;  // the fewest answers whose quartiles use neither end
    if (command.limits.empty() || state.plan().rules.group_limit < hides_extremes || state.objection(command))
        return std::nullopt;
    const item_state& it = *state.find(command.item);
    const vote_round& round = *it.round(command.round.value_or(it.now().number));
    if (!round.seen && !round.revealed) return std::nullopt;
    const turnout cast = turnout_within(command.limits, it.plan, round);
    if (cast.counted() >= 3 * cast.invalid + hides_extremes) return std::nullopt;
    return refuse_command("limit-after-reveal", "with so few answers, the two results would reveal one of them");
}

}  // namespace

bool sees_item(audience who, const item_state& it) { return is_staff(who) || it.shown; }

bool sees_results(audience who, const item_state& it, const vote_round& round) {
    if (awaits_options(it.plan) || it.is_hidden(round)) return false;
    if (is_staff(who)) return true;
    // The projector shows the working groups' progress. While they write, no phone is sent the other groups' sheets.
    if (is_by_tables(it.plan) && who == audience::projector) return true;
    if (is_by_tables(it.plan) && is_participant(who) && round.status == item_status::open) return false;
    return round.revealed;
}

bool is_frozen(const workshop& state, const item_state& it, const vote_round& round) {
    return state.stage().frozen && state.stage().item == it.plan.id && state.stage().round == round.number &&
        state.frozen() != nullptr;
}

bool sees_own_history(const workshop& state, audience who) {
    return who == audience::voter || (who == audience::tablet && !state.has_cards());
}

std::size_t padded_ballot_bytes(const item& vote) {
    constexpr std::size_t bytes_max = 48'000;  // so that a cast fits into one message
    return vote.ballots == secrecy::named || is_by_tables(vote) ? 0 : std::min(most_ballot_bytes(vote), bytes_max);
}

bool sees_plan_content(const workshop& state, audience who) {
    return is_staff(who) || planning::is_published(state.plan_history());
}

void remove_unpublished_reasons(strategy_plan& plan) {
    const auto clear = [](std::vector<plan_difference>& revisions) {
        for (plan_difference& one : revisions)
            for (plan_cause& cause : one.causes) {
                cause.reason.clear();
                cause.decided_by.clear();
                if (cause.decision) cause.decision->withdrawn.reset();
            }
    };
    clear(plan.revisions);
    clear(plan.changes_since_withdrawn);
    for (version_summary& one : plan.versions) {
        clear(one.revisions);
        if (one.version.withdrawn) one.version.withdrawn->reason.clear();
    }
    if (plan.version && plan.version->withdrawn) plan.version->withdrawn->reason.clear();
    for (review_decision& one : plan.decisions) {
        one.reason.clear();
        if (one.withdrawn) one.withdrawn->reason.clear();
    }
    plan.period.reset();
}

strategy_plan exported_plan(const workshop& state, audience reader, const plan_query& query) {
    const bool has_content = sees_plan_content(state, reader);
    strategy_plan plan = plan_at(state, query, {}, has_content);
    if (!has_content) remove_unpublished_reasons(plan);
    withhold_sensitive_baselines(state, plan, reader);
    if (!is_staff(reader)) planning::ignore_spending(plan);
    return plan;
}

bool lists_receipt_codes(const item& vote, const vote_round& round) {
    return (vote.ballots == secrecy::secret || round.is_sealed) && !asks_for_number(vote) &&
        vote.role != item_role::profile;
}

entry_number last_exported_entry(const workshop& state) { return state.last_public(); }

std::optional<refusal> check_command(const workshop& state, const act& command, const ballot_box* released) {
    if (auto unfit = check_unread_ideas(state, command, released)) return unfit;
    if (is_board_command(command.what)) return check_board_access(state, command, released);
    if (command.what == deed::cover || command.what == deed::uncover || command.what == deed::hide_request)
        return check_hiding(state, command);
    if (command.what == deed::limit) return check_quartiles_seen(state, command);
    // Replay accepts it in a round that is not sealed, and such an exclusion can still be undone.
    const item_state* it = command.what == deed::exclude && command.since ? state.find(command.item) : nullptr;
    if (it == nullptr || it->rounds.empty() || !has_anonymous_ballots(it->plan)) return std::nullopt;
    return refuse_anonymous_exclusion();
}

// Asking after each ballot of an open vote would tell when its voter joined.
bool sees_arrivals(const workshop& state, const item_state& it, const vote_round& round) {
    return !has_anonymous_ballots(it.plan) || (!state.has_cards() && round.status == item_status::closed);
}

}  // namespace sawt::disclosure
