// The two ways to refuse a command with an English explanation. Pure.
#pragma once

#include <sawt/agenda.hpp>
#include <sawt/refusal.hpp>

#include <string>
#include <utility>

namespace sawt {

// For a refusal that a facilitator can meet, if only on a console that is a moment out of date. `cause` is a string
// literal: the key of a message in the catalogue's section `refusals`.
inline refusal refuse_command(const char* cause, std::string problem) {
    return {reason::bad_act, "", std::move(problem), cause};
}

// The same for an item or agenda that is well formed but does not fit this workshop.
inline refusal refuse_command(const char* cause, const agenda_problem& problem) {
    return {reason::bad_agenda, "", problem.path + " " + problem.problem, cause};
}

// For a request that only a faulty client sends. `problem` is not translated. Word it as "MEMBER must …" or
// "COMMAND needs …", which web/test/unit/refusal_causes.test.js checks.
inline refusal malformed_command(std::string problem) { return {reason::bad_act, "", std::move(problem)}; }

}  // namespace sawt
