// The prepared agenda as it changes after it was made: title, languages, groups, settings, the order of items; and all
// of it while nobody has joined. What people have read or chosen already stays theirs.
#include "server/record/state/command_refusal.hpp"
#include "server/record/state/meeting_rules.hpp"
#include "server/record/state/survey.hpp"

#include <sawt/canonical.hpp>
#include <sawt/workshop.hpp>

#include <nlohmann/json.hpp>

#include <algorithm>

namespace sawt {

namespace {

nlohmann::json changes_of(const act& done) {
    return parse_json(done.body, {.bytes_max = agenda_bytes_max, .depth_max = 16}).value_or(nullptr);
}

// The words that people chose by are still there; more languages may have come.
bool keeps_words(const local_text& now, const local_text& before) {
    return std::all_of(before.by_language.begin(), before.by_language.end(), [&](const auto& text) {
        return std::find(now.by_language.begin(), now.by_language.end(), text) != now.by_language.end();
    });
}

}  // namespace

bool workshop::has_ballots() const {
    return std::any_of(items_.begin(), items_.end(), [](const auto& it) { return it->has_ballots(); });
}

// By somebody who is in it, or in a ballot.
bool workshop::is_chosen(std::string_view group) const {
    const auto voted_in = [&](const vote_round& round) {
        const auto ballots = round.voted.find(group);
        return ballots != round.voted.end() && ballots->second > 0;
    };
    return voters_of(group) > 0 || std::any_of(items_.begin(), items_.end(), [&](const auto& it) {
        return std::any_of(it->rounds.begin(), it->rounds.end(), voted_in);
    });
}

std::optional<refusal> workshop::objection_to_agenda(const act& done) const {
    const nlohmann::json changes = changes_of(done);
    const auto read = read_changed_agenda(changes, plan_);
    if (const auto* problem = std::get_if<agenda_problem>(&read))
        return refusal{reason::bad_agenda, "", problem->path + " " + problem->problem};
    const auto& wanted = std::get<agenda>(read);
    // A lower limit would tell small groups apart that were promised to stand together.
    if (wanted.rules.group_limit < plan_.rules.group_limit && has_ballots())
        return refuse_command("group-limit-fixed", "people have voted, so group_limit can only be increased");
    if (wanted.rules.cards != has_cards() && (!participants_.empty() || has_ballots() || !cards_.all().empty()))
        return refusal{reason::bad_act, "admission-fixed", {}};
    const bool has_begun = !participants_.empty() || has_opened_;
    if (wanted.rules.self_paced != plan_.rules.self_paced && has_begun)
        return refusal{reason::bad_act, "survey-fixed", {}};
    std::vector<const item*> current;
    for (const auto& it : items_) current.push_back(&it->plan);
    if (const auto problem = changes.contains("items") ? survey_problem(wanted) : survey_problem(wanted, current))
        return refuse_command("unfit-for-survey", *problem);
    for (const voting_card& card : cards_.all())
        if (!card.group.empty() && !wanted.has_group(card.group))
            return refuse_command(
                "group-has-cards", "the group \"" + card.group + "\" has voting cards, so it cannot be removed");
    if (has_secrecy_with_weights(wanted))
        return refuse_command("weights-with-secret-vote", "groups cannot have weights while decisions are secret");
    if (changes.contains("items")) return objection_to_items(wanted);
    return objection_to_groups(wanted);
}

std::optional<refusal> workshop::objection_to_items(const agenda& wanted) const {
    if (!participants_.empty() || has_ballots())
        return refuse_command("agenda-in-use", "people have joined already: add, replace, move or remove single items");
    if (std::any_of(items_.begin(), items_.end(),
            [](const auto& it) { return !it->rounds.empty() && it->now().status == item_status::open; }))
        return refuse_command("vote-open", "an item is open; close it first");
    const bool unsettled =
        std::any_of(wanted.items.begin(), wanted.items.end(), [&](const item& one) { return unsettles(one); });
    return unsettled
        ? std::optional(refuse_command("anonymity-fixed", "anonymity cannot be changed after a vote was opened"))
        : std::nullopt;
}

std::optional<refusal> workshop::objection_to_groups(const agenda& wanted) const {
    for (const stakeholder_group& group : plan_.groups) {
        const auto now = std::find_if(
            wanted.groups.begin(), wanted.groups.end(), [&](const auto& one) { return one.id == group.id; });
        const bool stays = now != wanted.groups.end() && keeps_words(now->name, group.name);
        if (!stays && is_chosen(group.id))
            return refuse_command("group-chosen",
                "people have chosen the group \"" + group.id + "\", so it cannot be removed or renamed");
    }
    const bool weigh =
        std::any_of(wanted.groups.begin(), wanted.groups.end(), [](const auto& one) { return one.weight.has_value(); });
    const auto is_secret = [](const auto& it) {
        return !it->settled && it->plan.has_own_secrecy && it->plan.ballots == secrecy::secret &&
            !nlohmann::json::parse(it->plan.params).contains("group_weights");
    };
    if (weigh && std::any_of(items_.begin(), items_.end(), is_secret))
        return refuse_command("weights-with-secret-vote",
            "groups cannot have weights while a secret vote is on the agenda: a secret ballot has no group");
    return std::nullopt;
}

void workshop::take_agenda(const act& done, utc_seconds at, applied& into) {
    const nlohmann::json changes = changes_of(done);
    plan_ = std::get<agenda>(read_changed_agenda(changes, plan_));
    order_.limit = plan_.rules.group_limit;
    if (changes.contains("head_count")) head_count_ = {at, recorded_people(*this), true};
    if (changes.contains("items")) {
        items_.clear();
        for (const item& one : plan_.items) {
            items_.push_back(fresh_state(one));
            items_.back()->settled = settled_.contains(one.id);
            apply_meeting_rules(*items_.back());
            into.items.push_back(one.id);
        }
        const bool qr = stage_.qr;
        stage_ = {};
        stage_.qr = qr;
        return;
    }
    // Votes that were never open count by the weights that hold now; the others as was declared.
    for (const auto& it : items_) {
        if (it->rounds.empty() || it->settled || !changes.contains("groups")) continue;
        weigh_by(it->plan, plan_.groups);
        it->now().box = std::make_unique<ballot_box>(it->plan.rule, it->plan.weighting, it->plan.entitled);
    }
    if (!plan_.meeting || !(changes.contains("meeting") || changes.contains("groups"))) return;
    for (const auto& it : items_) {
        if (it->rounds.empty() || it->now().status != item_status::waiting) continue;
        apply_meeting_rules(*it);
        into.items.push_back(it->plan.id);
    }
}

void workshop::take_move(const act& done) {
    const auto place_of = [&](const std::string& id) {
        return std::find_if(items_.begin(), items_.end(), [&](const auto& it) { return it->plan.id == id; });
    };
    auto moved = std::move(*place_of(done.item));
    items_.erase(std::find(items_.begin(), items_.end(), nullptr));
    items_.insert(done.after ? place_of(*done.after) + 1 : items_.begin(), std::move(moved));
}

}  // namespace sawt
