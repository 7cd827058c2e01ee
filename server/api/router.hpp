// Finds a request's row in a route table, and runs the checks that the row asks for. No state; any thread.
#pragma once

#include "server/api/api_requests.hpp"
#include "server/net/http_error.hpp"

#include <limits>
#include <span>

namespace sawt::hall {

class api;

enum class http_method : std::uint8_t { get, post, any };  // `get` includes HEAD

enum class route_role : std::uint8_t {
    anyone,       // or the handler checks the key itself
    long_code,    // the workshop's long code, if it has one
    participant,  // the long code, or an organiser's key
    voter,        // a participant, within the connection's message limit
    onlooker,     // a participant, or any key, which the handler checks
    organiser,    // the organiser's or the facilitator's key
    facilitator,
    assistant,  // the assistant's or the facilitator's key
    team,       // those, or the organiser's
    watcher,    // the token of a watch link, in the path

    // These take the admin key, or an access link that covers the workshop in the path.
    reader,   // any link, or the organiser's or the facilitator's key
    editor,   // a manager's link, or the facilitator's key
    viewer,   // any link
    manager,  // a manager's link
    admin,    // no link
};

struct route_options {
    std::size_t body_bytes_max = std::numeric_limits<std::size_t>::max();  // the server's own limit applies first
    bool method_first = false;  // a wrong method is reported before a wrong role
    bool when_stopped = false;  // also served for a workshop that a fault has stopped
    bool desktop_only = false;  // exists only in the desktop app, and only for clients on the same computer
    bool local_backup = false;  // exists only with a data folder, and only for clients on the same computer
    bool online = false;        // also served through the port for online access
    bool has_secrets = false;   // it carries keys, cards or names, which a key proof would leave in clear
};

struct route {
    // The workshop is null unless the path has CODE or the role is `watcher`.
    using handler = void(const net::request&, room_host*, const std::function<void(net::response)>& done);

    http_method method;
    std::string path;  // CODE matches six characters, or the rest if it comes last; a final * matches one or more
    route_role role;
    handler api::*handle;
    route_options options{};

    bool takes(const net::request& asked) const;  // by its method
};

struct route_match {
    const route* row = nullptr;
    std::optional<std::string> code;
};

// The first path that matches wins. Of its rows, the first that takes the method is chosen, else the last.
route_match find_route(std::span<const route> table, const net::request& asked);

// The error response for a request, if any. `check_role` returns one likewise; it may use up a ticket, so it is called
// at most once.
template <class Check>
std::optional<net::response> check_request(const route& row, const net::request& asked, Check check_role) {
    if (row.takes(asked) || !row.options.method_first)
        if (auto refused = check_role()) return refused;
    if (!row.takes(asked)) return error(405, "wrong-method", asked);
    if (row.options.has_secrets && has_key_proof(asked))
        return error(
            400, "bad-message", asked, "this route takes a bearer key or an encrypted request, not a key proof");
    if (asked.body.size() <= row.options.body_bytes_max) return std::nullopt;
    return net::error_response(net::transport_error::body_too_big, asked.accept_language);
}

}  // namespace sawt::hall
