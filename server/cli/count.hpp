// `sawt count`.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace sawt::cli {

struct count_options {
    std::vector<std::string> files;  // "-" for standard input
    std::string format;              // "" to recognise it
    std::string method;              // "" for the file's own
    std::optional<std::uint32_t> seats;
    std::vector<std::string> params;  // each "NAME=VALUE"
};

// Returns the exit status.
int count(const count_options& with);

}  // namespace sawt::cli
