// The list of what a workshop file holds (docs/workshop-file.md). Pure.
#pragma once

#include "server/transfer/file_problem.hpp"

#include <map>
#include <set>
#include <variant>

namespace sawt::transfer {

inline constexpr unsigned workshop_file_version = 1;

inline constexpr const char* manifest_member = "manifest.json";
inline constexpr const char* log_member = "log.jsonl";
inline constexpr const char* agenda_member = "agenda.json";
inline constexpr const char* secrets_member = "secrets.json";
inline constexpr const char* roster_member = "participants.bin";
inline constexpr const char* transfers_member = "transfers.json";
inline constexpr std::string_view image_folder = "images/";

inline constexpr std::size_t manifest_bytes_max = 1'000'000;

struct manifest {
    bool is_template = false;
    std::map<std::string, std::string> digests;  // SHA-256 in hex, of each member that is not an image or the log
    std::set<std::string> images;                // their hashes
};

std::string to_json_text(const manifest& listed);
std::variant<manifest, file_problem> read_manifest(std::string_view text);

}  // namespace sawt::transfer
