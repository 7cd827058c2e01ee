// What participants wrote, as readers see it: merged, corrected, and without anything hidden or annulled. Every page
// and export takes its content from here. Pure functions; safe on any thread.
#pragma once

#include <sawt/workshop.hpp>

#include <map>
#include <string>

namespace sawt {

// A count without hidden ideas, with `merged` groups listed, and with `sheets` and `translations` as edited. Scores
// remain those of the ballots, plus the ideas listed in `flip_chart`. Applying it twice changes nothing.
round_result shown_content(const item& vote, const vote_round& round, round_result counted);

// Shown content in which each group of merged ideas is one term, for rankings and summaries. A vote that decides
// something is returned unchanged, because its decision follows from the ballots alone.
round_result with_ideas_merged(const item& vote, const vote_round& round, round_result shown);

struct shown_topic {
    std::string id;
    std::string title;               // the organisers' wording; "" if the first idea is the title
    std::vector<std::string> terms;  // at least one
    rational ideas;                  // the sum of their scores
};

// The topics that have ideas in `shown`, which comes from shown_content, in the order in which they were begun.
std::vector<shown_topic> shown_topics(const item& vote, const vote_round& round, const outcome& shown);

// The working groups' own words, by project id. The round must be of a `sheets` vote.
std::map<std::string, project_answers> written_projects(const vote_round& round);

// The answers of one project as shown; empty if it is hidden or its table is annulled.
project_answers shown_answers(const vote_round& round, const std::string& project, project_answers written);

// The translations of those shown answers.
project_translations shown_translations(
    const vote_round& round, const std::string& project, const project_answers& shown);

// Applies shown_answers to all projects, including those that only the facilitator wrote. Empty ones are left out.
std::map<std::string, project_answers> shown_projects(
    const vote_round& round, std::map<std::string, project_answers> written);

}  // namespace sawt
