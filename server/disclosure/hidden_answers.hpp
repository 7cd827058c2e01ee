// Keeps a working group's hidden answers from its phones, and keeps them in its sheet when a phone sends that back.
// Ballots are canonical JSON. Pure.
#pragma once

#include <sawt/workshop.hpp>

#include <string>
#include <string_view>

namespace sawt::disclosure {

// `corrected` of the edit, without the answers that it hides.
project_answers visible_corrections(const project_edit& edit);

// A stored ballot of the round, with its hidden answers left out.
std::string blank_hidden_answers(const vote_round& round, std::string_view ballot);

// An arriving ballot of `table`, with the stored text for each hidden answer that it leaves blank. A malformed one is
// returned unchanged.
std::string restore_hidden_answers(const vote_round& round, const std::string& table, std::string ballot);

}  // namespace sawt::disclosure
