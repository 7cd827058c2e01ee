#include "server/record/results/plan_priorities.hpp"

#include "server/record/state/legacy_roles.hpp"

#include <sawt/role.hpp>

#include <algorithm>

namespace sawt {

namespace {

// After a vote was repeated, some working groups may still come from the annulled one.
const item_state* basis_of_working_groups(const workshop& state) {
    const auto may_be_basis = [](const item_state* vote) {
        return vote != nullptr && vote->plan.in_favour.empty() && vote->plan.role != item_role::election;
    };
    for (const auto& it : state.items()) {
        if (!is_by_tables(it->plan)) continue;
        const item_state* basis = it->plan.based_on ? state.find(it->plan.based_on->item) : nullptr;
        if (may_be_basis(basis) && basis->standing() != nullptr) return basis;
        for (const option& table : it->plan.options)
            for (const option_source& from : table.from)
                if (const item_state* source = state.find(from.item); may_be_basis(source)) return source;
    }
    return nullptr;
}

bool was_made_from(const workshop& state, const item& later, const item& earlier) {
    return std::any_of(later.options.begin(), later.options.end(), [&](const option& one) {
        return std::any_of(earlier.option_ids.begin(), earlier.option_ids.end(),
            [&](const std::string& id) { return grew_from(state, one, earlier.id, id); });
    });
}

// The basis of the working groups, or else the likeliest vote without a role. Then the stated ones, latest first.
std::vector<const item_state*> votes_by_precedence(const workshop& state, const round_filter& admits) {
    std::vector<const item_state*> wanted;
    std::vector<legacy::priorities_candidate> unrecorded;
    bool has_recorded = false;
    for (const auto& it : state.items()) {
        const item& vote = it->plan;
        if (it->rounds.empty() || vote.runoff_of || !decides(vote) || role_of(state, *it) != item_role::priorities)
            continue;
        const auto result = held(state, *it, admits);
        const std::size_t adopted = result ? result->decided.options.size() : 0;
        has_recorded = has_recorded || (adopted > 0 && vote.role);
        if (adopted > 0 && (vote.role || vote.priorities == true)) wanted.insert(wanted.begin(), it.get());
        if (adopted > 0 && !vote.role) unrecorded.push_back({it.get(), adopted});
    }
    const item_state* first = basis_of_working_groups(state);
    if (first == nullptr && !has_recorded) first = legacy::likeliest_priorities(unrecorded);
    if (first != nullptr) wanted.insert(wanted.begin(), first);
    return wanted;
}

}  // namespace

std::vector<held_vote> priority_votes(const workshop& state, const round_filter& admits) {
    std::vector<const item_state*> kept;
    for (const item_state* vote : votes_by_precedence(state, admits))
        if (std::none_of(kept.begin(), kept.end(), [&](const item_state* other) {
                return other == vote || was_made_from(state, other->plan, vote->plan) ||
                    was_made_from(state, vote->plan, other->plan);
            }))
            kept.push_back(vote);

    std::vector<held_vote> all;
    for (const auto& it : state.items())
        if (std::find(kept.begin(), kept.end(), it.get()) != kept.end())
            if (auto result = held(state, *it, admits)) all.push_back(*std::move(result));
    return all;
}

}  // namespace sawt
