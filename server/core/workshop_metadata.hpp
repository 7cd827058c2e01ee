// What the server knows about a workshop outside its signed log. It is stored in the workshop's secrets, so all nodes
// share it and backups include it. Earlier versions keep these members and ignore them. Pure.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace sawt::core {

inline constexpr const char* default_workspace = "default";
inline constexpr std::size_t watch_links_max = 20;  // of one workshop

struct watch_link {
    std::string token;  // 32 hexadecimal digits
    std::string label;
    std::string item;  // the vote that it is fixed to; "" follows the projector
    std::int64_t created_ms = 0;
};

struct workshop_metadata {
    std::string workspace = default_workspace;
    std::string planned{};  // as "2027-03-15"; "" for none
    std::vector<watch_link> watch_links{};
    std::string assistant_link{};  // its random id, from which its key is derived; "" for none

    const watch_link* find_watch_link(std::string_view token) const;
};

// A member that is missing or malformed gets its default.
workshop_metadata read_metadata(std::string_view secrets);

// Returns the secrets unchanged if they cannot be read.
std::string with_metadata(const std::string& secrets, const workshop_metadata& metadata);

// For a workshop file. Workspaces, watch links and the assistant's link belong to one server.
std::string with_portable_metadata(const std::string& secrets, const std::string& workspace = default_workspace);

}  // namespace sawt::core
