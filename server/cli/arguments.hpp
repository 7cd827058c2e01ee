// Declares the subcommands and their options to the command-line parser. Each subcommand runs during parsing and
// stores its exit status in `status`.
#pragma once

#include "server/cli/commands.hpp"

#include <CLI/CLI.hpp>

namespace sawt::cli {

// Lets an environment variable set the option: SAWT_PUBLIC_URL for --public-url.
void also_from_environment(CLI::Option* option);

// Sets those options of the chosen subcommand that the command line left out. Call it after parsing and before the
// subcommand runs. Throws CLI::ValidationError for an invalid value.
void read_environment(CLI::App& app);

// --data, --log and --one-copy.
void add_log_options(CLI::App& command, log_options& into);

// Sets --data if neither the command line nor the environment has. Call it after read_environment.
void set_default_data_folder(CLI::App& app);

// The program's arguments are needed to remove a password from the process list.
void add_serve_command(CLI::App& app, int argc, char** argv, int& status);
void add_count_command(CLI::App& app, int& status);
void add_export_command(CLI::App& app, int& status);
void add_import_command(CLI::App& app, int& status);
void add_access_commands(CLI::App& app, int& status);  // `workspaces` and `links`

}  // namespace sawt::cli
