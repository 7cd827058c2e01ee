// count_file, for tests that expect either a result or a problem.
#pragma once

#include "server/formats/count_file.hpp"
#include "tests/catch.hpp"

namespace sawt::test {

inline formats::counted_file counted_text(
    const std::string& text, std::string_view path = "-", const formats::count_choices& choices = {}) {
    auto counted = formats::count_file(text, path, choices);
    if (const auto* why = std::get_if<formats::file_problem>(&counted)) FAIL(why->text);
    return std::get<formats::counted_file>(std::move(counted));
}

// "" if the text can be counted.
inline std::string problem_in(
    const std::string& text, std::string_view path = "-", const formats::count_choices& choices = {}) {
    const auto counted = formats::count_file(text, path, choices);
    const auto* why = std::get_if<formats::file_problem>(&counted);
    return why == nullptr ? "" : why->text;
}

}  // namespace sawt::test
