// The first page of the report.
#include "server/export/html.hpp"
#include "server/export/html/report_parts.hpp"
#include "server/export/sheet_text.hpp"
#include "server/export/vote_notes.hpp"
#include "server/export/words.hpp"

namespace sawt::exporting {

namespace {

std::string held(const voice& in, const minutes& told) {
    const std::string from = in.date(told.began), to = in.date(told.ended);
    if (from != to) return escaped(from) + " – " + escaped(to) + " " + left_to_right("(" + in.zone(told.ended) + ")");
    return escaped(from) + " · " + left_to_right(in.clock_range(told.began, told.ended));
}

std::string people(const voice& in, const minutes& told) {
    const std::string all = "<b>" + escaped(in(words::people_joined)) + " " + in.number(told.voters) + "</b>";
    std::string groups;
    for (const group_cut& cut : told.joined) {
        if (cut.voters == 0) continue;
        groups += (groups.empty() ? "" : " · ") + bdi(group_name(in, told.plan, cut.id)) + " " + in.number(cut.voters);
        std::string merged;
        for (const std::string& id : cut.merged)
            merged.append(merged.empty() ? "" : in(words::and_)).append(bdi(group_name(in, told.plan, id)));
        if (!merged.empty()) groups += " (" + merged + ")";
    }
    return "<p class=\"people\">" + (groups.empty() ? all : in(words::pair, all, groups)) + "</p>";
}

std::string card_counts(const voice& in, const minutes& told) {
    if (!told.plan.rules.cards) return {};
    std::string counts;
    const auto add = [&](const char* id, word name, std::uint64_t count) {
        counts += std::string(counts.empty() ? "" : " · ") + "<span data-cards=\"" + id + "\">" + escaped(in(name)) +
            " " + in.number(count) + "</span>";
    };
    add("issued", words::report_cards_issued, told.cards.issued);
    add("claimed", words::report_cards_claimed, told.cards.claimed);
    add("reissued", words::report_cards_reissued, told.cards.reissued);
    add("revoked", words::report_cards_revoked, told.cards.revoked);
    return "<p class=\"people\">" + in(words::pair, "<b>" + escaped(in(words::report_cards)) + "</b>", counts) + "</p>";
}

// One line of the page: what a vote came to, with the numbers that prove it.
std::string line(const voice& in, const minutes& told, const decision& of, const std::string& outcome) {
    std::string cautions;
    for (const std::string& text : brief_notes(in, told, of)) cautions += "<br><small>" + prose(text) + "</small>";
    return "<tr data-vote=\"" + escaped(of.plan.id) + "\"><td class=\"num\">" + in.number(of.number) + "</td><td>" +
        bdi(in.text(of.plan.title)) + cautions + "</td><th scope=\"row\">" + outcome + "</th><td class=\"ballots\">" +
        turnout_text(in, of) + "</td><td>" + (of.check.empty() ? "–" : left_to_right(of.check)) + "</td></tr>";
}

// Whether a sentence of the verdict says what was adopted, or how, and not what is left open.
bool is_settled(const decision& of, const sheet_words& says) {
    const bool is_how = says.key == "tie_runoff" || says.key == "tie_broken" || says.key == "without_late";
    return !of.decided.options.empty() && (is_how || &says == &of.sheet.says.front());
}

std::string verdict_part(const voice& in, const decision& of, bool settled) {
    std::string html;
    for (const sheet_words& says : of.sheet.says)
        if (is_settled(of, says) == settled)
            html += (html.empty() ? "" : escaped(in.sheet("then"))) + prose(said(in, of, says));
    return html;
}

// Why a vote has no round that stands, or what is missing in the one that does.
std::string what_is_open(const voice& in, const decision& of) {
    if (of.status != item_status::closed) return escaped(status_name(in, of.status));
    const std::string html = verdict_part(in, of, false);
    return of.is_void() ? in(words::pair, html, bdi(in.text(of.annulled))) : html;
}

std::string part(const voice& in, word name, const std::string& lines) {
    if (lines.empty()) return {};
    return "<tbody><tr class=\"part\"><th colspan=\"5\" scope=\"rowgroup\">" + escaped(in(name)) + "</th></tr>" +
        lines + "</tbody>";
}

std::string outcomes(const voice& in, const minutes& told) {
    std::string resolutions, adopted, open, opinions;
    for (const decision& one : told.decisions) {
        if (!one.speaks || !told.summarises(one)) continue;
        if (!one.sheet.says.empty() && one.sheet.says.front().key.starts_with("motion_")) {
            resolutions += line(in, told, one, prose(verdict_text(in, one)));
            continue;
        }
        const bool is_opinion = one.status == item_status::closed && one.decided.is == verdict::kind::opinion;
        if (is_opinion) {
            opinions += line(in, told, one, prose(foremost(in, one)));
            continue;
        }
        if (one.status == item_status::closed && !one.decided.options.empty())
            adopted += line(in, told, one, verdict_part(in, one, true));
        if (const std::string missing = what_is_open(in, one); !missing.empty()) open += line(in, told, one, missing);
    }
    std::string html =
        "<table class=\"outcomes\"><thead><tr><th scope=\"col\">" + escaped(in(words::number_sign)) + "</th>";
    for (const word head : {words::question, words::result, words::ballots, words::check_code})
        html += "<th scope=\"col\">" + escaped(in(head)) + "</th>";
    return html + "</tr></thead>" + part(in, words::document_resolutions, resolutions) +
        part(in, words::decided, adopted) + part(in, words::part_open, open) +
        part(in, words::part_opinions, opinions) + "</table>";
}

std::string signatures(const voice& in, const letterhead& paper) {
    std::string html = "<table class=\"signatures\"><tbody><tr>";
    for (const local_text& who : paper.signs) html += "<td>" + bdi(in.text(who)) + "</td>";
    for (int i = 0; paper.signs.empty() && i < 3; ++i) html += "<td>" + escaped(in(words::sign_here)) + "</td>";
    return html + "</tr></tbody></table>";
}

}  // namespace

std::string host_html(const std::string& name, const host_logo& logo, const std::string& logos) {
    if (name.empty() && logo.empty() && logos.empty()) return {};
    return "<p class=\"host\">" + (logo.empty() ? "" : "<img alt=\"\" height=\"60\" src=\"" + logo.address() + "\">") +
        logos + bdi(name) + "</p>";
}

std::string front_page(const voice& in, const minutes& told, const std::vector<history_line>& history) {
    std::string html = "<header class=\"front\"><div class=\"letterhead\">" +
        host_html(in.text(told.plan.paper.host), told.plan.paper.logo,
            logos_html(logos_of(in, told.plan.look, told.images))) +
        "</div><p class=\"kind\">" + escaped(in(words::report)) + "</p><h1>" + bdi(in.text(told.plan.title)) +
        "</h1><p class=\"held\">" + held(in, told) + "</p>";
    if (told.plan.sample) html += "<p class=\"sample\">" + escaped(in(words::sample)) + "</p>";
    if (told.ends_early)
        html +=
            "<p class=\"warning\" data-ends-early>" + escaped(in(words::ends_early, in.number(told.entries))) + "</p>";
    return html + people(in, told) + card_counts(in, told) + outcomes(in, told) + front_history(in, told, history) +
        signatures(in, told.plan.paper) + "</header>";
}

}  // namespace sawt::exporting
