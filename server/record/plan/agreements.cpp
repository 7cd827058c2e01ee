#include "server/record/plan/agreements.hpp"

#include "server/record/counting/exact_json.hpp"

#include <sawt/verdict.hpp>

#include <nlohmann/json.hpp>

#include <algorithm>

namespace sawt::planning {

namespace {

round_result total_of(const vote_round& round) { return {round.box->cast(), round.box->count(), {}, {}, {}}; }

// Nothing if it was put to a vote that has not passed. An unrevealed vote has not, because the list would give it away.
std::optional<agreement_summary> accepted_summary(const workshop& state, const recorded_list& recorded) {
    agreement_summary summary{.at = recorded.source.at};
    for (const agreed_priority& one : recorded.list) {
        if (std::ranges::find_first_of(one.options, recorded.winners) == one.options.end()) ++summary.added;
        if (one.options.size() > 1) summary.combined += one.options.size();
        if (one.options.size() == 1 && !one.text.empty()) ++summary.reworded;
    }
    if (recorded.motion.empty()) return summary;
    const item_state* motion = motion_of(state, recorded);
    const vote_round* round = motion == nullptr ? nullptr : motion->standing();
    if (round == nullptr || !round->is_announced) return std::nullopt;
    const item& vote = motion->plan;
    const round_result counted = total_of(*round);
    if (!verdict_on(vote, *round, counted).adopts(vote.in_favour)) return std::nullopt;
    const std::size_t yes = vote.option_ids.front() == vote.in_favour ? 0 : 1;
    summary.at = round->closed_at;
    summary.motion = vote.id;
    summary.in_favour = counted.total.scores[yes].value_or(0);
    summary.against = counted.total.scores[1 - yes].value_or(0);
    summary.is_weighted = vote.weighting.has_effect();
    return summary;
}

bool is_about_current_round(const recorded_list& recorded, const item_state& vote) {
    return recorded.item == vote.plan.id && recorded.round == vote.current().number;
}

bool fits_result(const recorded_list& recorded, const item_state& vote) {
    const auto result = is_about_current_round(recorded, vote) ? settled_result_of(vote) : std::nullopt;
    if (!result || result->winners != recorded.winners) return false;
    const auto is_available = [&](const std::string& id) { return std::ranges::contains(result->order, id); };
    return std::ranges::all_of(
        recorded.list, [&](const agreed_priority& one) { return std::ranges::all_of(one.options, is_available); });
}

// A new title may quote the hidden text of one of its options.
agreed_list without_hidden_titles(const workshop& state, const recorded_list& recorded) {
    agreed_list list = recorded.list;
    const item_state* vote = state.find(recorded.item);
    if (vote == nullptr || vote->as_logged == nullptr) return list;
    for (std::size_t at = 0; at < vote->plan.options.size(); ++at) {
        const option& shown = vote->plan.options[at];
        if (shown.text == vote->as_logged->options.at(at).text) continue;
        for (agreed_priority& one : list)
            if (!one.text.empty() && std::ranges::contains(one.options, shown.id)) one.text = shown.text;
    }
    return list;
}

bool is_or_replaces(const workshop& state, const item_state& vote, const std::string& id) {
    const item_state* earlier = &vote;
    while (earlier != nullptr && earlier->plan.id != id) earlier = state.find(earlier->replaces);
    return earlier != nullptr;
}

bool was_voted_on(const workshop& state, const recorded_list& recorded) {
    const item_state* motion = state.find(recorded.motion);
    while (motion != nullptr && !motion->has_ballots()) motion = state.replacement_of(motion->plan.id);
    return motion != nullptr;
}

// The current round's lists come before those of others, and among them those that a vote confirmed.
int precedence(const recorded_list& one, const item_state& vote) {
    if (!is_about_current_round(one, vote)) return 0;
    return one.motion.empty() ? 1 : 2;
}

}  // namespace

std::optional<settled_result> settled_result_of(const item_state& vote) {
    const vote_round* round = vote.standing();
    if (round == nullptr || round != &vote.current() || vote.plan.options.empty()) return std::nullopt;
    const round_result counted = total_of(*round);
    const verdict decided = verdict_on(vote.plan, *round, counted);
    if (decided.is != verdict::kind::adopted) return std::nullopt;
    settled_result result{round, decided.options, decided.options};
    std::ranges::sort(result.winners);
    const auto add = [&](const std::string& id) {
        if (!std::ranges::contains(result.order, id) && !round->annulled_options.contains(id))
            result.order.push_back(id);
    };
    for (const auto& tier : counted.total.ranking)
        for (const std::uint32_t option : tier) add(vote.plan.option_ids[option]);
    std::ranges::for_each(vote.plan.option_ids, add);
    return result;
}

const item_state* motion_of(const workshop& state, const recorded_list& recorded) {
    const item_state* motion = state.find(recorded.motion);
    if (motion == nullptr) return nullptr;
    while (const item_state* replacement = state.replacement_of(motion->plan.id)) motion = replacement;
    return motion->plan.in_favour.empty() ? nullptr : motion;
}

bool is_pending(const item_state& motion) {
    const vote_round& round = motion.current();
    return round.status != item_status::closed || round.is_opening() ||
        (&round == motion.standing() && !round.is_announced);
}

agreement_state agreement_of(const workshop& state, const item_state& vote) {
    const plan_register& all = state.plan_history();
    agreement_state now;
    if (const auto draft = all.draft_lists.find(vote.plan.id);
        draft != all.draft_lists.end() && fits_result(draft->second, vote))
        now.draft = without_hidden_titles(state, draft->second);

    const recorded_list *accepted = nullptr, *proposed = nullptr;
    for (const recorded_list& one : all.agreements) {
        if (!is_or_replaces(state, vote, one.item)) continue;
        now.needs_vote = now.needs_vote || (is_about_current_round(one, vote) && was_voted_on(state, one));
        auto summary = accepted_summary(state, one);
        if (!summary && motion_of(state, one) != nullptr) proposed = &one;
        if (!summary || (accepted != nullptr && precedence(one, vote) < precedence(*accepted, vote))) continue;
        accepted = &one;
        proposed = nullptr;
        now.summary = std::move(summary);
    }
    if (proposed != nullptr && is_about_current_round(*proposed, vote)) {
        const item_state& motion = *motion_of(state, *proposed);
        now.proposed = without_hidden_titles(state, *proposed);
        now.motion = motion.plan.id;
        now.is_motion_pending = is_pending(motion);
    }
    if (accepted == nullptr) return now;
    const bool is_in_force = fits_result(*accepted, vote);
    if (is_in_force) now.entry = accepted->source.entry;
    if (now.summary.value_or(agreement_summary{}).has_changes() || !accepted->motion.empty())
        (is_in_force ? now.list : now.suspended) = without_hidden_titles(state, *accepted);
    if (now.list.empty()) now.summary.reset();
    return now;
}

std::string_view vote_confirmed_by(const workshop& state, std::string_view motion) {
    if (state.plan_history().agreements.empty()) return {};
    const item_state* vote = state.find(motion);
    for (const recorded_list& one : state.plan_history().agreements)
        if (vote != nullptr && !one.motion.empty() && is_or_replaces(state, *vote, one.motion)) return one.item;
    return {};
}

nlohmann::json list_json(const agreed_list& list) {
    nlohmann::json all = nlohmann::json::array();
    for (const agreed_priority& one : list) {
        all.push_back({{"options", one.options}});
        if (!one.text.empty()) all.back()["text"] = sawt::to_json(one.text);
    }
    return all;
}

nlohmann::json summary_json(const agreement_summary& summary) {
    nlohmann::json view{{"added", summary.added}, {"combined", summary.combined}, {"reworded", summary.reworded},
        {"at", summary.at * 1000}};
    if (!summary.motion.empty())
        view["vote"] = {{"item", summary.motion}, {"for", exact_json(summary.in_favour)},
            {"against", exact_json(summary.against)}, {"weighted", summary.is_weighted}};
    return view;
}

}  // namespace sawt::planning
