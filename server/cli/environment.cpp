// Options from environment variables. CLI11's own support is not used: since version 2.4 it silently ignores an invalid
// value, so a mistyped SAWT_LOG would start a node on a log of its own.
#include "server/cli/arguments.hpp"

#include <cctype>
#include <cstdlib>

namespace sawt::cli {

namespace {

std::string variable_of(const CLI::Option& option) {
    std::string name = "SAWT_" + option.get_lnames().front();
    for (char& letter : name) letter = letter == '-' ? '_' : static_cast<char>(std::toupper(letter));
    return name;
}

// Ends the help text of exactly those options that have a variable.
std::string variable_note(const CLI::Option& option) { return " [" + variable_of(option) + "]"; }

bool has_variable(const CLI::Option& option) {
    return !option.get_lnames().empty() && option.get_description().ends_with(variable_note(option));
}

void read_variable(CLI::Option& option) {
    if (option.count() > 0 || !has_variable(option)) return;
    const std::string name = variable_of(option);
    const char* const value = std::getenv(name.c_str());  // NOLINT(concurrency-mt-unsafe): no other thread runs yet
    if (value == nullptr || *value == '\0') return;
    try {
        option.add_result(std::string(value));
        option.run_callback();
    } catch (const CLI::ParseError& wrong) {
        throw CLI::ValidationError(name + " is not valid", wrong.what());
    }
}

}  // namespace

void also_from_environment(CLI::Option* option) {
    if (!has_variable(*option)) option->description(option->get_description() + variable_note(*option));
}

void read_environment(CLI::App& app) {
    for (CLI::App* command : app.get_subcommands())
        for (CLI::Option* option : command->get_options()) read_variable(*option);
}

}  // namespace sawt::cli
