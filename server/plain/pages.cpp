#include "server/plain/pages.hpp"

#include "server/plain/links.hpp"
#include "server/plain/paper.hpp"
#include "server/plain/question_form.hpp"
#include "server/plain/survey.hpp"

#include <algorithm>

namespace sawt::plain_form {

namespace {

bool is_open(const json& vote) { return text_at(vote, "status") == "open"; }
bool is_closed(const json& vote) { return text_at(vote, "status") == "closed"; }

std::string code_card(std::string_view kind, const std::string& label, const std::string& code) {
    if (code.empty()) return {};
    return paragraph("card",
        element("small", {}, label) +
            element("b", {{"class", "code"}, {"dir", "ltr"}, {"data-code", kind}}, escaped(code)));
}

// Null for an item that is no vote.
const json& current_round(const json& vote) {
    static const json none;
    const json& rounds = at(vote, "rounds");
    const auto is_current = [&](const json& round) { return at(round, "round") == at(vote, "current"); };
    const auto found = std::find_if(rounds.begin(), rounds.end(), is_current);
    return found == rounds.end() ? none : *found;
}

// Whether the voter had a ballot in an annulled round, and has not voted since.
bool has_annulled_ballot(const json& vote, const json& you) {
    const auto has_ballot = [&](const std::string& item, const json& round) {
        return at(you, "entries").contains(item + "/" + at(round, "round").dump());
    };
    const json &earlier = at(current_round(vote), "earlier"), &rounds = at(vote, "rounds");
    return std::ranges::any_of(earlier, [&](const json& one) { return has_ballot(text_at(one, "item"), one); }) &&
        std::ranges::none_of(
            rounds, [&](const json& one) { return !one.contains("void") && has_ballot(text_at(vote, "id"), one); });
}

// The ballot of `mine`. A table's sheets are as the facilitator corrected them, without what is hidden or annulled.
json as_edited(const json& vote, const json& mine) {
    json ballot = at(mine, "ballot");
    if (!ballot.contains("sheets")) return ballot;
    const json &rounds = at(vote, "rounds"), &edits = at(at(mine, "edits"), "projects");
    for (std::size_t i = 0; i < edits.size(); ++i) {
        json& sheet = ballot["sheets"][i];
        const json& hidden = at(edits[i], "hidden");
        if (sheet.is_null()) sheet = json::object();
        for (const auto& [name, text] : at(edits[i], "corrected").items()) sheet[name] = text;
        std::erase_if(sheet.get_ref<json::object_t&>(), [&](const auto& answer) {
            return hidden == true || answer.second == "" || std::count(hidden.begin(), hidden.end(), answer.first) > 0;
        });
    }
    if (!rounds.empty() &&
        (rounds.back().contains("void") || at(rounds.back(), "void_options").contains(text_at(ballot, "table"))))
        ballot["sheets"] = json::array();
    return ballot;
}

}  // namespace

pages::pages(json welcome, address here, std::string key, std::string serial)
    : welcome_(std::move(welcome)),
      here_(std::move(here)),
      key_(std::move(key)),
      serial_(std::move(serial)),
      say_(here_.in, text_at(workshop(), "digits") == "arab") {}

const json& pages::item(const std::string& id) const {
    const json& present = with_id(at(workshop(), "items"), id);
    return present.is_null() ? with_id(at(welcome_, "also"), id) : present;
}

page pages::wanted(bool goes_without_group) const {
    const std::string show = field(here_.query, "show");
    if (show == "receipts") return receipts();
    if (is_outside()) return waiting();
    const bool lacks_group =
        at(you(), "group").is_null() && (!goes_without_group || at(workshop(), "group_required") == true);
    if (!at(workshop(), "groups").empty() && !you().contains("card_group") && (lacks_group || show == "group"))
        return groups();
    if (show == "ask") return question({}, {});
    if (is_survey()) return survey_step();
    const json& vote = due();
    if (!is_open(vote) && !is_closed(vote)) return waiting();
    if (is_too_late_for(vote))
        return framed("too-late", heading(vote) + paragraph("kept", say_(words::card_too_late)), vote, true);
    if (is_open(vote) && form_of(vote) == "sheets" && table_in(vote).is_null()) return tables(vote);
    // Most at a table do not write, and their page goes on by itself.
    if (is_open(vote) && (show == "paper" || (mine_in(vote).is_null() && form_of(vote) != "sheets")))
        return filled_paper(vote);
    return receipt(vote, mine_in(vote));
}

std::string pages::said(const json& vote, saying usual) const {
    const saying of_survey = is_survey() ? survey_verb(usual) : saying{};
    return say_(of_survey.empty() ? verb(vote, usual) : of_survey);
}

std::string pages::url_after(const json& vote) const {
    const std::string id = text_at(vote, "id");
    return is_survey() ? survey(welcome_).next_url(here_, id) : here_.to({{"item", id}});
}

page pages::survey_step() const {
    const survey steps(welcome_);
    const std::string named = field(here_.query, "item");
    const std::string show = field(here_.query, "show");
    const json& step = item(named.empty() ? steps.resume_at() : named);
    if (step.is_null() || show == "summary") {
        page shown = framed("survey", steps.summary(say_, here_), nullptr, !steps.has_started());
        shown.next_s = 60;
        return shown;
    }
    const json& mine = mine_in(step);
    if (is_open(step) && !is_too_late_for(step) && (mine.is_null() || show == "paper")) return filled_paper(step);
    std::string html = heading(step) + fate(step, mine);
    if (is_too_late_for(step)) html += paragraph("kept", say_(words::card_too_late_survey));
    if (is_open(step) && !mine.is_null())
        html += link("button", here_.to({{"item", text_at(step, "id")}, {"show", "paper"}}), said(step, words::change));
    return framed("step", html + link("button act", url_after(step), say_(words::survey_next)), step, false);
}

page pages::filled_paper(const json& vote) const {
    fields entered = fields_of(vote, mine_in(vote));
    entered["name"] = text_at(you(), "name");
    return paper(vote, entered, {});
}

bool pages::is_too_late_for(const json& vote) const {
    const json& items = at(you(), "too_late");
    return std::find(items.begin(), items.end(), at(vote, "id")) != items.end();
}

// A vote that waits for this voter comes before the receipt that was shown last, and the wall's before others.
const json& pages::due() const {
    if (const json& named = item(field(here_.query, "item")); !named.is_null()) return named;
    const auto waits = [&](const json& vote) {
        return is_open(vote) && mine_in(vote).is_null() && !is_too_late_for(vote) && !refuses_in_clear(vote);
    };
    if (waits(on_wall())) return on_wall();
    for (const json& vote : at(workshop(), "items"))
        if (waits(vote)) return vote;
    const json& last = item(field(here_.query, "last"));
    return is_open(last) ? last : on_wall();
}

page pages::groups() const {
    std::string buttons = hidden("key", key_);
    for (const json& group : at(workshop(), "groups"))
        buttons += button(at(group, "id") == at(you(), "group") ? "button act" : "button", "group",
            text_at(group, "id"), say_.text(at(group, "name")));
    if (at(workshop(), "group_required") != true && at(you(), "group").is_null())
        buttons += button("button soft", "group", no_group, say_(words::group_none));
    return {"group",
        element("h1", {}, say_(words::group_title)) + paragraph("soft", say_(words::group_hint)) +
            form_to(here_.to(), buttons)};
}

page pages::question(const fields& entered, const std::string& notice) const {
    const question_form form{.key = key_,
        .serial = entered.contains("serial") ? field(entered, "serial") : serial_,
        .text = field(entered, "question"),
        .notice = notice};
    return framed("ask", question_html(say_, here_, welcome_, form), nullptr, false);
}

page pages::waiting() const {
    if (needs_card())
        return framed("watch",
            (on_wall().is_null() ? element("h1", {}, say_(words::card_title)) : heading(on_wall())) +
                paragraph("kept", say_(words::card_watching)) +
                link("button", here_.to({{"show", "card"}}), say_(words::card_enter)),
            nullptr, true);
    if (is_outside()) return framed("outside", element("h1", {}, say_(words::refused_door_locked)), nullptr, true);
    const std::string html = on_wall().is_null() ? element("h1", {}, say_(words::wait_title)) : heading(on_wall());
    return framed("wait", html + paragraph("card", field(here_.query, "still").empty() ? say_(words::wait_text) : ""),
        nullptr, true);
}

page pages::tables(const json& vote) const {
    std::string html = heading(vote) + element("h2", {}, say_(words::table_ask));
    for (const json& table : at(vote, "options"))
        html += link("card", here_.to({{"item", text_at(vote, "id")}, {"table", text_at(table, "id")}}),
            option_name(say_, vote, table));
    page shown = framed("tables", html, vote, true);
    shown.next_s = 30;  // time to find one's own in a long list
    return shown;
}

bool pages::refuses_in_clear(const json& vote) const { return text_at(vote, "secrecy") == "secret" && !here_.is_https; }

page pages::paper(const json& vote, const fields& entered, const std::string& notice) const {
    if (refuses_in_clear(vote)) {
        std::string html = heading(vote) + paragraph("kept", say_(words::secret_needs_encryption));
        if (is_survey()) html += link("button act", url_after(vote), say_(words::survey_next));
        return framed("not-encrypted", html, vote, !is_survey());
    }
    const std::string id = text_at(vote, "id"), secrecy = text_at(vote, "secrecy"), own = here_.to({{"item", id}});
    const bool changes = !mine_in(vote).is_null();
    std::string form = hidden("key", key_) + hidden("round", at(vote, "round").dump()) +
        hidden("serial", entered.contains("serial") ? field(entered, "serial") : serial_);
    if (secrecy == "secret") form += paragraph("card", said(vote, words::secrecy_secret));
    if (has_annulled_ballot(vote, you())) form += paragraph("kept", say_(words::repeat_annulled));
    if (secrecy == "secret" && (at(vote, "round") > 1 || vote.contains("replaces")))
        form += paragraph("card", say_(words::secrecy_repeated));
    if (secrecy == "named" && !asks_name(vote)) form += paragraph("card", say_(words::secrecy_card));
    if (asks_name(vote))
        form += paragraph("card", said(vote, words::secrecy_named)) +
            element("label", {{"class", "ask"}},
                say_(words::name_label) +
                    tag("input",
                        {{"type", "text"}, {"name", "name"}, {"value", field(entered, "name")}, {"maxlength", "80"}}));
    if (const std::string privacy = text_at(vote, "privacy_notice"); !privacy.empty())
        form += paragraph("soft", say_(privacy == "written" ? words::shown_without_name : words::reopened_notice));
    if (vote.contains("ballot_bytes") && !here_.is_https) form += paragraph("soft", say_(words::not_encrypted));
    if (changes) form += paragraph("kept", said(vote, words::changing));
    form += paragraph("rule", rule_of(say_, vote)) +
        paper_of(say_, vote, entered, key_, whole_at(welcome_, "now"), here_.images());
    form += button("button act send", "do", "send", said(vote, changes ? words::send_change : words::send));
    if (form_of(vote) != "sheets") form += button("button quiet", "do", "abstain", said(vote, words::abstain));
    return framed("paper",
        notice + heading(vote) + form_to(own, form) +
            (changes ? link("button soft", own, said(vote, words::keep)) : ""),
        vote, false);
}

page pages::confirm_abstention(const json& vote, const fields& entered) const {
    std::string form;
    for (const auto& [name, value] : entered)
        if (name != "do") form += hidden(name, value);
    form += button("button act", "do", "back", say_(words::discard_back)) +
        button("button quiet", "do", "discard", say_(words::discard_confirm));
    return {"discard",
        element("h1", {}, say_(words::discard_title)) +
            paragraph("", say_(words::discard_text, {{"button", said(vote, words::abstain)}})) +
            form_to(here_.to({{"item", text_at(vote, "id")}}), form)};
}

page pages::receipt(const json& vote, const json& mine) const {
    const std::string id = text_at(vote, "id");
    std::string html = heading(vote) + fate(vote, mine);
    if (is_open(vote)) {
        html += link("button", here_.to({{"item", id}, {"show", "paper"}}), say_(verb(vote, words::change)));
        html += form_of(vote) == "sheets"
            ? link("button soft", here_.to({{"item", id}, {"table", ""}}), say_(words::table_move))
            : paragraph("soft", say_(verb(vote, words::until_close)));
    }
    page shown = framed(is_open(vote) ? "receipt" : "closed", html, vote, true);
    if (!field(here_.query, "item").empty()) shown.next_s = 15;  // it has just been sent or asked for: time to read it
    return shown;
}

page pages::not_taken(const json& vote, const fields& entered, const std::string& notice) const {
    if (is_open(vote)) return paper(vote, entered, notice);
    if (form_of(vote).empty()) return framed("refused", notice, vote, false);
    const json ballot = ballot_in(say_, vote, entered).ballot;
    return framed("refused",
        notice + (ballot.is_null() ? "" : slip_of(say_, vote, ballot)) + heading(vote) + fate(vote, mine_in(vote)),
        vote, false);
}

page pages::receipts() const {
    std::map<std::int64_t, std::string, std::greater<>> newest_first;
    for (const auto& [id, mine] : at(welcome_, "mine").items())
        newest_first[whole_at(mine, "entry")] =
            element("h2", {}, say_.text(at(item(id), "title"))) + fate(item(id), mine);
    std::string html = element("h1", {}, say_(words::receipts));
    for (const auto& [entry, one] : newest_first) html += one;
    if (newest_first.empty()) html += paragraph("soft", say_(words::proof_none));
    return framed("receipts", html, nullptr, false);
}

page pages::framed(std::string_view view, const std::string& html, const json& vote, bool moves_on) const {
    page shown{
        view, paragraph("kept", at(at(welcome_, "room"), "saving") == false ? say_(words::not_saving) : "") + html};
    if (is_survey()) shown.html.insert(0, survey(welcome_).navigation(say_, here_, text_at(vote, "id")));
    std::string others;
    for (const json& other : at(workshop(), "items"))
        if (is_open(other) && &other != &vote && !is_outside() && !is_survey())
            others += link("button", here_.to({{"item", text_at(other, "id")}}),
                say_.text(at(other, "title")) +
                    (mine_in(other).is_null() ? "" : element("small", {}, say_(verb(other, words::counted)))));
    if (!others.empty()) shown.html += element("h2", {}, say_(words::open_votes)) + others;
    if (moves_on)
        shown.next = here_.to({{"last", text_at(vote, "id")}});
    else if (!is_survey() || vote.is_null())
        shown.foot = link("", here_.to(), say_(words::to_now));
    if (at(workshop(), "stage").contains("questions") && view != "ask" && !is_outside())
        shown.html += link("button soft", here_.to({{"show", "ask"}}), say_(words::qa_open));
    if (view != "receipts") shown.foot += link("", here_.to({{"show", "receipts"}}), say_(words::receipts));
    if (const json& all = at(workshop(), "groups"); !all.empty() && !is_outside() && !you().contains("card_group")) {
        const json& group = with_id(all, text_at(you(), "group"));
        shown.foot += link("", here_.to({{"show", "group"}}),
            say_(words::my_group) + " · " + (group.is_null() ? say_(words::no_group) : say_.text(at(group, "name"))));
    }
    return shown;
}

std::string pages::heading(const json& vote) const {
    std::string status;
    if (vote.contains("status") && !(is_survey() && is_open(vote)))
        status = say_(verb(vote, is_open(vote) ? words::open : is_closed(vote) ? words::closed : words::soon));
    if (current_round(vote).contains("numbered"))
        status += " · " + say_.counted(words::round, whole_at(vote, "current"));
    return paragraph(is_open(vote) ? "pill open" : "pill", status) + element("h1", {}, say_.text(at(vote, "title"))) +
        paragraph("soft note", with_links(say_.text(at(vote, "note")))) +
        (vote.contains("image")
                ? link("button", here_.images() + text_at(at(vote, "image"), "full"), say_(words::slide_show))
                : "") +
        paragraph("card", form_of(vote) == "sheets" ? option_name(say_, vote, table_in(vote)) : "");
}

std::string pages::fate(const json& vote, const json& mine) const {
    const json& current = current_round(vote);
    const std::string check = code_card("check", say_(words::check), text_at(current, "check"));
    const std::string round = text_at(vote, "id") + "/" + at(current, "round").dump();
    const json &ballot = at(mine, "ballot"), &left_out = at(you(), "left_out");
    // A later round came to nothing, so `mine` is not about the result that counts.
    if (at(current, "round") != at(vote, "round")) {
        const bool is_left_out = std::count(left_out.begin(), left_out.end(), json(round)) > 0;
        if (is_left_out) return paragraph("refused", say_(words::fate_left_out)) + check;
        const bool has_voted = at(you(), "entries").contains(round);
        return paragraph(has_voted ? "counted" : "soft", said(vote, has_voted ? words::counted : words::closed_none)) +
            check;
    }
    if (mine.is_null() && is_closed(vote) && has_annulled_ballot(vote, you()))
        return paragraph("kept", say_(words::earlier_not_counted)) + check;
    if (mine.is_null()) return paragraph("soft", is_closed(vote) ? said(vote, words::closed_none) : "") + check;
    std::string html;
    if (current.contains("void"))
        html = paragraph("refused", say_(words::fate_void));
    else if (std::count(left_out.begin(), left_out.end(), json(round)) > 0)
        html = paragraph("refused", say_(words::fate_left_out));
    else
        html = paragraph("counted", said(vote, ballot == json::object() ? words::counted_abstain : words::counted));
    if (!ballot.is_null()) html += slip_of(say_, vote, as_edited(vote, mine));
    if (text_at(vote, "secrecy") == "secret") html += paragraph("soft", say_(words::secret_once));
    return html + code_card("receipt", say_(words::receipt), text_at(mine, "code")) + check;
}

}  // namespace sawt::plain_form
