// The workspaces and access links of a server, and what each link may do. Plain values.
#pragma once

#include "server/core/workshop_metadata.hpp"

#include <optional>

namespace sawt::workspaces {

inline constexpr std::size_t workspaces_max = 200;
inline constexpr std::size_t links_max = 1000;
inline constexpr std::size_t label_bytes_max = 320;

struct workspace {
    std::string id;
    std::string name;  // "" only for the default workspace, until it is renamed
};

enum class access_role : std::uint8_t { viewer, manager, admin };  // each may do all that those before it may

std::string_view to_text(access_role role);

// "viewer" or "manager".
std::optional<access_role> link_role_named(std::string_view name);

struct access_link {
    std::string id;  // 8 hexadecimal digits
    access_role role = access_role::viewer;
    std::string workspace{};  // "" for all; a manager has one
    std::string label{};
    std::string key{};  // "ROLE-ID-SECRET". Key proofs are MACs, so the server needs it in full
    std::int64_t created_ms = 0;
    bool is_revoked = false;  // and its workspace's keys are still to be replaced; then it is removed

    bool covers(std::string_view workspace_id) const { return workspace.empty() || workspace == workspace_id; }
    std::string path() const { return "/workspace/" + id + "#key=" + key; }
};

// Splits a link's key, or a key proof that was made with one, after "ROLE-ID-". Nothing for any other text.
struct prefixed_text {
    std::string_view link_id;
    std::string_view rest;
};
std::optional<prefixed_text> split_link_prefix(std::string_view text);

struct directory {
    std::vector<workspace> workspaces{{core::default_workspace, ""}};  // in the order of their creation
    std::vector<access_link> links{};

    const workspace* find_workspace(std::string_view id) const;
    const access_link* find_link(std::string_view id) const;
    bool has_manager(std::string_view workspace_id) const;
};

// "" gives the empty directory. Nothing if the text is damaged.
std::optional<directory> read_directory(std::string_view text);
std::string to_json_text(const directory& all);

// A name or label on one line, without spaces around it. Nothing if it is empty, too long or not UTF-8.
std::optional<std::string> clean_label(std::string_view typed);

}  // namespace sawt::workspaces
