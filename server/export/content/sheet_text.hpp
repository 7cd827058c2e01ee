// A sheet (sawt/sheet.hpp) in one language: its sentences and cells as text, and its options by number and name. What
// people wrote stands between directional isolates wherever it is part of a sentence. Pure.
#pragma once

#include "server/export/content/minutes.hpp"
#include "server/export/voice.hpp"

#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace sawt::exporting {

// On the ballot paper, from 1; 0 for what is no option of the vote.
std::size_t number_of(const decision& of, std::string_view option);

// As it was written, without isolates.
std::string label_of(const voice& in, const decision& of, std::string_view option);

// The same, except that the first idea of a topic keeps its own words instead of standing for the topic.
std::string own_label_of(const voice& in, const decision& of, std::string_view option);

// A running list. If a name has a comma of its own, all are quoted.
std::string name_list(const voice& in, const std::vector<std::string>& names);
std::string names_of(const voice& in, const decision& of, std::span<const std::string> options);

// "31% of the votes (weighted by group)"
std::string as_weighted(const voice& in, const std::string& figures);

std::string said(const voice& in, const decision& of, const sheet_words& what);

// The verdict of a closed round; "" of any other.
std::string verdict_text(const voice& in, const decision& of);

// The same above a chart, where a poll has none.
std::string headline_text(const voice& in, const decision& of);

// The verdict of a vote that is told alone, with all that it adopts.
std::string verdict_text(const voice& in, const item& vote, const nlohmann::json& result, const verdict& decided);

// The verdict, and of an opinion what is foremost in it.
std::string outcome_text(const voice& in, const decision& of);

// Cells that stand one below the other: shares have as many decimals as the column needs. "" where there is nothing.
std::vector<std::string> column_texts(const voice& in, const decision& of, std::span<const sheet_cell> column);
std::string cell_text(const voice& in, const decision& of, const sheet_cell& cell);

// A group's figure for each option, with the same number of decimals in all groups.
std::vector<std::string> group_figure_texts(
    const voice& in, const decision& of, const group_cut& group, unsigned decimals);
unsigned group_figure_decimals(const decision& of);

// Rounded, or padded with zeros.
decimal with_decimals(const rational& value, unsigned decimals);

// "Raters: 3", if some of those who voted left the option unrated; otherwise "".
std::string raters_text(const voice& in, const decision& of, std::string_view option);

// The options that are foremost in the result, as far as a line has room: ties are told whole or not at all.
std::string foremost(const voice& in, const decision& of, std::size_t named_max = 3);

// "34: 30 too late, 4 against the rules"
std::string refused_text(const voice& in, const decision& of);

// "Round 1 of 2"
std::string round_text(const voice& in, const decision& of);

// A name in quotation marks and isolates.
std::string quoted_name(const voice& in, std::string name);

}  // namespace sawt::exporting
