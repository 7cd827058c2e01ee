#include "server/api/api_requests.hpp"

#include "server/log/advice.hpp"
#include "server/platform/file.hpp"

#include <sawt/canonical.hpp>

#include <nlohmann/json.hpp>
#include <spdlog/spdlog.h>

namespace sawt::hall {

namespace {

bool is_disk_full(boost::system::error_code why) {
    return why.category() == boost::system::generic_category() && platform::is_out_of_space(why.value());
}

// The spreadsheet library reports a failed write without its cause, and frees what it wrote. So try a write of our own.
bool is_temporary_folder_full() {
    constexpr std::size_t probe_bytes = std::size_t{1} << 20U;
    auto probe = platform::file::scratch();
    if (probe) probe->write(std::string(probe_bytes, ' '));
    return is_disk_full(probe ? probe->finish() : probe.error());
}

}  // namespace

net::response export_error(const net::request& asked, boost::system::error_code why) {
    if (!is_disk_full(why) && !is_temporary_folder_full()) return error(500, "server-error", asked);
    return error_with_text(500, "server-error", asked, "download-disk-full");
}

std::optional<std::string> text_in_body(const net::request& asked, const char* name) {
    const nlohmann::json body = parse_json(asked.body).value_or(nullptr);
    if (!body.contains(name) || !body[name].is_string()) return std::nullopt;
    return body[name].get<std::string>();
}

net::response store_error(const net::request& asked, const workspaces::store_problem& why) {
    if (why.storage) {
        spdlog::error("{}", log::sentence("a change to workspaces or links cannot be saved", why.storage));
        return not_saving(asked, why.reason);
    }
    if (why.reason.starts_with("unknown-")) return error(404, why.reason, asked);
    return error(
        why.reason == "label-invalid" || why.reason == "manager-needs-workspace" ? 400 : 409, why.reason, asked);
}

void answer_command(
    const net::request& asked, room_host& host, act command, const std::function<void(net::response)>& done) {
    if (host.has_stopped()) return done(error(503, "workshop-stopped", asked));
    if (command.id.empty()) command.id = core::to_text(random_16());
    host.run_command(std::move(command), language_of(asked), [done](std::string text) {
        const auto reply = nlohmann::json::parse(text);
        if (reply.at("type") == "receipt") return done(json_response(std::move(text)));
        nlohmann::json refused;
        for (const char* member : {"reason", "text", "cause", "cause_text"})
            if (reply.contains(member)) refused["error"][member] = reply[member];
        done(json_response(refused.dump(), reply.value("retry", false) ? 503 : 409));
    });
}

}  // namespace sawt::hall
