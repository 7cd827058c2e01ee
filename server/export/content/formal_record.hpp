// What the minutes of a formal meeting state besides its results: times, officers and the quorum. Pure.
#pragma once

#include "server/export/content/minutes.hpp"
#include "server/export/voice.hpp"

namespace sawt::exporting::content {

// It has meeting rules, or a vote with a quorum, or a motion or an election and no strategy.
bool is_formal_meeting(const minutes& told);

// "Voting: 10:00–12:30 UTC+2", with dates if they differ; "" before the first vote.
std::string voting_time_text(const voice& in, const minutes& told);

// The chair and the secretary. A name that was not entered is a line to write on.
std::vector<std::string> officer_lines(const voice& in, const minutes& told);

// The number of members, and whether the votes had their quorum; either is left out if there is none.
std::vector<std::string> quorum_lines(const voice& in, const minutes& told);

// When a vote was held, and its quorum if that was reached. The result states one that was missed.
std::string vote_record_text(const voice& in, const decision& of);

// The same for each runoff of this vote.
std::vector<std::string> runoff_record_lines(const voice& in, const minutes& told, const decision& of);

// That the vote had its quorum; "" if it had none or missed it.
std::string quorum_met_text(const voice& in, const decision& of);

// Each opening and close of a round: "Tuesday, 24 November 2026 · Opened: 10:00 UTC+2 · Closed: 10:05 UTC+2".
std::string voting_times_text(const voice& in, const minutes& told, const decision& of);

// How the counted, blank, spoiled and invalid ballots add up; "" if all are of one kind.
std::string ballot_sum_text(const voice& in, const decision& of);

// Those of the letterhead, or else the chair and the secretary of a formal meeting.
std::vector<std::string> minutes_signatories(const voice& in, const minutes& told);

}  // namespace sawt::exporting::content
