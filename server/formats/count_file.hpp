// Counts a file of ballots in any format that Sawt reads: the whole of `sawt count`. Pure.
#pragma once

#include "server/formats/election.hpp"

#include <variant>

namespace sawt::formats {

// What the user chose. It overrides what the file says.
struct count_choices {
    std::string format{};  // "json" or the name of a ballot_format; "" to go by the extension, then by the content
    std::string method{};
    nlohmann::json params = nlohmann::json::object();
};

struct counted_file {
    nlohmann::json result;
    std::vector<std::string> warnings;
};

// `text` is as decode_text returns it. Ballots are counted as they are parsed, and only their tallies are kept.
std::variant<counted_file, file_problem> count_file(
    std::string text, std::string_view path, const count_choices& choices);

}  // namespace sawt::formats
