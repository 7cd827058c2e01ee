// The `void` command with `then`: it annuls a result and prepares the next vote in one log entry, so that a lost
// connection or a crash cannot leave the change half made.
#include "server/record/state/act_reading.hpp"
#include "server/record/state/command_refusal.hpp"
#include "server/record/state/project_progress.hpp"

#include <sawt/reasons.hpp>
#include <sawt/workshop.hpp>

#include <nlohmann/json.hpp>

#include <algorithm>

namespace sawt {

namespace {

bool has_options_from(const item& vote, const std::string& source) {
    return std::any_of(vote.options.begin(), vote.options.end(), [&](const option& one) {
        return std::any_of(
            one.from.begin(), one.from.end(), [&](const option_source& from) { return from.item == source; });
    });
}

// Returns whether `step` used the old vote. Its options keep their provenance links.
bool relink_to_replacement(item_state& step, const std::string& old_id, const std::string& new_id) {
    item& plan = step.plan;
    if (plan.runoff_of) return false;
    if (const auto request = reasons_request_of(plan); request && request->vote == old_id && !step.has_ballots()) {
        nlohmann::json params = nlohmann::json::parse(plan.params);
        params["reasons"]["vote"] = new_id;
        params["reasons"].erase("round");
        plan.params = params.dump();
        return true;
    }
    const bool waited_for_it = plan.carries == old_id;
    const bool was_made_from_it = plan.based_on ? plan.based_on->item == old_id : has_options_from(plan, old_id);
    if (waited_for_it) plan.carries = new_id;
    if (was_made_from_it) plan.based_on = option_source{new_id, 1, {}};
    return waited_for_it || was_made_from_it;
}

act addition_of_replacement(const act& command) {
    act addition;
    addition.what = deed::add;
    addition.body = command.body;
    addition.after = command.item;
    return addition;
}

}  // namespace

const item_state* workshop::replacement_of(std::string_view item) const {
    if (item.empty()) return nullptr;
    const auto found =
        std::find_if(items_.begin(), items_.end(), [&](const auto& other) { return other->replaces == item; });
    return found == items_.end() ? nullptr : found->get();
}

std::optional<refusal> workshop::check_vote_again(const act& command, const item_state& it) const {
    const bool replaces = command.then == "replace";
    if (!replaces && command.then != "repeat") return malformed_command("then must be repeat or replace");
    if (command.option) return malformed_command("option must be absent when void has then");
    if (command.round && *command.round != it.now().number) return refusal{reason::wrong_round, "", {}};
    if (command.text.empty()) return refuse_command("reason-needed", "void needs a reason in text");
    if (has_progress(it)) return refusal{reason::bad_act, "progress-recorded", {}};
    const vote_round& first_to_annul = replaces ? it.rounds.front() : it.now();
    if (first_to_annul.status == item_status::waiting) return refusal{reason::not_open, "", {}};
    if (!replaces) return std::nullopt;
    if (auto unfit = objection_to(addition_of_replacement(command))) return unfit;
    const item wanted = std::get<item>(item_of(command, plan_.groups));
    const bool uses_old_vote = wanted.carries == command.item || has_options_from(wanted, command.item) ||
        (wanted.runoff_of && wanted.runoff_of->item == command.item);
    if (wanted.kind != item_kind::vote || uses_old_vote)
        return malformed_command("what must be a vote that takes no options from the annulled one");
    return std::nullopt;
}

void workshop::apply_vote_again(const act& command, const moment& at, item_state& it, applied& into) {
    take_close(it, command, at.at);
    if (command.then == "repeat") {
        if (it.now().annulled.empty()) it.now().annulled = command.text;
        return add_round(it);
    }
    for (vote_round& round : it.rounds)
        if (round.annulled.empty()) round.annulled = command.text;
    applied added;
    take_item(addition_of_replacement(command), at.number, added);
    item_state& replacement = *to_change(added.items.front());
    replacement.replaces = it.plan.id;
    replacement.was_added_in_meeting = it.was_added_in_meeting;
    into.items.push_back(replacement.plan.id);
    for (const auto& step : items_)
        if (step.get() != &it && step.get() != &replacement &&
            relink_to_replacement(*step, it.plan.id, replacement.plan.id))
            into.items.push_back(step->plan.id);
    if (stage_.item == it.plan.id) put_on_stage(stage_.view, replacement, 1);
}

}  // namespace sawt
