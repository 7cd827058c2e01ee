#include "server/export/content/objective_text.hpp"

#include "server/export/html.hpp"
#include "server/export/content/sheet_text.hpp"
#include "server/export/content/strategy_parts.hpp"
#include "server/export/words.hpp"

#include <algorithm>
#include <utility>

namespace sawt::exporting {

namespace {

const plan_vote* vote_of(const strategy_plan& plan, const plan_objective& of) {
    const auto found = std::ranges::find(plan.votes, of.item, &plan_vote::item);
    return found == plan.votes.end() ? nullptr : &*found;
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
    for (const local_text& other : of.tied_with) others.push_back(in.text(other));
    return others.empty() ? "" : in(words::plan_tie_break, name_list(in, others));
}

bool is_combined(const plan_objective& of) { return of.parts.size() > 1; }

std::string ballot_wordings(const voice& in, const plan_objective& of) {
    std::vector<std::string> wordings;
    wordings.reserve(of.parts.size());
    for (const plan_objective& part : of.parts)
        wordings.push_back(quoted_name(in, in.text(part.text)) +
            (part.is_added && !of.is_added ? " (" + std::string(in(words::agreed_not_adopted)) + ")" : ""));
    return wordings.empty() ? "" : in(words::agreed_on_ballot, joined(wordings, in(words::and_)));
}

// The text for each part after its wording, or "" if no part has one.
template <class Text>
std::string for_each_part(const voice& in, const plan_objective& of, const char* between, Text text) {
    std::vector<std::string> texts;
    for (const plan_objective& part : of.parts)
        if (const std::string own = text(in, part); !own.empty())
            texts.push_back(in(words::pair, quoted_name(in, in.text(part.text)), own));
    return joined(texts, between);
}

}  // namespace

std::string share_text(const voice& in, bool counts_points, const decimal& percent) {
    return in(counts_points ? words::plan_share_points : words::plan_share_votes, in.percent(percent));
}

std::string share_text(const voice& in, const plan_objective& of) {
    if (!of.share) return {};
    const std::string share = share_text(in, of.counts_points, of.percent);
    return of.is_weighted ? as_weighted(in, share) : share;
}

std::string people_text(const voice& in, const plan_objective& of) {
    if (of.people == 0) return {};
    return in(
        of.counts_points ? words::plan_gave_points : words::plan_voted_for, rational(of.people), in.number(of.ballots));
}

std::string support_text(const voice& in, const plan_objective& of) {
    if (is_combined(of)) return for_each_part(in, of, "\n", support_text);
    const std::string share = share_text(in, of), people = people_text(in, of);
    return share.empty() || people.empty() ? share + people : in(words::plan_support_both, share, people);
}

std::string vote_sentence(const voice& in, const plan_objective& of) {
    if (is_combined(of)) return for_each_part(in, of, " ", vote_sentence);
    const std::string share = share_text(in, of), people = people_text(in, of);
    if (people.empty()) return share.empty() ? "" : in(words::objective_share, share);
    if (share.empty()) return in(words::objective_vote, people);
    return in(words::objective_vote,
        of.is_weighted ? in(words::plan_support_both, people, share) : people + " (" + share + ")");
}

std::string origin_label(const voice& in, const plan_objective& of) {
    std::vector<std::string> labels{of.is_by_project ? std::string(in(words::agreed_by_project)) : "",
        of.is_added ? std::string(in(words::agreed_is_added)) : "", ballot_wordings(in, of), tie_label(in, of)};
    return joined_nonempty(std::move(labels), " · ");
}

std::string origin_sentences(const voice& in, const plan_objective& of) {
    std::vector<std::string> sentences;
    if (of.is_by_project) sentences.push_back(in(words::agreed_sentence, in(words::agreed_by_project)));
    if (of.is_added) sentences.push_back(in(words::agreed_sentence, in(words::agreed_is_added)));
    if (!of.parts.empty()) sentences.push_back(in(words::agreed_sentence, ballot_wordings(in, of)));
    sentences.push_back(tie_sentence(in, of));
    if (is_combined(of)) sentences.push_back(for_each_part(in, of, " ", tie_sentence));
    return joined_nonempty(std::move(sentences), " ");
}

std::string agreement_line(const voice& in, const plan_vote& vote) {
    if (!vote.agreement) return {};
    const agreement_summary& agreed = *vote.agreement;
    std::vector<std::string> changes;
    for (const auto& [word, count] : {std::pair{words::agreed_added, agreed.added},
             {words::agreed_combined, agreed.combined}, {words::agreed_reworded, agreed.reworded}})
        if (count > 0) changes.push_back(in(word, rational(count)));
    const std::string date = due_text(in, day_at(in.local(agreed.at), 0));
    const std::string votes = in(words::agreed_votes, in.number(agreed.in_favour), in.number(agreed.against));
    return joined_nonempty({changes.empty() ? "" : in(words::agreed_changes, joined(changes, in(words::and_))),
                               agreed.motion.empty() ? in(words::agreed_by_facilitator, date)
                                                     : in(words::agreed_by_vote,
                                                           agreed.is_weighted ? as_weighted(in, votes) : votes, date)},
        " ");
}

std::string agreed_list_text(const voice& in, const strategy_plan& plan, std::string_view item) {
    const auto vote = std::ranges::find(plan.votes, item, &plan_vote::item);
    if (vote == plan.votes.end() || !vote->agreement) return {};
    std::vector<std::string> titles;
    for (const plan_objective& one : plan.objectives)
        if (one.item == item && !one.is_dropped_by_room) titles.push_back(quoted_name(in, in.text(one.text)));
    return agreement_line(in, *vote) + " " + in(words::pair, in(words::agreed_title), joined(titles, in(words::and_)));
}

std::string agreement_lines(const voice& in, const strategy_plan& plan) {
    std::vector<std::string> lines;
    for (const plan_vote& vote : plan.votes)
        if (vote.agreement)
            lines.push_back(plan.votes.size() == 1
                    ? agreement_line(in, vote)
                    : in(words::pair, quoted_name(in, in.text(vote.title)), agreement_line(in, vote)));
    return joined(lines, " ");
}

std::string ballot_details(const voice& in, const plan_objective& of) {
    if (!is_combined(of)) return in.text(of.detail);
    std::vector<std::string> details;
    details.reserve(of.parts.size());
    for (const plan_objective& part : of.parts) details.push_back(in.text(part.detail));
    return joined_nonempty(std::move(details), "\n");
}

std::string description_of(const voice& in, const plan_objective& of) {
    return of.details.description.empty() ? ballot_details(in, of) : of.details.description;
}

std::string question_text(const voice& in, const strategy_plan& plan, const plan_objective& of) {
    const plan_vote* vote = plan.votes.size() > 1 ? vote_of(plan, of) : nullptr;
    return vote == nullptr ? "" : in(words::document_question, quoted_name(in, in.text(vote->title)));
}

std::vector<strategy_part> split_by_vote(const voice& in, const strategy_plan& plan, strategy_part part) {
    if (plan.votes.size() < 2 || part.table.rows.empty()) {
        if (std::string line = agreement_lines(in, plan); !line.empty()) part.paragraphs.push_back(std::move(line));
        return {std::move(part)};
    }
    const auto rows = std::exchange(part.table.rows, {});
    std::vector<strategy_part> parts;
    const auto add_group = [&](const plan_vote* vote, std::string caption) {
        strategy_part group{"", {std::move(caption)}, part.table, {}};
        if (vote != nullptr && vote->agreement) group.paragraphs.push_back(agreement_line(in, *vote));
        for (std::size_t at = 0; at < rows.size(); ++at)
            if (vote_of(plan, plan.objectives[at]) == vote) group.table.rows.push_back(rows[at]);
        if (!group.table.rows.empty()) parts.push_back(std::move(group));
    };
    for (const plan_vote& vote : plan.votes)
        add_group(&vote,
            joined_nonempty({quoted_name(in, in.text(vote.title)),
                                vote.check.empty() ? "" : in(words::pair, in(words::check_code), isolated(vote.check))},
                " · "));
    add_group(nullptr, std::string(in(words::other_objectives)));
    strategy_part& first = parts.front();
    first.title = std::move(part.title);
    first.level = part.level;
    first.paragraphs.insert(first.paragraphs.begin(), part.paragraphs.begin(), part.paragraphs.end());
    parts.back().points = std::move(part.points);
    parts.back().notes = std::move(part.notes);
    return parts;
}

}  // namespace sawt::exporting
