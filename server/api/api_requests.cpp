#include "server/api/api_requests.hpp"

#include "server/log/advice.hpp"

#include <sawt/canonical.hpp>

#include <nlohmann/json.hpp>
#include <spdlog/spdlog.h>

namespace sawt::hall {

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
