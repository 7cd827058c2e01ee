#include "server/core/views.hpp"

#include <sawt/verdict.hpp>

#include <nlohmann/json.hpp>

#include <algorithm>

namespace sawt::core {

namespace {

using nlohmann::json;

json lines_view(const std::vector<swot_line>& lines) {
    json all = json::array();
    for (const swot_line& line : lines) all.push_back({{"id", line.id}, {"text", to_json(line.text)}});
    return all;
}

std::string_view kind_name(item_kind kind) {
    return kind == item_kind::vote ? "vote" : kind == item_kind::swot ? "swot" : "slide";
}

// Only where some came otherwise than from phones.
void tell_channels(const vote_round& round, json& into) {
    const channels by = round.by_channel();
    if (by.hands > 0 || by.tablet > 0)
        into["channels"] = {{"phone", by.phone}, {"hands", by.hands}, {"tablet", by.tablet}};
}

json round_view(const vote_round& round) {
    json view{{"round", round.number}, {"status", to_text(round.status)}, {"ballots", round.ballots_told()}};
    tell_channels(round, view);
    if (!round.excluded.empty()) view["excluded"] = round.excluded.size();
    if (round.is_sealed && round.status == item_status::closed && round.to_open > 0 && !round.is_opening())
        view["opened"] = true;
    if (!round.check.empty()) view["check"] = round.check;
    std::uint64_t refused = 0;
    for (const auto& [reason, many] : round.turned_away) refused += many;
    if (refused > 0) view["refused"] = refused;
    if (round.seen) view["seen"] = true;
    if (!round.annulled.empty()) view["void"] = to_json(round.annulled);
    for (const auto& [option, why] : round.annulled_options) view["void_options"][option] = to_json(why);
    return view;
}

// What is put together of what people wrote, without the words that were covered since.
json stacks_view(const item& plan, const vote_round& round) {
    json all = json::array();
    for (const auto& stack : round.stacks.all()) {
        json told = json::array();
        for (const std::string& term : stack)
            if (!plan.covered.contains(term)) told.push_back(term);
        if (told.size() > 1) all.push_back(std::move(told));
    }
    return all;
}

// What an option grew from. The hall hears it once it has seen that result.
json sources_view(const workshop& of, const option& one, role who) {
    json all = json::array();
    for (const option_source& from : one.from) {
        const item_state* source = of.find(from.item);
        const vote_round* round = source == nullptr ? nullptr : source->round(from.round);
        if (!sees_all(who) && (round == nullptr || !round->seen)) continue;
        json told = json::array();
        for (const std::string& text : from.options)
            if (source == nullptr || !is_covered(source->plan, text)) told.push_back(text);
        if (!told.empty()) all.push_back({{"item", from.item}, {"round", from.round}, {"options", std::move(told)}});
    }
    return all;
}

std::string with_result(
    const json& object, const std::shared_ptr<const shown_result>& shown, role who, bool with_groups = true) {
    if (shown == nullptr) return object.dump();
    if (who == role::voter && shown->is_too_long) return object.dump();
    if (who == role::voter)
        return with_members(
            object, {{"result", shown->brief.empty() ? shown->result : shown->brief}, {"sheet", shown->lines}});
    return with_members(object,
        {{"result", shown->result}, {"sheet", shown->sheet}, {"groups", with_groups ? shown->groups : std::string{}},
            {"explained", shown->explained}});
}

// The hall sees who taps, so its wall moves as its phones do. Not where people write: a text is one person's in any
// step, and is written to be read.
bool moves_in_steps(const workshop& of, const item& vote, role who) {
    if (who != role::stage) return who == role::voter;
    return batch_size(of, vote) > 1 && !vote.options.empty() && !is_by_tables(vote);
}

// A tally goes out many times a second, or with each act, and all else on its socket waits behind it; so wall and
// desk get no more than phones may. The groups give way first, then tables and sentences, then all that phones do
// without.
std::string within_bounds(json tally, const std::shared_ptr<const shown_result>& shown, role who) {
    if (shown->bytes() <= told_bytes_max) return with_result(tally, shown, who);
    tally["short"] = true;
    return with_result(tally, shown, shown->bytes_without_groups() <= told_bytes_max ? who : role::voter, false);
}

// The forms of the ballots that will be asked for. Phones are told before the items are shown, so that they have what
// they need when voting opens.
json ballots_of(const workshop& of) {
    json forms = json::array();
    for (const auto& it : of.items()) {
        const method_traits* traits = it->rounds.empty() ? nullptr : traits_of(it->plan.method);
        if (traits == nullptr) continue;
        const json form(to_text(traits->ballot));
        if (std::find(forms.begin(), forms.end(), form) == forms.end()) forms.push_back(form);
    }
    return forms;
}

json methods_of(const workshop& of) {
    json methods = json::array();
    for (const auto& it : of.items())
        if (!it->rounds.empty() && std::find(methods.begin(), methods.end(), json(it->plan.method)) == methods.end())
            methods.push_back(it->plan.method);
    return methods;
}

// The first slide with a picture after the item on the projector, or null.
const picture_ref* next_picture(const workshop& of) {
    bool is_after = of.stage().item.empty();
    for (const auto& it : of.items()) {
        if (is_after && it->plan.image) return &*it->plan.image;
        is_after = is_after || it->plan.id == of.stage().item;
    }
    return nullptr;
}

void keep_one(json& text, language in) {
    if (!text.is_object()) return;
    auto found = text.find(facts_of(in).code);
    for (const language_facts& other : languages())
        if (found == text.end()) found = text.find(other.code);
    if (found != text.end()) text = json::object({{found.key(), *found}});
}

// By the names of members, since elsewhere "ar" may be the id of an option.
void keep_one_in_all(json& view, language in) {
    if (view.is_array()) {
        for (json& one : view) keep_one_in_all(one, in);
        return;
    }
    for (const char* text : {"title", "note", "text", "detail", "name", "alt"})
        if (view.contains(text)) keep_one(view[text], in);
    if (view.contains("image")) keep_one_in_all(view["image"], in);
    for (const char* list : {"groups", "items", "options", "lines"})
        if (view.contains(list))
            for (json& one : view[list]) keep_one_in_all(one, in);
}

}  // namespace

json in_language(json view, std::optional<language> in) {
    if (in) keep_one_in_all(view, *in);
    return view;
}

bool is_in_welcome(const workshop& of, role who, const item_state& it) {
    if (!sees_item(who, it)) return false;
    return who != role::voter || of.plan().rules.self_paced || of.stage().item == it.plan.id ||
        (!it.rounds.empty() && it.now().status == item_status::open);
}

std::string with_members(const json& object, std::initializer_list<std::pair<const char*, std::string_view>> more) {
    std::string text = object.dump();
    text.pop_back();
    for (const auto& [name, value] : more)
        if (!value.empty()) text.append(",\"").append(name).append("\":").append(value);
    return text + "}";
}

bool sees_all(role who) { return who == role::facilitator || who == role::organiser; }
bool sees_item(role who, const item_state& it) { return sees_all(who) || it.shown; }
bool sees_results(role who, const item_state& it, const vote_round& round) {
    if (awaits_options(it.plan) || it.is_hidden(round)) return false;
    // While tables write, the wall shows how far they are, and no phone is sent what the others write.
    if (is_by_tables(it.plan) && who != role::voter) return true;
    if (is_by_tables(it.plan) && round.status == item_status::open) return false;
    return sees_all(who) || round.revealed;
}

json item_view(const workshop& of, const item_state& it, role who) {
    const item& plan = it.plan;
    json view{{"id", plan.id}, {"kind", kind_name(plan.kind)}, {"title", to_json(plan.title)}};
    if (!plan.note.empty()) view["note"] = to_json(plan.note);
    if (sees_all(who) && !plan.speaker_note.empty()) view["speaker_note"] = to_json(plan.speaker_note);
    if (plan.image) view["image"] = to_json(*plan.image);
    if (!plan.deck.empty()) view["deck"] = plan.deck;
    if (plan.questions != 0) view["questions"] = plan.questions;
    if (plan.kind == item_kind::swot)
        view["lines"] = {{"strengths", lines_view(plan.lines.strengths)},
            {"weaknesses", lines_view(plan.lines.weaknesses)}, {"opportunities", lines_view(plan.lines.opportunities)},
            {"threats", lines_view(plan.lines.threats)}};
    if (it.rounds.empty()) return view;
    json options = json::array();
    for (const option& one : plan.options) {
        json o{{"id", one.id}, {"text", to_json(one.text)}};
        if (!one.detail.empty()) o["detail"] = to_json(one.detail);
        if (!one.answers.empty()) o["answers"] = one.answers;
        if (one.image) o["image"] = to_json(*one.image);
        if (json from = sources_view(of, one, who); !from.empty()) o["from"] = std::move(from);
        options.push_back(std::move(o));
    }
    view["options"] = std::move(options);
    if (plan.as_cards) view["as"] = "cards";
    if (sees_all(who) && !plan.carries.empty()) view["carries"] = plan.carries;
    // Only who may take it back is told.
    if (sees_all(who))
        for (const auto& [word, why] : plan.covered)
            view["covered"].push_back({{"word", word}, {"text", to_json(why)}});
    view["method"] = plan.method;
    if (const method_traits* traits = traits_of(plan.method))
        view["form"] = {{"ballot", to_text(traits->ballot)}, {"result", to_text(traits->result)},
            {"unit", traits->unit}, {"shares", traits->has_shares}};
    view["decides"] = decides(plan);
    if (const vote_round* stands = it.standing()) view["stands"] = stands->number;
    view["params"] = json::parse(plan.params);
    view["secrecy"] = to_text(plan.ballots);
    if (it.settled) view["settled"] = true;
    view["shuffle"] = plan.shuffle;
    view["results"] = plan.live_results ? "live" : "hidden";
    if (plan.batch) view["batch"] = *plan.batch;
    if (plan.seconds) view["seconds"] = *plan.seconds;
    view["status"] = to_text(it.now().status);
    view["round"] = it.now().number;
    view["revealed"] = it.now().revealed;
    if (it.ends) {
        view["ends"] = *it.ends * 1000;
        view["then"] = it.close_at_zero ? "close" : "warn";
    } else if (plan.seconds) {
        view["then"] = plan.close_at_zero ? "close" : "warn";
    }
    if (!it.now().check.empty()) view["check"] = it.now().check;
    json rounds = json::array();
    for (const vote_round& round : it.rounds) {
        rounds.push_back(round_view(round));
        if (sees_all(who) && !round.hands.empty()) rounds.back()["hands"] = round.hands;
        if (who == role::voter || !sees_results(who, it, round)) continue;
        if (json stacks = stacks_view(plan, round); !stacks.empty()) rounds.back()["stacks"] = std::move(stacks);
    }
    view["rounds"] = std::move(rounds);
    return view;
}

json stage_view_of(const workshop& of, role who) {
    const stage_state& stage = of.stage();
    json view{{"view", to_text(stage.view)}, {"item", stage.item.empty() ? json(nullptr) : json(stage.item)},
        {"round", stage.round == 0 ? json(nullptr) : json(stage.round)}, {"qr", stage.qr}, {"frozen", stage.frozen}};
    if (!stage.option.empty()) view["option"] = stage.option;
    if (stage.has_told_plan) view["plan"] = true;
    if (of.questions().mode() != question_mode::off) view["questions"] = to_text(of.questions().mode());
    if (stage.question != 0) view["question"] = stage.question;
    if (who == role::voter) return view;  // phones show what is on the wall in their own way
    if (stage.questions_taken != 0) view["questions_taken"] = stage.questions_taken;
    if (const picture_ref* next = next_picture(of)) view["next_image"] = next->full;
    const stage_look& look = stage.look;
    if (look.page) view["page"] = *look.page;
    if (look.face) view["face"] = *look.face;
    if (look.order) view["order"] = *look.order;
    if (look.lang) view["lang"] = *look.lang;
    if (look.theme) view["theme"] = *look.theme;
    if (look.corner) view["corner"] = *look.corner;
    return view;
}

json order_view(const workshop& of, role who) {
    json order = json::array();
    for (const auto& it : of.items())
        if (sees_item(who, *it)) order.push_back(it->plan.id);
    return order;
}

json head_view(const workshop& of, role who) {
    const agenda& plan = of.plan();
    json groups = json::array();
    for (const stakeholder_group& group : plan.groups) groups.push_back(to_json(group));
    json view{{"code", of.code()}, {"title", to_json(plan.title)}, {"sample", plan.sample},
        {"languages", plan.languages}, {"groups", std::move(groups)}, {"group_required", plan.rules.group_required},
        {"group_limit", plan.rules.group_limit}, {"ballots", ballots_of(of)}, {"methods", methods_of(of)},
        {"digits", plan.rules.digits}};
    if (!plan.rehearsal_of.empty()) view["rehearsal"] = true;
    if (!plan.rehearsal_of.empty() && who == role::facilitator) view["rehearsal_of"] = plan.rehearsal_of;
    if (!plan.look.empty()) view["branding"] = to_json(plan.look);
    if (plan.rules.self_paced) view["self_paced"] = true;
    if (of.has_cards()) view["admission"] = "cards";
    if (of.is_archived()) view["archived"] = true;
    if (sees_all(who) && !plan.paper.empty()) view["letterhead"] = to_json(plan.paper);
    return view;
}

json workshop_view(const workshop& of, role who, bool with_past_items) {
    json items = json::array();
    for (const auto& it : of.items())
        if (with_past_items ? sees_item(who, *it) : is_in_welcome(of, who, *it))
            items.push_back(item_view(of, *it, who));
    json view = head_view(of, who);
    view["items"] = std::move(items);
    view["stage"] = stage_view_of(of, who);
    return view;
}

std::string tally_view(const workshop& of, const item_state& it, const vote_round& round, role who,
    const result_finder& results, extent to) {
    json view{{"type", "tally"}, {"item", it.plan.id}, {"round", round.number}, {"entry", of.last()},
        {"ballots", round.ballots_told()}, {"voters", of.could_vote(it, round).all}};
    if (who != role::voter) tell_channels(round, view);
    if (!sees_results(who, it, round)) return view.dump();
    const bool frozen = of.frozen() != nullptr && of.stage().item == it.plan.id && of.stage().round == round.number;
    if (frozen) view["since"] = round.ballots_told() - of.frozen()->box.cast().ballots;
    const bool in_steps = moves_in_steps(of, it.plan, who);
    const auto shown = results(it, round,
        in_steps                       ? picture::in_steps
            : frozen && !sees_all(who) ? picture::frozen
                                       : picture::newest);
    // Results that were counted a moment ago come with the ballots they were counted from; how many have voted by now
    // is news for phones all the same.
    if (shown != nullptr && !in_steps) view["ballots"] = shown->ballots;
    if (frozen && in_steps && who == role::stage) view["ballots"] = of.frozen()->box.cast().ballots;
    // Without `batch`, phones get a tally only at each step, so a count sent between steps would go stale.
    if (in_steps && !frozen && (who == role::stage || it.plan.batch || shown == nullptr))
        if (const auto next = results(it, round, picture::next_step); next && next->ballots > round.ballots_told())
            view["needs"] = next->ballots - round.ballots_told();
    if (shown == nullptr || who == role::voter) return with_result(view, shown, who);
    if (!shown->tag.empty()) view["whole"] = shown->tag;
    return to == extent::message ? within_bounds(std::move(view), shown, who) : with_result(view, shown, who);
}

std::vector<std::pair<const item_state*, const vote_round*>> tallies_for(
    const workshop& of, role who, bool with_past_items) {
    std::vector<std::pair<const item_state*, const vote_round*>> all;
    for (const auto& it : of.items()) {
        if (with_past_items ? !sees_item(who, *it) : !is_in_welcome(of, who, *it)) continue;
        for (const vote_round& round : it->rounds) {
            const bool on_stage = of.stage().item == it->plan.id && of.stage().round == round.number;
            // Beside the current round the one before it: that comparison is why people vote again. And the one that
            // stands, where a later one changed nothing.
            const bool before = round.number + 1 == it->now().number || &round == it->standing();
            if (sees_all(who) || &round == &it->rounds.back() || on_stage || before) all.emplace_back(it.get(), &round);
        }
    }
    return all;
}

std::string results_view(const workshop& of, bool with_key, const result_finder& results) {
    const role who = with_key ? role::organiser : role::stage;
    std::string items;
    for (const auto& it : of.items()) {
        if (it->rounds.empty() || !sees_item(who, *it)) continue;
        std::string rounds;
        for (const vote_round& round : it->rounds) {
            if (!sees_results(who, *it, round)) continue;
            json view = round_view(round);
            view["voters"] = of.could_vote(*it, round).all;
            const auto shown = results(*it, round, with_key ? picture::newest : picture::in_steps);
            // The wall tells the hall how its groups voted; nobody outside needs what the weights of groups are a key
            // to.
            // Nor groups that change with each ballot, which would show the group of each voter.
            const bool groups_move = round.status == item_status::open && of.plan().rules.group_limit > 1;
            const bool with_groups = with_key || (it->plan.weighting.weights.empty() && !groups_move);
            rounds.append(rounds.empty() ? "[" : ",").append(with_result(view, shown, who, with_groups));
        }
        if (rounds.empty()) continue;
        json item{{"id", it->plan.id}, {"title", to_json(it->plan.title)}, {"method", it->plan.method}};
        if (const vote_round* stands = it->standing(); stands != nullptr && sees_results(who, *it, *stands))
            item["stands"] = stands->number;
        items.append(items.empty() ? "[" : ",").append(with_members(item, {{"rounds", rounds + "]"}}));
    }
    json view{{"code", of.code()}, {"title", to_json(of.plan().title)}, {"entry", of.last()}};
    if (of.last_public() < of.last()) view["log_until"] = of.last_public();
    return with_members(view, {{"items", items.empty() ? "[]" : items + "]"}});
}

}  // namespace sawt::core
