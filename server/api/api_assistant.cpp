// Creates and revokes the assistant's link. Consoles get its key on their sockets, with the other links.
#include "server/api/api.hpp"

#include <nlohmann/json.hpp>

namespace sawt::hall {

void api::add_assistant_link(const net::request& asked, room_host* host, const answer& done) {
    rooms_.change_access([this, asked, done, code = host->code()] {
        std::string id;
        const auto why = rooms_.directory().change_metadata(
            code, [&](core::workshop_metadata& metadata) -> workspaces::maybe_problem {
                if (metadata.assistant_link.empty()) metadata.assistant_link = workspaces::random_hex(8);
                id = metadata.assistant_link;
                return std::nullopt;
            });
        done(why ? store_error(asked, *why) : json_response(nlohmann::json{{"id", id}}.dump()));
    });
}

// The request names the link, so that repeating it cannot revoke a newer one.
void api::revoke_assistant_link(const net::request& asked, room_host* host, const answer& done) {
    rooms_.change_access([this, asked, done, code = host->code()] {
        const std::string id = text_in_body(asked, "id").value_or("");
        const auto why = rooms_.directory().change_metadata(
            code, [&](core::workshop_metadata& metadata) -> workspaces::maybe_problem {
                if (id.empty() || id != metadata.assistant_link) return workspaces::store_problem{"unknown-link"};
                metadata.assistant_link.clear();
                return std::nullopt;
            });
        done(why ? store_error(asked, *why) : json_response("{}"));
    });
}

}  // namespace sawt::hall
