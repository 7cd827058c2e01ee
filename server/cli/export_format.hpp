// Settles what `sawt export` writes.
#pragma once

#include "server/cli/commands.hpp"
#include "server/downloads/plan_choice.hpp"

namespace sawt::cli {

// --format, or else the format that the extension of -o stands for, or else "jsonl".
std::string export_format_of(const export_options& with);

// What is wrong with the options that apply to some formats only.
std::optional<std::string> export_option_problem(const export_options& with, const std::string& format);

hall::plan_choice plan_choice_of(const export_options& with);

}  // namespace sawt::cli
