// What `sawt export` and `sawt import` share for workshop files.
#pragma once

#include "server/transfer/file_problem.hpp"

#include <sawt/text_input.hpp>

#include <variant>

namespace sawt::cli {

// The first line of that file; "" without a file.
std::variant<std::string, text_problem> read_passphrase(const std::string& file);

// In English, with the option that helps.
std::string problem_text(const transfer::file_problem& why);

}  // namespace sawt::cli
