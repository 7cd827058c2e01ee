// Bytes that are text by RFC 3629, and bytes that are not.
#pragma once

#include "tests/net/conformance_cases.hpp"

#include <string>
#include <vector>

namespace sawt::test {

inline constexpr std::size_t is_text = std::string::npos;

struct text_row {
    std::string bytes;
    std::size_t wrong_at = is_text;  // the first byte that no text has there; all of them: it only ends too early
};

inline std::vector<text_row> text_rows() {
    const std::string kosme = "κόσμε", arabic = "سؤال";
    std::vector<text_row> rows{
        {"hello$world"},
        {"hello¢world"},
        {"hello€world"},
        {"hello𤭢world"},
        {kosme},
        {arabic},
        {"Hello-µ@ßöäüàá-UTF-8!!"},
        // The first and the last character of each length, and those around the surrogates.
        {std::string(1, '\0')},
        {"\x7f"},
        {"\xc2\x80"},
        {"\xdf\xbf"},
        {"\xe0\xa0\x80"},
        {"\xef\xbf\xbf"},
        {"\xf0\x90\x80\x80"},
        {"\xf4\x8f\xbf\xbf"},
        {"\xed\x9f\xbf"},
        {"\xee\x80\x80"},
        {"\xef\xbf\xbd"},
        // Beyond the last one, and the lengths of five and six that are no more.
        {"\xf4\x90\x80\x80", 1},
        {"\xf7\xbf\xbf\xbf", 0},
        {"\xf8\x88\x80\x80\x80", 0},
        {"\xfb\xbf\xbf\xbf\xbf", 0},
        {"\xfc\x84\x80\x80\x80\x80", 0},
        {"\xfd\xbf\xbf\xbf\xbf\xbf", 0},
        // Bytes that continue nothing.
        {"\x80", 0},
        {"\xbf", 0},
        {"\x80\xbf", 0},
        {"\x80\xbf\x80", 0},
        {"\x80\xbf\x80\xbf", 0},
        {"\x80\xbf\x80\xbf\x80", 0},
        {"\x80\xbf\x80\xbf\x80\xbf", 0},
        {kosme + "\x80", kosme.size()},
        // The last byte is missing.
        {"\xc0", 0},
        {"\xe0\x80", 1},
        {"\xf0\x80\x80", 1},
        {"\xf8\x80\x80\x80", 0},
        {"\xfc\x80\x80\x80\x80", 0},
        {"\xdf", 1},
        {"\xef\xbf", 2},
        {"\xf1\xbf\xbf", 3},
        {"\xf7\xbf\xbf", 0},
        {"\xfb\xbf\xbf\xbf", 0},
        {"\xfd\xbf\xbf\xbf\xbf", 0},
        {"\xdf\xef\xbf\xf1\xbf\xbf", 1},
        {"\xef\xbf\xdf", 2},
        {"\xf1\xbf\xbf ", 3},
        // Bytes that are nowhere.
        {"\xfe", 0},
        {"\xff", 0},
        {"\xfe\xfe\xff\xff", 0},
        {"hello\xff", 5},
        // Longer forms than needed: of '/', the largest of each length, and of zero.
        {"\xc0\xaf", 0},
        {"\xe0\x80\xaf", 1},
        {"\xf0\x80\x80\xaf", 1},
        {"\xf8\x80\x80\x80\xaf", 0},
        {"\xfc\x80\x80\x80\x80\xaf", 0},
        {"\xc1\xbf", 0},
        {"\xe0\x9f\xbf", 1},
        {"\xf0\x8f\xbf\xbf", 1},
        {"\xf8\x87\xbf\xbf\xbf", 0},
        {"\xfc\x83\xbf\xbf\xbf\xbf", 0},
        {"\xc0\x80", 0},
        {"\xe0\x80\x80", 1},
        {"\xf0\x80\x80\x80", 1},
        {"\xf8\x80\x80\x80\x80", 0},
        {"\xfc\x80\x80\x80\x80\x80", 0},
        // Surrogates, alone and in pairs.
        {"\xed\xa0\x80", 1},
        {"\xed\xad\xbf", 1},
        {"\xed\xae\x80", 1},
        {"\xed\xaf\xbf", 1},
        {"\xed\xb0\x80", 1},
        {"\xed\xbe\x80", 1},
        {"\xed\xbf\xbf", 1},
        {"\xed\xa0\x80\xed\xb0\x80", 1},
        {"\xed\xa0\x80\xed\xbf\xbf", 1},
        {"\xed\xad\xbf\xed\xb0\x80", 1},
        {"\xed\xad\xbf\xed\xbf\xbf", 1},
        {"\xed\xae\x80\xed\xb0\x80", 1},
        {"\xed\xae\x80\xed\xbf\xbf", 1},
        {"\xed\xaf\xbf\xed\xb0\x80", 1},
        {"\xed\xaf\xbf\xed\xbf\xbf", 1},
        // Good, then wrong, then good again.
        {kosme +
                "\xed\xa0\x80"
                "edited",
            kosme.size() + 1},
        {kosme +
                "\xf4\x90\x80\x80"
                "edited",
            kosme.size() + 1},
        {std::string(64, 'a') + "\xc3(", 65},
    };
    for (const std::string& word : {kosme, arabic}) {
        for (std::size_t size = 1; size < word.size(); ++size) {
            const bool ends_well = (static_cast<unsigned char>(word[size]) & 0xC0) != 0x80;
            rows.push_back({word.substr(0, size), ends_well ? is_text : size});
        }
    }
    std::string continuations, starts;
    for (int byte = 0x80; byte < 0xC0; ++byte) continuations += static_cast<char>(byte);
    rows.push_back({continuations, 0});
    for (int byte = 0xC0; byte < 0x100; ++byte) {
        const std::string alone{static_cast<char>(byte), ' '};
        rows.push_back({alone, byte >= 0xC2 && byte <= 0xF4 ? 1U : 0U});
        starts += alone;
    }
    rows.push_back({starts, 0});
    // What Unicode sets apart is text all the same.
    for (char32_t plane = 0; plane <= 0x10; ++plane)
        for (const char32_t end : {0xFFFEU, 0xFFFFU}) rows.push_back({utf8_of(plane << 16 | end)});
    for (char32_t special = 0xFFF9; special <= 0xFFFD; ++special) rows.push_back({utf8_of(special)});
    return rows;
}

}  // namespace sawt::test
