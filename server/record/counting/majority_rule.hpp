// The majority that a single-choice vote requires: "more than" or "at least" a share of some total. Pure.
#pragma once

#include <sawt/rational.hpp>

#include <nlohmann/json_fwd.hpp>

#include <cstdint>
#include <optional>
#include <string>

namespace sawt {

enum class majority_base : std::uint8_t { cast, present, members };

struct majority_rule {
    std::optional<rational> share{};
    bool is_inclusive = false;  // reaching the share is enough
    majority_base base = majority_base::cast;

    // Without a share, more than half is needed. An option without votes never passes.
    rational limit(const rational& total) const { return share.value_or(rational(1, 2)) * total; }
    bool passes(const rational& score, const rational& total) const;
};

// Reads `majority`, `majority_rule` and `majority_of` (null: no parameters). Throws a rule_problem.
majority_rule read_majority(const nlohmann::json* given);

// The same from the JSON text of parameters that were accepted.
majority_rule majority_in(const std::string& accepted);

}  // namespace sawt
