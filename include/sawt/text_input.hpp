// The one reader for text that people save or paste. Pure functions. web/shared/text_input.js follows the same rules,
// and both are tested against tests/vectors/text_input.json.
#pragma once

#include <cstddef>
#include <cstdint>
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

// Reads UTF-8 or UTF-16, with or without a byte-order mark, and returns UTF-8 without the mark and with "\n" line ends.
// Other encodings are refused, since guessing a code page can silently change the letters.
std::variant<std::string, text_problem> decode_text(std::string bytes);

// Replaces each unusual space, direction mark and zero-width character outside the strings of JSON text with one
// space. Editors and chat programs add them unseen. Columns stay the same.
std::string blank_invisible_characters(std::string json_text);

// A pasted key, code or address, without surrounding spaces and without direction marks or zero-width characters.
std::string clean_pasted(std::string_view text);

// For files that are read piece by piece.
enum class text_encoding : std::uint8_t { utf8, utf16_little_endian, utf16_big_endian };

// Looks at the first two bytes. UTF-16 without a byte-order mark is recognised if it begins with an ASCII character.
text_encoding detect_encoding(std::string_view first_bytes);

// Appends the UTF-8 form and returns the number of bytes used. Stops before an incomplete or invalid character.
std::size_t append_utf16(std::string_view bytes, text_encoding encoding, std::string& into);

}  // namespace sawt
