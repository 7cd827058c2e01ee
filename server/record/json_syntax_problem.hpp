// Explains a JSON syntax error to the person who typed the file. Pure.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>

namespace sawt {

// "line 3, column 29: …" with the likely cause. `offset` is the byte at which nlohmann/json stopped, and
// `parser_message` is its own message. The result is valid UTF-8 whatever the text is.
std::string json_syntax_problem(std::string_view text, std::size_t offset, std::string_view parser_message);

}  // namespace sawt
