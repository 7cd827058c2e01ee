// Counts a case whose ballots are supplied one by one, so that a large file need not be held as JSON values.
#pragma once

#include <sawt/ballot_box.hpp>

#include <nlohmann/json_fwd.hpp>

#include <functional>
#include <string>

namespace sawt {

// `place` identifies the ballot in problems and in the result's `invalid` list, as in "ballots[PLACE]".
using ballot_visitor = std::function<void(const nlohmann::json& ballot, std::size_t place)>;

// Visits the ballots of the list at `path`, "ballots" or "rounds[N].ballots". Its exceptions pass through count_case.
using ballot_source = std::function<void(const std::string& path, const ballot_visitor& visit)>;

// Counts the ballots that the lists in `file` hold, and after each list those that `more` supplies for it.
std::variant<nlohmann::json, rule_problem> count_case(const nlohmann::json& file, const ballot_source& more);

}  // namespace sawt
