#include "server/cli/count.hpp"

#include "server/cli/commands.hpp"
#include "server/cli/input_file.hpp"
#include "server/cli/terminal.hpp"
#include "server/formats/count_file.hpp"

#include <sawt/canonical.hpp>

#include <algorithm>
#include <cstdio>
#include <cstdlib>
#include <iostream>
#include <new>

namespace sawt::cli {

namespace {

// Catching std::bad_alloc would not do, because JSON values allocate while they are destroyed.
[[noreturn]] void exit_out_of_memory() {
    std::fputs("sawt: there is not enough memory to count this file\n", stderr);
    std::_Exit(1);
}

// A value is JSON, or else a text. A decimal stays a text too, since parameters are exact.
nlohmann::json parameter_value(const std::string& text) {
    auto parsed = parse_json(text);
    return parsed && !parsed->is_number_float() ? *std::move(parsed) : nlohmann::json(text);
}

// Prints the result, or says what is wrong with the file.
int count_one(const std::string& path, const formats::count_choices& choices, int indent) {
    auto text = read_text_file(path, formats::file_bytes_max);
    if (const auto* why = std::get_if<text_problem>(&text)) return fail(2, why->text);
    const std::string name = path == "-" ? "standard input" : path;
    const auto counted = formats::count_file(std::get<std::string>(std::move(text)), path, choices);
    if (const auto* why = std::get_if<formats::file_problem>(&counted)) return fail(2, name + ": " + why->text);
    const auto& [result, warnings] = std::get<formats::counted_file>(counted);
    const std::string prefix = name + ": warning: ";
    for (const std::string& warning : warnings) fail(0, prefix + warning);
    std::cout << quoted_json(result.dump(indent)) << '\n' << std::flush;
    return 0;
}

}  // namespace

int count(const count_options& with) {
    formats::count_choices choices{with.format, with.method};
    for (const std::string& given : with.params) {
        const auto equals = given.find('=');
        if (equals == std::string::npos) return fail(2, "--param must be NAME=VALUE, such as variant=meek");
        choices.params[given.substr(0, equals)] = parameter_value(given.substr(equals + 1));
    }
    if (with.seats) choices.params["seats"] = *with.seats;

    std::set_new_handler(&exit_out_of_memory);
    const int indent = with.files.size() == 1 ? 2 : -1;  // of several, each result has a line
    int status = 0;
    for (const auto& path : with.files) status = std::max(status, count_one(path, choices, indent));
    return std::cout ? status : fail(1, "the result cannot be written");
}

}  // namespace sawt::cli
