#include "server/cli/folder_checks.hpp"

#include "server/platform/file_system.hpp"

namespace sawt::cli {

std::optional<network_folder> check_network_folder(const serve_options& with) {
    const auto type = with.log == "sqlite" ? platform::network_file_system(with.data) : std::nullopt;
    if (!type) return std::nullopt;
    const std::string risk = "the data folder " + with.data + " is on a network share (" + *type +
        "), where a second computer or a lost connection can destroy the log: ";
    std::error_code ignored;
    if (with.allow_network_folder || std::filesystem::exists(std::filesystem::path(with.data) / "sawt.db", ignored))
        return network_folder{
            false, risk + "never open it from another computer, and move it to a local disk with `sawt backup`"};
    return network_folder{
        true, risk + "choose a folder on a local disk with --data, or accept the risk with --allow-network-folder"};
}

std::optional<std::string> check_key_permissions(const std::filesystem::path& folder) {
    std::string exposed;
    for (const char* name : {"admin-key", "log-key", "sawt.db"})
        if (platform::others_can_read(folder / name)) exposed.append(exposed.empty() ? "" : ", ").append(name);
    if (exposed.empty()) return std::nullopt;
    return "other users can read the keys in " + folder.string() + " (" + exposed +
        "): " + std::string(platform::how_to_restrict_folder()) +
        ", or keep the disk in a safe place if it has no permissions, as with exFAT";
}

}  // namespace sawt::cli
