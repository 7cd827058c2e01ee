#include "server/export/content/vote_log.hpp"

#include "server/export/content/annulled.hpp"
#include "server/export/content/chart_text.hpp"
#include "server/export/content/formal_record.hpp"
#include "server/export/content/notice_text.hpp"
#include "server/export/content/result_facts.hpp"
#include "server/export/content/sheet_text.hpp"
#include "server/export/content/strategy_parts.hpp"
#include "server/export/content/vote_log_ballots.hpp"
#include "server/export/html.hpp"
#include "server/export/words.hpp"
#include "server/record/counting/word_terms.hpp"
#include "server/record/results/number_unit.hpp"

#include <algorithm>
#include <iterator>
#include <map>

namespace sawt::exporting {

namespace {

struct numbered_name {
    std::string text;
    std::size_t number;  // on the ballot or the agenda
};

// Without differences of case and spacing. The added letters keep punctuation at the ends, as in "-1" and "C++".
std::string compared_form(const std::string& name) { return term_of("x " + name + " x").value_or(name); }

// Adds its number to each name that a spreadsheet would take for another, so that sums by name keep them apart.
std::vector<std::string> distinct_names(const voice& in, std::vector<numbered_name> names) {
    for (bool has_changed = true; has_changed;) {  // a numbered name can equal one that was typed so
        has_changed = false;
        std::map<std::string, std::vector<numbered_name*>> by_text;
        for (numbered_name& one : names) by_text[compared_form(one.text)].push_back(&one);
        for (const auto& [text, same] : by_text) {
            const auto has_other_number = [number = same.front()->number](
                                              const numbered_name* one) { return one->number != number; };
            if (std::ranges::none_of(same, has_other_number)) continue;
            for (numbered_name* one : same) one->text += " (" + in.number(one->number) + ")";
            has_changed = true;
        }
    }
    std::vector<std::string> texts;
    std::ranges::transform(names, std::back_inserter(texts), &numbered_name::text);
    return texts;
}

std::vector<vote_log_column> vote_log_columns(const voice& in, const decision& of) {
    const nlohmann::json params = parameters_in_force(of.plan);
    std::vector<std::string> criteria;
    for (const nlohmann::json& axis : at(params, {"axes"})) {
        const auto read = read_text(axis.value("name", axis.at("id")), "name");
        const auto* name = std::get_if<local_text>(&read);
        criteria.push_back(name == nullptr ? axis.at("id").get<std::string>() : in.text(*name));
    }
    if (criteria.empty()) criteria.emplace_back();
    if (asks_for_number(of.plan) && !has_unit(of.plan))
        return {{of.plan.options.front().id, in.text(of.plan.title), ""}};
    std::vector<numbered_name> options;
    options.reserve(of.plan.options.size());
    for (const option& one : of.plan.options)
        options.push_back({marked(in, of, one.id, in.text(one.text)), options.size() + 1});
    const std::vector<std::string> names = distinct_names(in, std::move(options));
    std::vector<vote_log_column> columns;
    for (std::size_t i = 0; i < names.size(); ++i)
        for (const std::string& criterion : criteria) columns.push_back({of.plan.options[i].id, names[i], criterion});
    return columns;
}

std::string vote_log_title(const voice& in, const decision& of) {
    std::string title = in.text(of.plan.title);
    if (of.rounds > 1) title += " · " + round_text(in, of);
    return of.is_void() ? in(words::void_mark, title) : title;
}

std::string vote_log_lead(const voice& in, const vote_log_round& round) {
    const decision& of = *round.vote;
    std::vector<std::string> lines{content::facts_line(in, of, content::facts_for::vote_log)};
    if (of.status == item_status::open) lines.emplace_back(in(words::is_open));
    if (!is_plain_sum(of.plan)) lines.emplace_back(in(words::vote_log_not_sum));
    if (round.has_weights && !round.totals.empty()) lines.emplace_back(in(words::vote_log_weighted));
    return joined(lines, "\n");
}

// The rows of the chart, for a result that the totals do not give.
std::vector<std::string> vote_log_standings(const voice& in, const decision& of) {
    if (is_plain_sum(of.plan) || !of.has_result() || of.plan.options.empty() || asks_for_number(of.plan)) return {};
    std::vector<std::string> lines{in(words::pair, in(words::result), unit_text(in, of.chart))};
    for (const chart_row& row : of.chart.rows) {
        const std::string value = cell_text(in, of, row.value);
        std::string line = row.rank > 0 ? in.number(std::uint64_t{row.rank}) + ". " : "";
        line += in(words::pair, marked(in, of, row.id, label_of(in, of, row.id)), value.empty() ? "–" : value);
        for (const sheet_words& note : row.notes) line.append(" · ").append(said(in, of, note));
        lines.push_back(std::move(line));
    }
    return lines;
}

std::vector<std::string> vote_log_notes(const voice& in, const decision& of) {
    const bool is_written = of.plan.options.empty() && of.has_result() && of.status == item_status::open;
    std::vector<std::string> notes{is_written ? foremost(in, of) : outcome_text(in, of)};
    std::ranges::move(vote_log_standings(in, of), std::back_inserter(notes));
    std::ranges::move(content::beside_result_in_full(in, of), std::back_inserter(notes));
    if (of.decided.excluded > 0) notes.push_back(in(words::history_excluded, rational(of.decided.excluded)));
    notes.push_back(in.text(of.why.how));
    std::erase(notes, "");
    for (std::string& note : notes) note = without_isolates(std::move(note));
    return notes;
}

}  // namespace

vote_log::vote_log(const voice& in, const chronicle& replayed, const minutes& told)
    : in_(in), replayed_(replayed), told_(told) {}

std::string vote_log::title() const { return in_(words::pair, in_(words::vote_log), in_.text(told_.plan.title)); }

std::string vote_log::warning() const {
    return told_.ends_early ? in_(words::ends_early, in_.number(told_.entries)) : "";
}

void vote_log::each_round(const std::function<void(const vote_log_round&)>& visit) const {
    std::vector<const decision*> listed;
    std::vector<numbered_name> names;
    for (const decision& one : told_.decisions) {
        if (one.status == item_status::waiting || is_by_tables(one.plan) || asks_for_reasons(one.plan)) continue;
        listed.push_back(&one);
        names.push_back({vote_log_title(in_, one), one.listed_number});
    }
    const std::vector<std::string> titles = distinct_names(in_, std::move(names));
    const auto main = std::ranges::min_element(
        listed, {}, [](const decision* one) { return std::pair(!one->stands, one->role == item_role::aside); });
    for (std::size_t i = 0; i < listed.size(); ++i) {
        const decision& one = *listed[i];
        const vote_log_ballots ballots(in_, replayed_, one);
        vote_log_round round;
        round.vote = &one;
        round.title = titles[i];
        round.is_main = &one == *main;
        round.times = content::voting_times_text(in_, told_, one);
        round.columns = vote_log_columns(in_, one);
        if (!one.is_unread) round.totals = ballots.totals();
        round.has_weights = one.is_weighted();
        round.has_text = ballots.has_text();
        round.has_labels = one.plan.ballots == secrecy::named || one.has_receipt_codes;
        round.lead = vote_log_lead(in_, round);
        round.notes = vote_log_notes(in_, one);
        if (ballots.withholds_weights())
            round.lead.append("\n").append(
                in_(ballots.has_subtotal() ? words::vote_log_subtotal_about : words::vote_log_weights_withheld));
        if (one.has_result()) round.notes.emplace_back(in_(words::vote_log_order));
        if (told_.plan.sample) round.notes.emplace_back(in_(words::sample));
        round.each_row = [&](const auto& take) { ballots.each_row(take); };
        visit(round);
    }
}

}  // namespace sawt::exporting
