// The strategy document's annexes.
#include "server/export/html.hpp"
#include "server/export/content/sheet_text.hpp"
#include "server/export/content/strategy_parts.hpp"
#include "server/export/content/notice_text.hpp"
#include "server/export/words.hpp"
#include "server/export/content/result_facts.hpp"
#include "server/export/content/formal_record.hpp"
#include "server/export/content/history_text.hpp"
#include "server/export/content/idea_sources.hpp"
#include "server/export/content/objective_text.hpp"
#include "server/export/content/participation_text.hpp"

#include <sawt/reasons.hpp>
#include <sawt/verdict.hpp>

#include <algorithm>
#include <set>
#include <iterator>
#include <utility>

namespace sawt::exporting {

namespace {

// The section of a vote lists its responses itself.
strategy_part also_said(const voice& in, const minutes& told, content::document_kind kind) {
    strategy_part part{std::string(in(words::plan_said)), {}, {}, {}};
    for (const decision& one : told.decisions)
        if (has_final_result(one) && one.role != item_role::aside &&
            content::coverage_of(told, one, kind) != content::coverage::section &&
            at(one.result, {"categories"}).is_null())  // else its board has them
            for (std::string& idea : left_ideas(in, told, one)) part.points.push_back(isolated(std::move(idea)));
    if (!part.points.empty()) part.paragraphs.emplace_back(in(words::plan_said_is));
    return part;
}

// By question, as documents write them.
project_answers answer_texts(const voice& in, const plan_project& project, const std::string& money) {
    project_answers texts{
        {"by", due_text(in, project.by)}, {"cost", project.cost ? cost_text(in, *project.cost, money) : ""}};
    for (const auto& [question, text] : free_answers(project)) texts[question] = *text;
    return texts;
}

project_answers original_texts(const voice& in, const plan_project& project, const std::string& money) {
    project_answers texts = answer_texts(in, project, money);
    for (const auto& [question, text] : project.original)
        texts[question] = question == "by" ? due_text(in, text) : text;
    if (project.original_cost) texts["cost"] = cost_text(in, *project.original_cost, money);
    return texts;
}

std::vector<const plan_project*> all_projects(const strategy_plan& plan) {
    std::vector<const plan_project*> all;
    for_each_priority(plan, [&](const plan_objective& priority) {
        for (const plan_project& one : priority.projects) all.push_back(&one);
    });
    return all;
}

std::string came_to(const voice& in, const decision& of) {
    if (of.status != item_status::closed) return std::string(status_name(in, of.status));
    // Each option has a line: names of the other direction are hard to read in a running list.
    std::string text = outcome_text(in, of);
    const std::string between = "\u2069" + std::string(in(words::and_)) + "\u2068";
    // A tie is a sentence that goes on after its names.
    if (of.decided.is != verdict::kind::tied)
        for (std::size_t at = text.find(between); at != std::string::npos; at = text.find(between, at))
            text.replace(at, between.size(), "\u2069\n\u2068");
    return text;
}

strategy_table votes_table(const voice& in, const std::vector<const decision*>& votes) {
    strategy_table table{{}, {5, 30, 39, 12, 14}, {}};
    for (const word head : {words::number_sign, words::question, words::result, words::ballots, words::check_code})
        table.heads.emplace_back(in(head));
    for (const decision* one : votes) {
        if (one->by_channel.hands > 0) table.heads[3] = in(content::ballots_word(*one));
        std::vector<std::string> remarks = content::beside_result(in, *one);
        if (!one->topic_titles.empty()) remarks.emplace_back(in(words::topic_titles_note));
        table.rows.push_back(
            {{in.number(one->listed_number), ""}, {in.text(one->plan.title), std::string(method_name(in, one->plan))},
                {came_to(in, *one), joined(remarks, "\n")},
                {content::ballots_text(in, *one), content::facts_line(in, *one, content::facts_for::table_cell)},
                {one->check, ""}});
    }
    return table;
}

std::vector<const decision*> listed_votes(const minutes& told, content::document_kind kind) {
    std::vector<const decision*> votes;
    for (const decision& one : told.decisions) {
        // Asking for reasons is an optional step, and a strategy is no record of the agenda.
        const bool was_skipped = one.status == item_status::waiting &&
            (asks_for_reasons(one.plan) || kind == content::document_kind::strategy);
        if (one.speaks && !was_skipped && content::coverage_of(told, one, kind) != content::coverage::omitted)
            votes.push_back(&one);
    }
    return votes;
}

// Formal minutes list every vote once, so that their numbers have no gaps.
bool is_in_summary_table(const minutes& told, const decision& vote) {
    return vote.plan.runoff_of || content::is_in_summary(told, vote) || content::is_formal_meeting(told);
}

// A runoff that settled a tie is described with the result.
strategy_part vote_history_part(const voice& in, const minutes& told, const std::vector<const decision*>& votes) {
    strategy_part part{std::string(in(words::history)), {}, {}, {}};
    const std::vector<history_line> history = history_of(in, told);
    for (const decision* vote : votes) {
        std::vector<std::string> sentences;
        for (const history_line& line : history)
            if (line.vote == vote && (line.kind != "runoff" || vote->decided.runoffs.empty()))
                sentences.push_back(line.outcome.empty() ? line.text : line.text + " " + line.outcome);
        std::ranges::move(annulled_round_lines(in, told, *vote), std::back_inserter(sentences));
        const auto is_in_history = [&](const notice& one) {
            const std::string_view event = one.kind == "present-noted" ? "attendance" : one.kind;
            return std::ranges::any_of(
                history, [&](const history_line& line) { return line.vote == vote && line.kind == event; });
        };
        for (const decision& round : told.decisions) {
            if (round.plan.id != vote->plan.id) continue;
            std::vector<notice> notices = round.notices;
            std::erase_if(notices, is_in_history);
            // It misses the workshop's own translations, which the document uses too.
            std::erase_if(notices, [](const notice& one) { return one.kind == "translated"; });
            for (std::string& text : content::notice_texts(in, notices, notice_prominence::details))
                if (std::ranges::count(sentences, text) == 0) sentences.push_back(std::move(text));
        }
        std::string title = quoted_name(in, in.text(vote->plan.title));
        if (vote->is_replaced) title = in(words::void_mark, title);
        const std::string name = in(words::history_vote, in.number(vote->listed_number), title);
        if (!sentences.empty()) part.points.push_back(in(words::pair, name, joined(sentences, " ")));
    }
    return part;
}

}  // namespace

strategy_part original_wording(const voice& in, const minutes& told) {
    strategy_part part{std::string(in(words::plan_original)), {}, {}, {}};
    for (const word head : {words::number_sign, words::question, words::plan_original_text, words::report_now})
        part.table.heads.emplace_back(in(head));
    part.table.widths = {8, 18, 37, 37};
    const strategy_plan &plan = told.strategy.plan, shown = translated(in, plan);
    const auto as_written = all_projects(plan), as_shown = all_projects(shown);
    for (std::size_t i = 0; i < as_written.size(); ++i) {
        const plan_project& one = *as_written[i];
        if (one.table.empty()) continue;
        project_answers now = answer_texts(in, *as_shown[i], plan.money);
        for (const auto& [question, text] : original_texts(in, one, plan.money))
            if (!text.empty() && text != now[question])
                part.table.rows.push_back({number_cell(in, one), {std::string(answer_name(in, question)), ""},
                    {text, ""}, {now[question], ""}});
    }
    return part;
}

strategy_table summary_table(const voice& in, const minutes& told) {
    std::vector<const decision*> votes = listed_votes(told, content::document_kind::minutes);
    std::erase_if(votes, [&](const decision* one) { return one->is_replaced || !is_in_summary_table(told, *one); });
    strategy_table table = votes_table(in, votes);
    std::set<std::string> bases;
    for (const decision* vote : votes)
        if (vote->status != item_status::waiting && vote->attendance.of.total > 0)
            bases.insert(content::turnout_basis_text(in, *vote));
    if (bases.size() == 1) table.heads[3] += " (" + *bases.begin() + ")";
    for (std::size_t i = 0; i < votes.size(); ++i) {
        const decision& vote = *votes[i];
        std::string& outcome = table.rows[i][2].text;
        outcome = joined_nonempty({outcome, agreed_list_text(in, told.strategy.plan, vote.plan.id)}, "\n");
        strategy_cell &result = table.rows[i][2], &ballots = table.rows[i][3];
        if (bases.size() > 1)
            ballots.beneath = joined_nonempty({content::turnout_basis_text(in, vote), ballots.beneath}, "\n");
        if (vote.status == item_status::waiting) ballots = {};
        if (!decides(vote.plan) || vote.is_in_survey) continue;
        std::vector<std::string> lines = content::beside_result(in, vote);
        // The vote's own section has its history.
        if (has_final_result(vote) && vote.has_result() &&
            content::coverage_of(told, vote, content::document_kind::minutes) == content::coverage::section)
            std::erase(lines, content::history_line_text(in, vote.history_line));
        lines.insert(lines.begin(), content::abstentions_text(in, vote));
        result.beneath = joined_nonempty(std::move(lines), "\n");
    }
    if (content::has_check_codes(told)) return table;
    table.heads.pop_back();
    table.widths = {5, 35, 46, 14};
    for (std::size_t i = 0; i < votes.size(); ++i) {
        table.rows[i].pop_back();
        // Where nothing is binding, that goes without saying.
        if (votes[i]->status == item_status::closed && votes[i]->decided.is == verdict::kind::opinion)
            table.rows[i][2].text = foremost(in, *votes[i]);
    }
    return table;
}

std::vector<strategy_part> vote_annexes(const voice& in, const minutes& told, content::document_kind kind,
    const std::string& proof, std::vector<strategy_part> sections) {
    const std::vector<const decision*> votes = listed_votes(told, kind);
    std::vector<const decision*> rows = votes;
    std::erase_if(rows, [](const decision* one) { return one->is_replaced; });  // only the history has them
    if (kind == content::document_kind::minutes)                                // their summary is the same table
        std::erase_if(rows, [&](const decision* one) { return is_in_summary_table(told, *one); });
    const bool is_only_notes = rows.empty() && !votes.empty();
    std::vector<strategy_part> parts{
        {is_only_notes ? "" : std::string(in(words::plan_decided)), {}, votes_table(in, rows), {}}};
    if (std::cmp_less(votes.size(), std::ranges::count(told.decisions, true, &decision::speaks)))
        parts.front().notes.emplace_back(in(words::document_numbering));
    parts.front().notes.push_back(proof);
    if (!content::has_check_codes(told)) parts.clear();
    append_parts(parts, std::move(sections));
    if (strategy_part part = vote_history_part(in, told, votes); !part.points.empty()) parts.push_back(std::move(part));
    // Leftover ideas are unedited, so a strategy has them only on request.
    const strategy_plan& plan = told.strategy.plan;
    if (kind != content::document_kind::minutes && !plan.added.includes("ideas", plan.objectives.empty())) return parts;
    if (strategy_part part = also_said(in, told, kind); !part.points.empty()) parts.push_back(std::move(part));
    return parts;
}

}  // namespace sawt::exporting
