#include "server/export/content/minutes.hpp"

#include "server/disclosure/round_description.hpp"
#include "server/disclosure/rules.hpp"
#include "server/disclosure/sensitive_sums.hpp"
#include "server/disclosure/shown_result.hpp"
#include "server/record/results/counted_rounds.hpp"
#include "server/record/results/notice_kinds.hpp"
#include "server/record/results/round_filter.hpp"
#include "server/record/results/round_wording.hpp"
#include "server/record/state/hidden_text.hpp"
#include "server/record/state/meeting_rules.hpp"

#include <sawt/content.hpp>
#include <sawt/role.hpp>

#include <algorithm>
#include <ranges>
#include <cmath>
#include <iterator>
#include <tuple>

namespace sawt::exporting {

namespace {

using nlohmann::json;

std::vector<group_cut> cuts_of(const item& vote, const std::string& shown) {
    std::vector<group_cut> cuts;
    if (shown.empty()) return cuts;
    json groups = json::parse(shown);
    for (json& group : groups) {
        group_cut cut;
        cut.id = group.at("id").get<std::string>();
        if (const auto merged = group.find("merged"); merged != group.end())
            cut.merged = merged->get<std::vector<std::string>>();
        cut.ballots = group.at("ballots").get<std::uint64_t>();
        cut.answers = group.at("result").at("turnout").at("counted").get<std::uint64_t>();
        cut.voters = group.value("of", std::uint64_t{0});
        if (!vote.option_ids.empty()) cut.figures = group_figures(vote, group.at("result"));
        cuts.push_back(std::move(cut));
    }
    return cuts;
}

// What closed a round after it was last opened: an open round that is made void is closed by that.
const step* closing_step(const chronicle& of, std::string_view item, round_number round) {
    const step* opened = of.last_step(deed::open, item, round);
    const auto found = std::find_if(of.steps().begin(), of.steps().end(), [&](const step& one) {
        const bool closes = one.what == deed::close || (one.what == deed::annul && one.option.empty());
        return closes && one.item == item && one.round == round && (opened == nullptr || one.entry > opened->entry);
    });
    return found == of.steps().end() ? nullptr : &*found;
}

std::vector<named_ballot> named_ballots(const chronicle& of, const item_state& it, const vote_round& round) {
    std::vector<named_ballot> all;
    if (it.plan.ballots != secrecy::named) return all;
    round.ballots.each([&](std::string_view voter, const kept_ballot& kept) {
        if (round.excluded.contains(voter) || round.is_mistyped(kept.ballot)) return;
        named_voter who = of.voter_of(kept.entry);
        all.push_back({std::move(who.name), std::string(kept.ballot), who.card});
    });
    std::sort(all.begin(), all.end(), [](const named_ballot& a, const named_ballot& b) {
        return std::tie(a.name, a.card, a.ballot) < std::tie(b.name, b.card, b.ballot);
    });
    return all;
}

// Those that came into the log too late or against the rules, and those that were turned away at the door.
refusals refused_in(const chronicle& of, const item& vote, const vote_round& round) {
    refusals all = of.refused_ballots(vote.id, round.number);
    for (const auto& [reason, many] : round.turned_away) all[reason] += many;
    return all;
}

decision decision_of(const chronicle& of, const item_state& it, const vote_round& round, disclosure::audience reader) {
    round_result counted = shown_content(it.plan, round, of.state().count(it, round));
    if (!disclosure::is_staff(reader)) counted = disclosure::without_sensitive_sums(it.plan, std::move(counted));
    const round_result merged = with_ideas_merged(it.plan, round, counted);
    const disclosure::shown_result shown =
        disclosure::show(of.state(), it, round, counted, disclosure::extent::document);
    decision told;
    const item worded = vote_as_worded_in(of.state(), it, round);
    told.plan = vote_in_round(worded, round);
    told.round = round.number;
    told.rounds = static_cast<round_number>(it.rounds.size());
    told.stands = it.standing() == &round;
    told.speaks = &disclosure::reported_round(it) == &round;
    told.status = round.is_opening() && round.annulled.empty() ? item_status::open : round.status;
    told.is_unread = round.is_unread() || round.withheld_under > 0;
    told.has_receipt_codes = disclosure::lists_receipt_codes(it.plan, round);
    told.revealed = round.revealed;
    told.is_announced = round.is_announced;
    if (const auto opened = std::ranges::find(of.steps(), round.opened, &step::entry); opened != of.steps().end())
        told.opened = *opened;
    if (const step* closed = closing_step(of, it.plan.id, round.number);
        closed != nullptr && told.status == item_status::closed)
        told.closed = *closed;
    told.role = role_of(of.state(), it);
    told.notices = notices_of(of.state(), it, round, notice_audience::documents);
    told.history_line = history_line_of(of.state(), it, round);
    told.needs_round_number = needs_round_number(it, round);
    told.check = round.check;
    told.attendance = attendance_in(of.state(), it, round);
    if (!round.annulled.empty()) {  // its number present may be the mistake, and cannot be corrected
        if (told.attendance.of.is_present()) told.attendance.of = {};
        told.attendance.exceeded.reset();
    }
    told.ballots = told.attendance.voted;
    if (const auto raised = round.hands.find(""); raised != round.hands.end()) told.abstaining_hands = raised->second;
    told.by_channel = round.by_channel();
    if (round.paper == paper_mode::only) {  // the tablet's form only served to type the papers
        told.by_channel.paper += told.by_channel.tablet;
        told.by_channel.tablet = 0;
    }
    told.refused = refused_in(of, it.plan, round);
    told.result = json::parse(shown.result);
    told.decided = verdict_on(it.plan, round, counted);
    told.sheet = sheet_of(it.plan,
        round.stacks.all().empty() ? told.result : to_json(merged.total, merged.cast, round.box->entitled(), {}),
        told.decided, told.status, name_all);
    told.chart = chart_model_of(it.plan, told.result, told.decided, told.status, told.sheet);
    told.groups = cuts_of(it.plan, shown.groups);
    told.findings = shown.found;
    told.by_name = named_ballots(of, it, round);
    for (shown_topic& topic : shown_topics(it.plan, round, counted.total)) {
        if (!topic.title.empty()) told.topic_titles[topic.terms.front()] = std::move(topic.title);
        told.stacks.push_back(std::move(topic.terms));
    }
    told.why = explain(of.state().plan(), worded, merged);
    if (told.is_unread) told.why.decided = {};  // it would say that no ballots were counted
    if (asks_for_reasons(it.plan)) told.reasons = reasons_in(of.state(), it, round);
    told.is_in_survey = of.state().plan().rules.self_paced;
    told.is_replaced = of.state().replacement_of(it.plan.id) != nullptr;
    told.is_annulled = !round.annulled.empty();
    for (const auto& [option, reason] : round.annulled_options) told.struck_options.insert(option);
    return told;
}

// Who took part, by group, under the same protection as results.
std::vector<group_cut> joined_groups(const workshop& of, const workshop_attendance& attendance) {
    std::vector<group_cut> cuts;
    const std::vector<std::string> ids = of.group_ids();
    std::vector<std::uint64_t> voters;
    for (const std::string& id : ids)
        voters.push_back(attendance.by_group.contains(id) ? attendance.by_group.at(id) : 0);
    const std::vector<bool> merge = of.order().together(ids, voters);
    group_cut others;
    others.id = "others";
    for (std::size_t i = 0; i < ids.size(); ++i) {
        if (merge[i]) {
            others.merged.push_back(ids[i]);
            others.voters += voters[i];
        } else {
            cuts.push_back({ids[i].empty() ? "none" : ids[i], {}, 0, voters[i], {}});
        }
    }
    // All groups in one would say nothing, and would call large groups small.
    if (!others.merged.empty() && !cuts.empty()) cuts.push_back(std::move(others));
    if (!cuts.empty() && attendance.by_group.contains("") && attendance.by_group.at("") > 0)
        cuts.push_back({"none", {}, 0, attendance.by_group.at(""), {}});
    return cuts;
}

std::vector<public_question> public_questions(const question_board& board) {
    std::vector<public_question> all;
    for (const question& one : board.all())
        if (one.is_public()) all.push_back({one.text, one.votes, one.state == question_state::answered});
    std::ranges::stable_sort(all, std::greater{}, &public_question::votes);
    return all;
}

void name_helpers(const chronicle& of, strategy_plan& plan) {
    for_each_priority(plan, [&](plan_objective& objective) {
        for (plan_project& project : objective.projects)
            for (std::string& name : project.helpers)
                if (const auto listed = of.holder_of(card_in_name(name)); !listed.empty()) name = listed;
    });
}

bool has_lost_its_tie(const minutes& told, const decision& runoff) {
    const bool has_outcome = runoff.decided.is == verdict::kind::adopted || runoff.decided.is == verdict::kind::tied;
    if (!runoff.plan.runoff_of || !runoff.stands || !has_outcome) return false;
    const decision* tied = told.of(runoff.plan.runoff_of->item);
    if (tied == nullptr || tied->round != runoff.plan.runoff_of->round) return true;
    if (!runoff.is_announced) return tied->decided.is != verdict::kind::tied;
    return !std::ranges::contains(tied->decided.runoffs, runoff.plan.id, &verdict::runoff_choice::item);
}

void mark_lapsed_runoffs(minutes& told) {
    for (decision& one : told.decisions) {
        if (!has_lost_its_tie(told, one)) continue;
        one.has_lapsed = true;
        one.stands = false;
        one.decided = {};
        one.decided.is = verdict::kind::opinion;
        one.sheet = sheet_of(one.plan, one.result, one.decided, one.status, name_all);
        one.sheet.says = {{"runoff_lapsed", {}}};
        one.chart = chart_model_of(one.plan, one.result, one.decided, one.status, one.sheet);
    }
}

// The method belongs beside the result, or a lot would read as somebody's choice.
void add_tie_methods(minutes& told) {
    for (decision& one : told.decisions) {
        const auto latest = std::ranges::find_if(told.history | std::views::reverse, [&](const result_event& event) {
            return event.is == result_event::kind::tie_break && event.item == one.plan.id && event.round == one.round;
        });
        if (one.decided.tie_break && latest != told.history.rend() && !latest->reason.empty())
            one.sheet.says.push_back({"tie_method", {{"text", latest->reason}}});
    }
}

// Such a runoff would otherwise read as a seat that is still undecided.
void mark_settled_runoff_ties(minutes& told) {
    for (decision& one : told.decisions) {
        if (!one.plan.runoff_of || !one.stands || one.decided.is != verdict::kind::tied) continue;
        const decision* tied = told.of(one.plan.runoff_of->item);
        if (tied == nullptr || tied->decided.is != verdict::kind::adopted) continue;
        one.sheet.says = {{"runoff_tied_settled", {}}};
        one.why.tie = {};
    }
}

// To the documents, a long list or a vote that only looked like one on priorities is a decision or a poll.
void demote_unused_priorities(minutes& told) {
    const auto& used = told.strategy.plan.priority_votes;
    for (decision& one : told.decisions) {
        const std::string& vote = one.plan.runoff_of ? one.plan.runoff_of->item : one.plan.id;
        if (std::ranges::count(used, vote) > 0)
            one.role = item_role::priorities;
        else if (one.role == item_role::priorities)
            one.role = decides(one.plan) ? item_role::decision : item_role::poll;
    }
}

void number_listed_votes(const workshop& state, minutes& told) {
    std::map<const item_state*, std::size_t> numbers;
    for (const auto& it : state.items())
        if (!it->rounds.empty() && state.replacement_of(it->plan.id) == nullptr)
            numbers.emplace(it.get(), numbers.size() + 1);
    std::map<std::size_t, std::set<std::string>> replaced;
    for (decision& one : told.decisions) {
        const item_state* vote = state.find(one.plan.id);
        while (const item_state* replacement = state.replacement_of(vote->plan.id)) vote = replacement;
        one.listed_number = numbers[vote];
        if (!one.is_replaced) continue;
        replaced[one.listed_number].insert(one.plan.id);
        one.replaced_mark = "(" + std::to_string(replaced[one.listed_number].size()) + ")";
    }
}

void add_earlier_motions(const workshop& state, minutes& told) {
    for (decision& one : told.decisions) {
        if (one.plan.in_favour.empty()) continue;
        const item_state& it = *state.find(one.plan.id);
        for (const auto& [vote, round] : discarded_rounds(state, it, *it.round(one.round))) {
            const decision& earlier = *told.of(vote->plan.id, round->number);
            if (earlier.is_replaced || earlier.plan.title != one.plan.title) one.earlier_motions.push_back(earlier);
        }
    }
}

// The plan's own notices are for the room, which is not told how an annulled round would have ended.
void add_annulled_outcomes_to_plan(minutes& told) {
    for (plan_notices& vote : told.strategy.plan.notices)
        if (const decision* held = told.of(vote.item))
            std::ranges::copy_if(
                held->notices, std::back_inserter(vote.notices), notice_kinds::is_about_annulled_outcome);
}

// A working group's theme may have been hidden since the event.
std::vector<result_event> history_without_hidden_text(const chronicle& of) {
    std::vector<result_event> history = of.history();
    for (result_event& event : history)
        if (const item_state* it = of.state().find(event.item))
            for (auto* groups : {&event.added, &event.removed})
                *groups = of.state().without_hidden_text(it->plan, std::move(*groups));
    return history;
}

}  // namespace

std::uint32_t card_in_name(std::string_view name) {
    const bool is_card = name.size() >= 2 && name.size() <= 5 && name.starts_with('#') &&
        name.find_first_not_of("0123456789", 1) == std::string_view::npos;
    return is_card ? static_cast<std::uint32_t>(std::stoul(std::string(name.substr(1)))) : 0;
}

bool decision::has_result() const {
    return ballots_that_are("counted") > 0 || !at(result, {"flip_chart"}).empty() ||
        (is_by_tables(plan) && decided.is == verdict::kind::opinion);
}

std::uint64_t decision::ballots_that_are(std::string_view kind) const {
    const json& count = at(result, {"turnout", kind});
    if (!count.is_number()) return 0;
    const json& spoiled = at(result, {"turnout", "spoiled"});
    return count.get<std::uint64_t>() - (kind == "empty" && spoiled.is_number() ? spoiled.get<std::uint64_t>() : 0);
}

std::uint64_t decision::refused_ballots() const {
    std::uint64_t all = 0;
    for (const auto& [reason, many] : refused) all += many;
    return all;
}

bool decision::is_weighted() const { return !plan.weighting.weights.empty(); }

rational decision::ballot_weight(std::string_view group, std::uint64_t counted) const {
    const auto given = plan.weighting.weights.find(group);
    if (given == plan.weighting.weights.end()) return 1;
    return given->second / rational(plan.weighting.how == group_weighting::mode::share ? counted : 1);
}

const decision* minutes::of(std::string_view item, round_number round) const {
    const auto found = std::find_if(decisions.begin(), decisions.end(),
        [&](const decision& one) { return one.plan.id == item && one.round == round; });
    return found == decisions.end() ? nullptr : &*found;
}

const decision* minutes::of(std::string_view item) const {
    const auto found =
        std::ranges::find_if(decisions, [&](const decision& one) { return one.plan.id == item && one.speaks; });
    return found == decisions.end() ? nullptr : &*found;
}

std::string day_at(utc_seconds at, std::int64_t utc_offset) { return to_iso(at + utc_offset).substr(0, 10); }

plan_query assessed_at(plan_query query, utc_seconds now) {
    if (query.has_progress) query.today = day_at(now, query.utc_offset);
    return query;
}

strategy_record strategy_record_of(
    const workshop& of, utc_seconds now, disclosure::audience reader, const plan_source& source) {
    return {of.code(), of.plan().title, of.plan().sample, of.plan().paper, meeting_times_of(of).began,
        attendance_of(of),
        disclosure::exported_plan(source.later != nullptr ? *source.later : of, reader, assessed_at(source.query, now)),
        of.plan().look, of.has_cards(), of.plan().languages.empty() ? "" : of.plan().languages.front(),
        !source.query.has_progress};
}

minutes minutes_of(const chronicle& of, utc_seconds now, disclosure::audience reader, const plan_source& source) {
    const workshop& state = of.state();
    minutes told;
    told.code = state.code();
    told.plan = state.plan();
    told.until = of.until();
    told.entries = state.last();
    told.root = to_hex(state.root());
    told.strategy = strategy_record_of(state, std::max(now, of.until()), reader, source);
    if (told.strategy.attendance.basis == attendance_basis::cards)
        told.strategy.checked_in_without_card = of.checked_in_without_card();
    told.strategy.present_by_proxy = of.present_by_proxy();
    if (!state.plan().groups.empty()) {
        told.joined = joined_groups(state, told.strategy.attendance);
        told.plan_groups = joined_groups(state, told.strategy.plan_attendance());
    }
    told.steps = of.steps();
    told.history = history_without_hidden_text(of);
    told.hidden_texts = count_hidden_texts(state);
    told.ends_early = of.ends_early();
    for (const auto& it : state.items()) {
        told.items.push_back(it->plan);
        if (it->rounds.empty()) continue;
        told.reasons[it->plan.id] = reasons_about(state, it->plan.id, false);
        told.has_weights = told.has_weights || !it->plan.weighting.weights.empty();
        for (const vote_round& round : it->rounds) told.decisions.push_back(decision_of(of, *it, round, reader));
    }
    mark_lapsed_runoffs(told);
    mark_settled_runoff_ties(told);
    add_tie_methods(told);
    demote_unused_priorities(told);
    number_listed_votes(state, told);
    add_earlier_motions(state, told);
    add_annulled_outcomes_to_plan(told);
    told.began = told.strategy.held > 0 ? told.strategy.held : state.created_at();
    told.ended = std::max(told.began, meeting_times_of(state).ended);
    if (state.has_cards()) name_helpers(of, told.strategy.plan);
    told.questions = public_questions(state.questions());
    told.withheld_questions = state.questions().all().size() - told.questions.size();
    told.cards = state.cards().totals();
    return told;
}

std::optional<rational> number_in(const json& value) {
    if (value.is_number_float())
        return std::isfinite(value.get<double>()) ? std::optional(rational(value.get<double>())) : std::nullopt;
    if (value.is_number_unsigned()) return rational(value.get<std::uint64_t>());
    if (value.is_number_integer()) return rational(value.get<std::int64_t>());
    return value.is_string() ? parse_rational(value.get_ref<const std::string&>()) : std::nullopt;
}

const json& at(const json& in, std::initializer_list<std::string_view> path) {
    static const json none;
    const json* found = &in;
    for (const std::string_view name : path) {
        if (!found->is_object()) return none;
        const auto member = found->find(name);
        if (member == found->end()) return none;
        found = &*member;
    }
    return *found;
}

}  // namespace sawt::exporting
