// The settings of online access, and their files. A data folder may come from someone else, so a program or an
// address that its file names is not used until the user confirms it. The desktop app keeps both in a file of the
// user's own, outside that folder.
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
    tunnel_program unconfirmed;     // what the data folder names; only shown
    std::string unconfirmed_url{};  // likewise
};

nlohmann::json to_json(const tunnel_program& program);
nlohmann::json to_json(const settings& chosen);

// `before` with the members that `changes` has, or what is wrong with them.
std::variant<settings, std::string> with_changes(settings before, const nlohmann::json& changes);

// Either may be empty, and is then neither read nor written.
struct settings_files {
    std::filesystem::path data_folder;
    std::filesystem::path program_file;
};

// The defaults, with which nothing is online, where a file is missing or damaged.
settings read_settings(const settings_files& from);
std::optional<std::string> write_settings(const settings_files& to, const settings& chosen);

// The address that a tunnel program printed, and the workshops whose links have it.
struct published_address {
    std::string url;
    std::set<std::string> workshops;
    friend bool operator==(const published_address&, const published_address&) = default;
};

published_address read_published(const settings_files& from);
std::optional<std::string> write_published(const settings_files& to, const published_address& address);

}  // namespace sawt::online
