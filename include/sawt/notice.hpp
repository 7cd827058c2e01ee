// What a reader must know about a round besides its figures. notices_of is the only place that decides this: outputs
// print the list that they are given, whatever its kinds. Pure functions; safe on any thread.
#pragma once

#include <sawt/workshop.hpp>

#include <nlohmann/json_fwd.hpp>

#include <cstdint>
#include <string>
#include <string_view>
#include <utility>
#include <variant>
#include <vector>

namespace sawt {

// Each audience also gets the notices of those before it.
enum class notice_audience : std::uint8_t {
    room,      // phones, the projector, watch links, the public results and the plan page
    staff,     // the console and the results page
    documents  // exports and `sawt verify`
};

enum class notice_prominence : std::uint8_t {
    beside,  // it changes how the result reads, so it stands wherever the result does
    details  // it is history, for a vote's details or an annex
};

// A wording that is quoted as it was, and never translated.
struct quotation {
    std::string text;
};

// Options with a number for each.
using option_counts = std::vector<std::pair<local_text, std::uint64_t>>;

struct notice {
    using argument = std::variant<std::uint64_t, local_text, quotation, option_counts>;

    std::string_view kind;  // as in the protocol: "annulled-round"
    notice_prominence prominence = notice_prominence::beside;
    std::string_view message;  // a key of the catalogues
    std::vector<std::pair<std::string_view, argument>> arguments{};
    std::string option{};  // the id of the option that it is about; "" for the round
};

// In the order in which to print them. Only `documents` counts ballots; the other lists are cheap, and depend on what
// the ballots say only for `staff`.
std::vector<notice> notices_of(
    const workshop& state, const item_state& vote, const vote_round& round, notice_audience reader);

// The sentences of the one line that sums up the annulled votes before this round; empty if there are none. Screens and
// short documents print it in place of the notices that it covers. Any audience may read it.
std::vector<notice> history_line_of(const workshop& state, const item_state& vote, const vote_round& round);
bool is_covered_by_history_line(const notice& what);

// An element of a round's `notices` in the protocol.
nlohmann::json to_json(const notice& what);

}  // namespace sawt
