#include "server/online/settings.hpp"

#include "server/log/data_folder.hpp"
#include "server/net/http_head.hpp"

#include <nlohmann/json.hpp>

#include <fstream>

namespace sawt::online {

namespace {
constexpr const char* settings_file = "online.json";
}

nlohmann::json to_json(const settings& chosen) {
    return {{"workshops", chosen.workshops}, {"url", chosen.url}, {"ssh", chosen.program.ssh},
        {"remote_port", chosen.program.remote_port}, {"command", chosen.program.command}};
}

std::variant<settings, std::string> with_changes(settings before, const nlohmann::json& changes) {
    try {
        before.workshops = changes.value("workshops", before.workshops);
        before.url = changes.value("url", before.url);
        before.program = {changes.value("ssh", before.program.ssh),
            changes.value("remote_port", before.program.remote_port), changes.value("command", before.program.command)};
    } catch (const nlohmann::json::exception&) {
        return "workshops must be a list of codes, remote_port a number, and url, ssh and command texts";
    }
    if (!before.url.empty()) {
        before.url = net::read_origin(before.url).value_or("");
        if (!before.url.starts_with("https://"))
            return "the public address must be https:// and a host, without a path";
    }
    if (auto why = problem_with(before.program)) return *std::move(why);
    return before;
}

settings read_settings(const std::filesystem::path& folder) {
    std::ifstream file(folder / settings_file, std::ios::binary);
    const auto read = with_changes({}, nlohmann::json::parse(file, nullptr, false));
    return read.index() == 0 ? std::get<settings>(read) : settings{};
}

std::optional<std::string> write_settings(const std::filesystem::path& folder, const settings& chosen) {
    const std::string text = to_json(chosen).dump(1, ' ', false, nlohmann::json::error_handler_t::replace) + "\n";
    const auto why = log::write_private_file(folder / settings_file, text);
    return why ? std::optional(why->text) : std::nullopt;
}

}  // namespace sawt::online
