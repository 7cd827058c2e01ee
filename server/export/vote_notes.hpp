// What a reader needs to know beside a vote's result, in order not to misread it. Pure.
#pragma once

#include "server/export/minutes.hpp"
#include "server/export/voice.hpp"

#include <string>
#include <vector>

namespace sawt::exporting {

// The text under a motion's title, which may hold its conditions. "" for other votes, whose notes are instructions.
std::string motion_note(const voice& in, const decision& of);

// Sentences on who could vote: more ballots than eligible voters, or cards that changed under a quorum.
std::vector<std::string> electorate_cautions(const voice& in, const minutes& told, const decision& of);

// Those, after each change to a wording that voters had read.
std::vector<std::string> vote_cautions(const voice& in, const minutes& told, const decision& of);

// The same with one sentence for all changes of wording, for tables and slides.
std::vector<std::string> brief_cautions(const voice& in, const minutes& told, const decision& of);

}  // namespace sawt::exporting
