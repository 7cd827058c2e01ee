// What somebody who has joined is shown, made of one welcome. Pure.
#pragma once

#include "server/plain/shell.hpp"

namespace sawt::plain_form {

inline constexpr std::string_view no_group = ".";  // as a choice; no id has a dot

class pages {
public:
    // `key` shows that a form is this voter's own, and `serial` tells this paper from all others.
    pages(json welcome, address here, std::string key, std::string serial);

    const wording& say() const { return say_; }
    const json& workshop() const { return at(welcome_, "workshop"); }
    const json& you() const { return at(welcome_, "you"); }
    const json& item(const std::string& id) const;

    bool needs_card() const { return you().contains("needs_card"); }
    bool asks_name(const json& vote) const { return text_at(vote, "secrecy") == "named" && !you().contains("card"); }

    // A secret ballot must not cross the network in clear.
    bool refuses_in_clear(const json& vote) const;

    bool is_survey() const { return at(workshop(), "self_paced") == true; }

    // The words for `usual` on this vote, as HTML: ideas, tables and surveys have their own.
    std::string said(const json& vote, saying usual) const;

    // Where to go once an answer to this vote has its receipt.
    std::string url_after(const json& vote) const;

    // What the address asks for, else what is to be done now.
    page wanted(bool goes_without_group) const;

    page receipt(const json& vote, const json& mine) const;

    // With `notice` above what was entered: on the paper again, or to be read where no more can be sent.
    page not_taken(const json& vote, const fields& entered, const std::string& notice) const;

    // Asks before an abstention takes the place of what was entered, and carries that along for the way back.
    page confirm_abstention(const json& vote, const fields& entered) const;

    // The form for an audience question, with `notice` above what was entered.
    page question(const fields& entered, const std::string& notice) const;

    const json& mine_in(const json& vote) const { return at(at(welcome_, "mine"), text_at(vote, "id")); }

private:
    const json& table_in(const json& vote) const { return with_id(at(vote, "options"), field(here_.query, "table")); }
    const json& on_wall() const { return item(text_at(at(workshop(), "stage"), "item")); }
    bool is_outside() const { return you().contains("outside") || needs_card(); }
    bool is_too_late_for(const json& vote) const;
    const json& due() const;

    page survey_step() const;
    page groups() const;
    page waiting() const;
    page tables(const json& vote) const;
    page paper(const json& vote, const fields& entered, const std::string& notice) const;
    page filled_paper(const json& vote) const;  // with the ballot that stands
    page receipts() const;
    page framed(std::string_view view, const std::string& html, const json& vote, bool moves_on) const;

    std::string heading(const json& vote) const;
    std::string fate(const json& vote, const json& mine) const;

    json welcome_;
    address here_;
    std::string key_, serial_;
    wording say_;
};

}  // namespace sawt::plain_form
