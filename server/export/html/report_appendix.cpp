// What an auditor needs beside the sheets: where the log stands, which entries opened and closed each round, by which
// parameters it was counted, what the facilitator did, and how to check all of it without trusting this server.
#include "server/export/html.hpp"
#include "server/export/html/report_parts.hpp"
#include "server/export/content/sheet_text.hpp"
#include "server/export/words.hpp"
#include "server/record/state/command_table.hpp"

#include <algorithm>

namespace sawt::exporting {

namespace {

// Where the stage stood is no part of a decision; all of it is in the log.
bool is_told(const step& one) { return one.papers > 0 || !properties_of(one.what).has(command_flag::unreported); }

std::string reported_step_name(const voice& in, const step& one) {
    if (one.papers == 0) return std::string(deed_name(in, one.what));
    if (one.is_withdrawal) return in(words::pair, in(words::did_withdraw_pile), in.number(one.papers));
    return in(words::pair, in(words::did_add_pile), in.number(one.papers));
}

std::string heads(const voice& in, std::initializer_list<word> names) {
    std::string html = "<thead><tr>";
    for (const word& name : names) html += "<th scope=\"col\">" + escaped(in(name)) + "</th>";
    return html + "</tr></thead>";
}

std::string entry_and_time(const voice& in, const std::optional<step>& did) {
    return did ? in.number(did->entry) + " <small>" + left_to_right(in.time(did->at)) + "</small>" : "–";
}

std::string void_mark(const voice& in, const decision& of) {
    return of.is_void() ? " <small>" + escaped(in(words::is_void)) + "</small>" : std::string();
}

std::string codes(const voice& in, const minutes& told) {
    std::string html = "<h3>" + escaped(in(words::rounds_and_codes)) + "</h3><table class=\"list\">" +
        heads(in,
            {words::number_sign, words::item_id, words::round_column, words::opened, words::closed, words::ballots,
                words::refused, words::check_code}) +
        "<tbody>";
    for (const decision& one : told.decisions) {
        if (one.status == item_status::waiting) continue;
        html += "<tr><td class=\"num\">" + in.number(one.listed_number) + "</td><td>" + left_to_right(one.plan.id) +
            "</td><td class=\"num\">" + in.number(std::uint64_t{one.round}) + void_mark(in, one) + "</td><td>" +
            entry_and_time(in, one.opened) + "</td><td>" + entry_and_time(in, one.closed) + "</td><td class=\"num\">" +
            in.number(one.ballots) + "</td><td class=\"num\">" + in.number(one.refused_ballots()) + "</td><td>" +
            (one.check.empty() ? "–" : left_to_right(one.check)) + "</td></tr>";
    }
    return html + "</tbody></table>";
}

// `seats = 1, tie_break = "none"`: as counting-rules.txt writes them.
std::string in_force(const item& vote) {
    std::string list;
    const auto all = parameters_in_force(vote);
    for (const auto& [name, value] : all.items())
        list.append(list.empty() ? "" : ", ").append(name).append(" = ").append(value.dump());
    return list;
}

// The parameters in force, defaults too, and the options under the ids that the log has.
std::string parameters(const voice& in, const minutes& told) {
    std::string html = "<h3>" + escaped(in(words::parameters)) + "</h3>";
    for (const decision& one : told.decisions) {
        if (!one.speaks) continue;
        std::string options;
        for (std::size_t i = 0; i < one.plan.option_ids.size(); ++i)
            options.append(i == 0 ? "\n" : ", ").append(std::to_string(i + 1) + " " + one.plan.option_ids[i]);
        html += "<p class=\"parameters\">" + in.number(one.listed_number) + ". " + bdi(in.text(one.plan.title)) +
            "</p><pre dir=\"ltr\">" + escaped(one.plan.method) + ": " + escaped(in_force(one.plan) + options) +
            "</pre>";
    }
    return html;
}

struct step_row {
    const step* first;
    std::uint64_t steps = 1;
};

// Within a run of steps on the pages of one deck, those of the same kind share a row.
std::vector<step_row> step_rows(const minutes& told) {
    std::vector<step_row> rows;
    for (const step& one : told.steps) {
        if (!is_told(one)) continue;
        const auto same = std::find_if(rows.rbegin(), rows.rend(), [&](const step_row& row) {
            return one.deck.empty() || row.first->deck != one.deck || row.first->what == one.what;
        });
        if (!one.deck.empty() && same != rows.rend() && same->first->deck == one.deck)
            ++same->steps;
        else
            rows.push_back({&one});
    }
    return rows;
}

std::string steps(const voice& in, const minutes& told) {
    std::string html = "<h3>" + escaped(in(words::steps)) + "</h3><table class=\"list steps-done\">" +
        heads(in, {words::entry, words::time, words::who, words::what, words::item_id, words::round_column}) +
        "<tbody>";
    for (const auto& [first, slides] : step_rows(told)) {
        const step& one = *first;
        html += "<tr><td class=\"num\">" + in.number(one.entry) + "</td><td>" + left_to_right(in.time(one.at)) +
            "</td><td>" + escaped(actor_name(in, one.by)) + "</td><td>" + escaped(reported_step_name(in, one)) +
            (one.option.empty() ? "" : " " + left_to_right(one.option)) +
            (one.card == 0 ? "" : " · " + escaped(voter_label(in, "", one.card))) +
            (slides > 1 ? " · " + escaped(in(words::report_slides, rational(slides))) : "") +
            (one.why.empty() ? "" : " · " + bdi(in.text(one.why))) + "</td><td>" +
            left_to_right(slides > 1 ? one.deck : one.item) + "</td><td class=\"num\">" +
            (one.round == 0 ? "" : in.number(std::uint64_t{one.round})) + "</td></tr>";
    }
    return html + "</tbody></table>";
}

std::string how_to_verify(const voice& in, const minutes& told) {
    std::string html = "<h3>" + escaped(in(words::verify)) + "</h3><ol class=\"steps\">";
    html += "<li>" + escaped(in(words::verify_1)) + "</li><li>" + escaped(in(words::verify_2)) +
        "<pre dir=\"ltr\">sawt verify sawt-" + escaped(told.code) + ".jsonl --key KEY</pre></li>";
    for (const word& one : {words::verify_3, words::verify_4, words::verify_5})
        html += "<li>" + escaped(in(one)) + "</li>";
    html += "</ol>";
    if (!told.plan.groups.empty())
        html += "<p class=\"soft\">" + escaped(in(words::protection, in.number(told.plan.rules.group_limit))) + " " +
            (told.plan.rules.group_limit > 1 ? escaped(in(words::protection_larger)) + " " : std::string()) +
            escaped(in(told.plan.rules.cards ? words::per_card : words::per_device)) + "</p>";
    return html;
}

}  // namespace

std::string appendix(const voice& in, const minutes& told) {
    std::string html = "<section class=\"appendix\"><h2>" + escaped(in(words::appendix)) + "</h2><h3>" +
        escaped(in(words::the_log)) + "</h3><p>" + escaped(in(words::code)) + " " +
        left_to_right(in.digits(told.code)) + " · " + escaped(in(words::log_entries)) + " " + in.number(told.entries) +
        "</p><p>" + escaped(in(words::root)) + " <span class=\"hash\">" + left_to_right(told.root) + "</span></p>";
    return html + how_to_verify(in, told) + codes(in, told) + parameters(in, told) + steps(in, told) + "</section>";
}

}  // namespace sawt::exporting
