// The one reader for text that people save or paste. Pure functions.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>
#include <variant>

namespace sawt {

// "line 3, column 29", for a byte offset in UTF-8 text. Columns count characters, as an editor does.
std::string position_in(std::string_view text, std::size_t offset);

// An English sentence without its subject, the file: "is not UTF-8 text (line 1, column 9); save it as UTF-8".
struct text_problem {
    std::string text;
};

// Reads UTF-8, with or without a byte-order mark, and returns it without the mark and with "\n" line ends. Other
// encodings are refused, since guessing one can silently change the letters.
std::variant<std::string, text_problem> decode_text(std::string bytes);

// A pasted key, code or address, without surrounding spaces and without direction marks or zero-width characters.
std::string clean_pasted(std::string_view text);

}  // namespace sawt
