// The settings of online access, and their file `online.json` in the data folder.
#pragma once

#include "server/online/tunnel_program.hpp"

#include <nlohmann/json_fwd.hpp>

#include <filesystem>
#include <set>
#include <variant>

namespace sawt::online {

struct settings {
    std::set<std::string> workshops;  // the codes of those that are online
    std::string url;                  // "" takes the address from the program's output
    tunnel_program program;
};

nlohmann::json to_json(const settings& chosen);

// `before` with the members that `changes` has, or what is wrong with them.
std::variant<settings, std::string> with_changes(settings before, const nlohmann::json& changes);

// The defaults, with which nothing is online, if the file is missing or damaged.
settings read_settings(const std::filesystem::path& folder);
std::optional<std::string> write_settings(const std::filesystem::path& folder, const settings& chosen);

}  // namespace sawt::online
