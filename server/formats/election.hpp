// An election as the ballot formats of other programs describe it. Plain data, shared by their readers and writers.
#pragma once

#include <sawt/rational.hpp>

#include <nlohmann/json.hpp>

#include <cstdint>
#include <functional>
#include <optional>
#include <set>
#include <string>
#include <vector>

namespace sawt::formats {

inline constexpr std::size_t file_bytes_max = std::size_t{256} * 1024 * 1024;
inline constexpr std::size_t line_bytes_max = std::size_t{1024} * 1024;
inline constexpr std::size_t candidates_max = 1000;
inline constexpr std::uint64_t ballots_max = 1'000'000'000'000;  // on one line, and in one file
inline constexpr std::int64_t points_max = 1'000'000'000;        // for one candidate on one ballot

// Why a file cannot be read, counted or written. Thrown inside this layer and returned from its entry points.
struct file_problem {
    std::string text;
};

struct candidate {
    std::string id;
    std::string name;
    bool withdrawn = false;
};

struct preference {
    std::uint32_t candidate = 0;  // index into election::candidates
    std::uint32_t tier = 0;       // 0 is the best; candidates of one tier are equal
    std::optional<std::int64_t> points{};

    // NOLINTNEXTLINE(modernize-use-nullptr): clang-tidy 14 mistakes the generated comparison with 0 for a pointer
    friend auto operator<=>(const preference&, const preference&) = default;
};

// Identical ballots.
struct ballot_line {
    std::size_t line = 0;  // in the file, from 1
    std::uint64_t n = 1;
    std::optional<rational> weight{};       // of each; 1 if absent
    std::vector<preference> preferences{};  // best first
};

using ballot_sink = std::function<void(const ballot_line&)>;

enum class ballot_kind : std::uint8_t { approvals, ranking, points };

struct election {
    std::string title;
    std::vector<candidate> candidates;
    ballot_kind kind = ballot_kind::ranking;

    // The counting rule that the file names or its format implies.
    std::string method;        // "" if there is none
    std::string unknown_rule;  // a rule that the file names and Sawt does not have
    nlohmann::json method_params = nlohmann::json::object();

    // Parameters that hold under any method that takes them, such as `seats` and `budget`.
    nlohmann::json shared_params = nlohmann::json::object();
    std::optional<std::int64_t> scale_min, scale_max;  // of the points for one candidate

    // Ballots that were cast but are not listed.
    std::uint64_t blank = 0;
    std::uint64_t invalid = 0;
    std::size_t unlisted_line = 0;  // where the file states them

    // The ids of the winners that the file states, if it does.
    std::optional<std::set<std::string>> stated_winners;

    // What whoever counts the file should know.
    std::vector<std::string> notes;
};

}  // namespace sawt::formats
