// `sawt workspaces` and `sawt links`. Each makes at most one change, and otherwise prints a list.
#pragma once

#include "server/cli/commands.hpp"
#include "server/workspaces/workspace_store.hpp"

namespace sawt::cli {

// A workspace is given by its id or its name.
struct workspaces_options : log_options {
    std::optional<std::string> add, rename, remove, move;
    std::string to;  // the new name, or the workspace that a workshop moves to
};

struct links_options : log_options {
    std::optional<std::string> add, revoke;
    std::string role;
    std::string workspace;   // or "all"
    std::string public_url;  // "" gives the links from their path on
};

int manage_workspaces(const workspaces_options& with);
int manage_links(const links_options& with);

// The text itself if no workspace has it as its name.
std::string workspace_id_of(const workspaces::directory& all, const std::string& id_or_name);

int fail_with(const workspaces::store_problem& why);

}  // namespace sawt::cli
