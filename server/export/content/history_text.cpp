#include "server/export/content/history_text.hpp"

#include "server/export/html.hpp"
#include "server/export/content/formal_record.hpp"
#include "server/export/content/notice_text.hpp"
#include "server/export/content/participation_text.hpp"
#include "server/export/content/sheet_text.hpp"
#include "server/export/content/strategy_parts.hpp"
#include "server/export/words.hpp"
#include "server/export/content/result_facts.hpp"

#include <algorithm>
#include <array>
#include <iterator>
#include <set>

namespace sawt::exporting {

namespace {

using event_kind = result_event::kind;

struct outcome_words {
    word adopted, nothing, tied, approved, not_approved, elected, nobody;
};
constexpr outcome_words earlier_outcome{words::history_was_adopted, words::history_was_nothing, words::history_was_tied,
    words::history_was_approved, words::history_was_not_approved, words::history_was_elected,
    words::history_was_nobody};
constexpr outcome_words present_outcome{words::history_is_adopted, words::history_is_nothing, words::history_is_tied,
    words::history_is_approved, words::history_is_not_approved, words::history_is_elected, words::history_is_nobody};

std::string sentences(std::vector<std::string> all) {
    std::erase(all, "");
    return joined(all, " ");
}

std::string quoted_options(const voice& in, const decision& of, const std::vector<std::string>& ids) {
    std::vector<std::string> names;
    names.reserve(ids.size());
    for (const std::string& id : ids) names.push_back(quoted_name(in, label_of(in, of, id)));
    return joined(names, in(words::and_));
}

// Without counts: two counts that differ by one ballot would give that ballot away.
std::string outcome_sentences(const voice& in, const decision& of, const verdict& decided, const outcome_words& say) {
    if (decided.is == verdict::kind::withheld) return {};  // nobody knows what its ballots say
    if (!of.plan.in_favour.empty())
        return std::string(in(decided.adopts(of.plan.in_favour) ? say.approved : say.not_approved));
    const bool elects = of.role == item_role::election;
    return sentences(
        {decided.options.empty() ? std::string(in(elects ? say.nobody : say.nothing))
                                 : in(elects ? say.elected : say.adopted, quoted_options(in, of, decided.options)),
            decided.is == verdict::kind::tied ? in(say.tied, quoted_options(in, of, decided.open)) : ""});
}

std::string groups_sentence(const voice& in, word say, const std::vector<option>& groups) {
    std::vector<std::string> names;
    names.reserve(groups.size());
    for (const option& one : groups) names.push_back(quoted_name(in, in.text(one.text)));
    return names.empty() ? "" : in(say, joined(names, in(words::and_)));
}

std::string reason_sentence(const voice& in, const result_event& event) {
    return event.reason.empty() ? "" : in(words::pair, in(words::reason), quoted_name(in, in.text(event.reason))) + ".";
}

std::string what_happened(const voice& in, const decision& of, const result_event& event) {
    const std::string round = in.number(std::uint64_t{event.round}),
                      round_before = in.number(std::uint64_t{event.before.round}),
                      subject = event.options.empty() ? in(words::history_the_round, round)
                                                      : quoted_options(in, of, event.options);
    switch (event.is) {
        case event_kind::reopened: return in(words::history_reopened, rational(event.before.ballots));
        case event_kind::new_round:
            return in(words::history_round, rational(event.before.ballots), round, round_before);
        case event_kind::official_round: return in(words::history_official, round, round_before);
        case event_kind::annulled: return in(words::history_annulled, subject, quoted_name(in, in.text(event.reason)));
        case event_kind::restored: return in(words::history_restored, subject);
        case event_kind::excluded:
            return event.excluded == 0 ? std::string(in(words::history_included))
                                       : in(words::history_excluded, rational(event.excluded));
        case event_kind::tie_break:
            if (const auto& choice = of.decided.tie_break; choice && event.options.size() > choice->places)
                return in(words::history_tie_adopted, subject);
            return event.options.empty()
                ? std::string(in(words::history_tie_break_withdrawn))
                : sentences({in(words::history_tie_broken, subject), reason_sentence(in, event)});
        case event_kind::cards_blocked: return in(words::history_cards_blocked, round, in.number(event.blocked_cards));
        case event_kind::attendance:
            return sentences(
                {in(words::history_present, round,
                     event.present_before == 0 ? in.number(event.present)
                                               : in(words::history_present_instead, in.number(event.present),
                                                     in.number(event.present_before))),
                    reason_sentence(in, event), std::string(in(words::history_outside_check_code))});
        case event_kind::groups_changed: break;
    }
    return sentences({groups_sentence(in, words::history_groups_added, event.added),
        groups_sentence(in, words::history_groups_removed, event.removed)});
}

bool has_lapsed(const decision& of, const result_event& event) {
    const auto& choice = of.decided.tie_break;
    return event.is == event_kind::tie_break && !event.options.empty() &&
        !(of.round == event.round && choice && std::ranges::is_permutation(choice->chosen, event.options));
}

// A count that was replaced before the room saw it had adopted nothing. A notice says if it would have differed.
std::string earlier_outcome_text(const voice& in, const decision& of, const result_event& event) {
    const earlier_result& before = event.before;
    if (!before.decided || before.decided->is == verdict::kind::annulled) return {};
    const bool replaces_count = event.is == event_kind::reopened || event.is == event_kind::new_round ||
        (event.is == event_kind::annulled && event.options.empty());
    if (replaces_count && !before.was_shown) return std::string(in(words::history_unannounced));
    if (before.decided->is == verdict::kind::rejected) return std::string(in(words::history_was_rejected));
    return outcome_sentences(in, of, *before.decided, earlier_outcome);
}

history_line event_line(const voice& in, const decision& of, const result_event& event, bool states_check) {
    constexpr std::array<std::string_view, 10> kinds{"reopened", "new-round", "official-round", "annulled", "restored",
        "excluded", "tie-break", "groups-changed", "cards-blocked", "attendance"};
    const earlier_result& before = event.before;
    return {&of, kinds.at(static_cast<std::size_t>(event.is)), event.entry, event.at,
        sentences({what_happened(in, of, event),
            has_lapsed(of, event) ? std::string(in(words::history_tie_break_lapsed)) : "",
            before.decided && before.decided->is == verdict::kind::no_quorum ? std::string(in(words::history_no_quorum))
                                                                             : "",
            earlier_outcome_text(in, of, event),
            states_check && event.is != event_kind::attendance ? in(words::history_check, isolated(before.check))
                                                               : ""})};
}

// "“Laboratory” (7 votes), “Shop” (3 votes)"
std::string runoff_votes(const voice& in, const decision& runoff) {
    const bool counts_votes = runoff.status == item_status::closed && runoff.has_result() &&
        (runoff.plan.method == "plurality" || runoff.plan.method == "approval");
    std::vector<std::string> names;
    for (const std::string& id : runoff.plan.option_ids) {
        names.push_back(quoted_name(in, label_of(in, runoff, id)));
        if (const auto votes = number_in(at(runoff.result, {"scores", id})); votes && counts_votes)
            names.back().append(" (").append(in(words::vote_count, *votes)).append(")");
    }
    const std::string blank = counts_votes ? content::abstentions_text(in, runoff) : "";
    return joined(names, in(words::and_)) + (blank.empty() ? "" : " · " + blank);
}

std::string runoff_effect(const voice& in, const decision& runoff, const decision& tied) {
    const verdict::kind is = runoff.decided.is;
    const auto applied = std::ranges::find(tied.decided.runoffs, runoff.plan.id, &verdict::runoff_choice::item);
    if (applied != tied.decided.runoffs.end()) {
        const auto& chosen = applied->choice.chosen;
        return sentences({chosen.empty() ? "" : in(words::history_runoff_won, quoted_options(in, tied, chosen)),
            is == verdict::kind::tied ? std::string(in(words::history_runoff_tied)) : ""});
    }
    if (runoff.is_void() || is == verdict::kind::annulled) return std::string(in(words::history_runoff_annulled));
    if (runoff.has_lapsed) return verdict_text(in, runoff);
    return std::string(in(runoff.is_announced ? words::history_runoff_undecided : words::history_runoff_pending));
}

void add_runoffs(const voice& in, const minutes& told, std::vector<history_line>& lines) {
    for (const decision& one : told.decisions) {
        if (!one.speaks || !one.plan.runoff_of || !one.opened || one.status == item_status::waiting) continue;
        const decision* tied = told.of(one.plan.runoff_of->item);
        if (tied == nullptr) continue;
        const step when = one.closed.value_or(*one.opened);
        lines.push_back({tied, "runoff", when.entry, when.at,
            sentences({in(words::history_runoff, runoff_votes(in, one)), runoff_effect(in, one, *tied),
                one.check.empty() ? "" : in(words::history_runoff_check, isolated(one.check))})});
    }
}

// A poll is often asked before and after a discussion, and then each result is a finding. The round in the chart is
// last, as its caption. Nothing if there is no other round.
std::vector<std::string> round_results(const voice& in, const minutes& told, const decision& of) {
    const auto result = [&](const decision& one) {
        std::vector<std::string> facts{foremost(in, one, std::max<std::size_t>(3, one.plan.options.size())),
            content::facts_line(in, one, content::facts_for::round)};
        std::erase(facts, "");
        return in(words::pair, round_text(in, one), joined(facts, " · "));
    };
    std::vector<std::string> lines;
    for (const decision& other : told.decisions)
        if (!decides(of.plan) && other.plan.id == of.plan.id && other.round != of.round && other.ballots > 0 &&
            other.status == item_status::closed && !other.is_void() && other.has_result())
            lines.push_back(result(other));
    if (!lines.empty()) lines.push_back(result(of));
    return lines;
}

// Formal minutes give the figures of each round of a decision.
bool has_figures_in_minutes(const minutes& told, const decision& round, const decision& counted) {
    return decides(round.plan) && content::is_formal_meeting(told) && content::may_give_figures(round, counted);
}

// The question of a round, if it is not that of the reported one.
std::string other_wording(const voice& in, const decision& round, const decision& reported) {
    return round.plan.title == reported.plan.title ? "" : quoted_name(in, in.text(round.plan.title));
}

std::vector<std::string> other_round_figures(const voice& in, const minutes& told, const decision& of) {
    std::vector<std::string> lines;
    for (const decision& other : told.decisions) {
        if (other.plan.id != of.plan.id || other.round == of.round || other.is_void()) continue;
        if (!has_figures_in_minutes(told, other, of)) continue;
        const std::string figures = of.plan.in_favour.empty() ? foremost(in, other, other.plan.options.size()) : "";
        lines.push_back(in(words::pair, round_text(in, other),
            joined_nonempty({other_wording(in, other, of), verdict_text(in, other), figures,
                                content::facts_line(in, other, content::facts_for::round)},
                " · ")));
    }
    return lines;
}

// The round that is reported for this vote, or for the one that took its place.
const decision& successor_of(const minutes& told, const decision& vote) {
    const auto found = std::ranges::find_if(told.decisions,
        [&](const decision& one) { return one.speaks && !one.is_replaced && one.listed_number == vote.listed_number; });
    return found == told.decisions.end() ? vote : *found;
}

}  // namespace

std::vector<history_line> history_of(const voice& in, const minutes& told) {
    std::vector<history_line> lines;
    add_runoffs(in, told, lines);
    std::set<std::string_view> stated_checks{""};
    std::set<entry_number> harmless_corrections;
    for (const result_event& event : told.history) {
        if (const decision* vote = told.of(event.item))
            lines.push_back(event_line(in, *vote, event, stated_checks.insert(event.before.check).second));
        if (event.is == event_kind::attendance && !event.before.decided) harmless_corrections.insert(event.entry);
    }
    std::ranges::stable_sort(lines, {}, &history_line::entry);
    std::set<const decision*> concluded;
    for (auto line = lines.rbegin(); line != lines.rend(); ++line) {
        const decision& vote = *line->vote;
        const bool has_outcome = vote.status == item_status::closed && decides(vote.plan) &&
            !vote.plan.options.empty() && !vote.plan.runoff_of && !vote.is_replaced && !vote.is_void();
        if (has_outcome && !harmless_corrections.contains(line->entry) && concluded.insert(&vote).second)
            line->outcome = outcome_sentences(in, vote, vote.decided, present_outcome);
    }
    return lines;
}

std::vector<std::string> annulled_round_lines(const voice& in, const minutes& told, const decision& of) {
    std::vector<std::string> lines;
    for (const decision& round : told.decisions) {
        if (round.plan.id != of.plan.id || !round.is_void() || round.ballots == 0) continue;
        const bool has_figures = has_figures_in_minutes(told, round, successor_of(told, of));
        const std::string facts = joined_nonempty(
            {other_wording(in, round, of), has_figures ? foremost(in, round, round.plan.options.size()) : "",
                content::facts_line(in, round, content::facts_for::round)},
            " · ");
        const std::string name = in(words::void_mark, round_text(in, round));
        lines.push_back((round.rounds == 1 ? facts : in(words::pair, name, facts)) + ".");
    }
    return lines;
}

std::vector<std::string> related_results(
    const voice& in, const minutes& told, const std::vector<history_line>& history, const decision& of) {
    std::vector<std::string> lines;
    for (const history_line& line : history)
        if (line.vote == &of && line.kind == "runoff" && !of.decided.runoffs.empty()) lines.push_back(line.text);
    std::ranges::move(other_round_figures(in, told, of), std::back_inserter(lines));
    std::ranges::move(round_results(in, told, of), std::back_inserter(lines));
    return lines;
}

}  // namespace sawt::exporting
