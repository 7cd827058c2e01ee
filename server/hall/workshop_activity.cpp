#include "server/hall/workshop_activity.hpp"

#include "server/record/results/counted_rounds.hpp"

#include <algorithm>

#include <sawt/participation.hpp>

namespace sawt::hall {

workshop_activity activity_of(const workshop& state) {
    workshop_activity all;
    all.participants = attendance_of(state).people;
    all.has_group_work = !state.plan_history().added_projects.empty();
    const utc_seconds began = meeting_times_of(state).began;
    const auto makes_projects = [](const item& vote) {
        return is_by_tables(vote) ||
            std::ranges::any_of(vote.options, [](const option& one) { return !one.objective.empty(); });
    };
    for (const auto& it : state.items())
        for (const vote_round& round : it->rounds) {
            all.has_open_vote = all.has_open_vote || round.status == item_status::open;
            all.has_waiting_vote = all.has_waiting_vote || round.status == item_status::waiting;
            all.has_group_work =
                all.has_group_work || (round.status == item_status::closed && makes_projects(it->plan));
            if (!round.has_ballots()) continue;
            all.held_at = began;
            all.last_close_at = std::max(all.last_close_at, round.closed_at);
        }
    all.has_group_work = all.has_group_work && state.plan().review_of.code.empty();
    return all;
}

std::string_view state_name(const workshop_activity& activity, bool is_archived, utc_seconds now) {
    constexpr utc_seconds break_seconds_max = utc_seconds{3} * 3600;
    if (activity.has_open_vote) return "running";
    if (activity.held_at == 0) return "draft";
    const bool is_in_break = activity.has_waiting_vote && now - activity.last_close_at < break_seconds_max;
    return is_in_break && !is_archived ? "running" : "held";
}

}  // namespace sawt::hall
