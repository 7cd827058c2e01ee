#include "server/online/settings.hpp"

#include "server/log/data_folder.hpp"
#include "server/net/http_head.hpp"

#include <nlohmann/json.hpp>

#include <fstream>
#include <utility>

namespace sawt::online {

namespace {

constexpr const char* settings_file = "online.json";
constexpr const char* address_file = "online-address.json";

settings read_file(const std::filesystem::path& name) {
    std::ifstream file(name, std::ios::binary);
    const auto read = with_changes({}, nlohmann::json::parse(file, nullptr, false));
    return read.index() == 0 ? std::get<settings>(read) : settings{};
}

std::optional<std::string> write_file(const std::filesystem::path& name, const nlohmann::json& content) {
    const auto why =
        log::write_private_file(name, content.dump(1, ' ', false, nlohmann::json::error_handler_t::replace) + "\n");
    return why ? std::optional(why->text) : std::nullopt;
}

}  // namespace

nlohmann::json to_json(const tunnel_program& program) {
    return {{"ssh", program.ssh}, {"remote_port", program.remote_port}, {"command", program.command}};
}

nlohmann::json to_json(const settings& chosen) {
    nlohmann::json all = to_json(chosen.program);
    all.update({{"workshops", chosen.workshops}, {"url", chosen.url}});
    return all;
}

std::variant<settings, std::string> with_changes(settings before, const nlohmann::json& changes) {
    try {
        before.workshops = changes.value("workshops", before.workshops);
        before.url = changes.value("url", before.url);
        before.program = {changes.value("ssh", before.program.ssh),
            changes.value("remote_port", before.program.remote_port), changes.value("command", before.program.command)};
        if (changes.contains("ssh") || changes.contains("command")) before.unconfirmed = {};
        if (changes.contains("url")) before.unconfirmed_url.clear();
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

settings read_settings(const settings_files& from) {
    settings read = from.data_folder.empty() ? settings{} : read_file(from.data_folder / settings_file);
    read.unconfirmed = std::exchange(read.program, {});
    const settings own = from.program_file.empty() ? settings{} : read_file(from.program_file);
    read.program = own.program;
    if (read.url != own.url) read.unconfirmed_url = std::exchange(read.url, {});
    if (read.unconfirmed == read.program) read.unconfirmed = {};
    return read;
}

std::optional<std::string> write_settings(const settings_files& to, const settings& chosen) {
    if (!to.program_file.empty())
        if (auto why = write_file(to.program_file, to_json(settings{{}, chosen.url, chosen.program, {}}))) return why;
    if (to.data_folder.empty()) return std::nullopt;
    const std::string& url = chosen.url.empty() ? chosen.unconfirmed_url : chosen.url;
    return write_file(to.data_folder / settings_file, to_json(settings{chosen.workshops, url, chosen.unconfirmed, {}}));
}

published_address read_published(const settings_files& from) {
    const settings read = from.data_folder.empty() ? settings{} : read_file(from.data_folder / address_file);
    return {read.url, read.workshops};
}

std::optional<std::string> write_published(const settings_files& to, const published_address& address) {
    if (to.data_folder.empty()) return std::nullopt;
    return write_file(to.data_folder / address_file, {{"url", address.url}, {"workshops", address.workshops}});
}

}  // namespace sawt::online
