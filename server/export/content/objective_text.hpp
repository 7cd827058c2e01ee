// Why a priority is an objective: its support with units, how a tie was settled, and what was agreed after the vote.
// Pure.
#pragma once

#include "server/export/content/strategy.hpp"
#include "server/export/voice.hpp"

#include <sawt/plan.hpp>

#include <string>
#include <vector>

namespace sawt::exporting {

// "16% of the points"; "" where the method has no shares.
std::string share_text(const voice& in, bool counts_points, const decimal& percent);
std::string share_text(const voice& in, const plan_objective& of);

// "22 of 40 people gave it points"; "" where the ballots do not say.
std::string people_text(const voice& in, const plan_objective& of);

// Both of these.
std::string support_text(const voice& in, const plan_objective& of);

// The same as a sentence.
std::string vote_sentence(const voice& in, const plan_objective& of);

// How it became an objective, unless it simply won a place: as a short label, and as sentences. Otherwise "".
std::string origin_label(const voice& in, const plan_objective& of);
std::string origin_sentences(const voice& in, const plan_objective& of);

// How the vote's objectives differ from its result, and who agreed that; "" if they are its result.
std::string agreement_line(const voice& in, const plan_vote& vote);

// That line and the list itself, for a summary of the vote `item`. "" if no list was agreed after it.
std::string agreed_list_text(const voice& in, const strategy_plan& plan, std::string_view item);

// The same for all votes of the plan.
std::string agreement_lines(const voice& in, const strategy_plan& plan);

// The details that the room saw on the ballot.
std::string ballot_details(const voice& in, const plan_objective& of);

// What was written in Plan, or else the details that the room saw on the ballot.
std::string description_of(const voice& in, const plan_objective& of);

// The question of its vote, if several votes set priorities; otherwise "".
std::string question_text(const voice& in, const strategy_plan& plan, const plan_objective& of);

// Shares of different votes cannot be compared, so each vote gets a table of its own under its question and check code.
// `part` has a row for each objective, in order. It stays whole unless several votes set priorities. Each table gets
// its vote's agreement_line.
std::vector<strategy_part> split_by_vote(const voice& in, const strategy_plan& plan, strategy_part part);

}  // namespace sawt::exporting
