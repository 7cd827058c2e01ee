// Reads the files that are named on the command line. "-" is standard input.
#pragma once

#include <sawt/text_input.hpp>

#include <cstddef>
#include <string>
#include <variant>

namespace sawt::cli {

// For keys, passwords and checkpoints.
inline constexpr std::size_t small_file_bytes_max = std::size_t{64} * 1024;

// The file as decode_text returns it, or a problem that begins with the file's name. A file of more than `bytes_max`
// bytes is refused before it is read; a pipe, as soon as it passes the limit.
std::variant<std::string, text_problem> read_text_file(const std::string& path, std::size_t bytes_max);

}  // namespace sawt::cli
