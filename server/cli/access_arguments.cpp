#include "server/cli/access.hpp"
#include "server/cli/arguments.hpp"

#include <memory>

namespace sawt::cli {

namespace {

void add_workspaces_command(CLI::App& app, int& status) {
    const auto kept = std::make_shared<workspaces_options>();
    CLI::App* command = app.add_subcommand(
        "workspaces", "List or change workspaces; to change them with SQLite, stop the server first");
    CLI::Option* add = command->add_option("--add", kept->add, "Create a workspace with this name, and print its id");
    CLI::Option* to = command->add_option("--to", kept->to, "The new name, or the workspace to move to");
    CLI::Option* rename = command->add_option("--rename", kept->rename, "Rename the workspace with this id or name");
    CLI::Option* move = command->add_option("--move", kept->move, "Move the workshop with this code");
    rename->needs(to)->excludes(add);
    move->needs(to)->excludes(add, rename);
    command->add_option("--remove", kept->remove, "Remove an empty workspace")->excludes(add, rename, move);
    add_log_options(*command, *kept);
    command->callback([kept, &status] { status = manage_workspaces(*kept); });
}

void add_links_command(CLI::App& app, int& status) {
    const auto kept = std::make_shared<links_options>();
    CLI::App* command = app.add_subcommand(
        "links", "List, create or revoke access links; to change them with SQLite, stop the server first");
    CLI::Option* add = command->add_option("--add", kept->add, "Create a link with this label");
    command->add_option("--role", kept->role, "What the new link may do")
        ->check(CLI::IsMember({"manager", "viewer"}))
        ->needs(add);
    command->add_option("--workspace", kept->workspace, "Id or name of its workspace; for a viewer also: all")
        ->needs(add);
    command->add_option("--revoke", kept->revoke, "Revoke the link with this id")->excludes(add);
    also_from_environment(command->add_option("--public-url", kept->public_url, "Base URL of the links"));
    add_log_options(*command, *kept);
    command->callback([kept, &status] { status = manage_links(*kept); });
}

}  // namespace

void add_access_commands(CLI::App& app, int& status) {
    add_workspaces_command(app, status);
    add_links_command(app, status);
}

}  // namespace sawt::cli
