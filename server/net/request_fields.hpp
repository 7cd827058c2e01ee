// What the fields of a request say, from Beast's to ours. For server/net alone: Beast stays inside it.
#pragma once

#include "server/net/http_error.hpp"
#include "server/net/http_head.hpp"

#include <boost/beast/http/fields.hpp>
#include <boost/beast/http/message.hpp>
#include <boost/beast/http/string_body.hpp>

#include <optional>

namespace sawt::net {

using request_fields = boost::beast::http::request_header<>;
using parsed_request = boost::beast::http::request<boost::beast::http::string_body>;
using http_field = boost::beast::http::field;

inline std::string_view view(boost::beast::string_view text) { return {text.data(), text.size()}; }

// Where a field stands several times, as when each proxy adds a line of its own: what the nearest one said.
template <class Head> std::string_view last_of(const Head& head, const char* name) {
    std::string_view last;
    const auto all = head.equal_range(name);
    for (auto at = all.first; at != all.second; ++at) last = view(at->value());
    return last;
}

inline void read_fields(const request_fields& head, request& into) {
    into.accept_language = view(head[http_field::accept_language]);
    into.method = view(head.method_string());
    into.bearer = bearer_of(view(head[http_field::authorization]));
    into.box = box_of(view(head[http_field::authorization]));
    into.if_none_match = view(head[http_field::if_none_match]);
    into.cookies = view(head[http_field::cookie]);
    into.accepts_gzip = names_gzip(view(head[http_field::accept_encoding]));
    into.accepts_html = names_html(view(head[http_field::accept]));
}

// RFC 9112, 3.2: exactly one Host, and a good one; only HTTP/1.0 may do without.
inline bool take_host(const request_fields& head, std::string_view authority, request& into) {
    const auto count = head.count(http_field::host);
    if (count > 1 || (count == 0 && head.version() >= 11)) return false;
    const std::string_view host = view(head[http_field::host]);
    if (count == 1 && !is_host(host)) return false;
    into.host = authority.empty() ? host : authority;
    return true;
}

// RFC 9112, 6.1 and 6.3: where a body ends must be as plain to us as to any proxy before us, or what one of us takes
// for a body is a request to the other. The only coding that we know is `chunked`, alone.
inline bool has_plain_length(const request_fields& head) {
    const auto codings = head.count(http_field::transfer_encoding);
    if (codings == 0) return true;
    const std::string_view coding = view(head[http_field::transfer_encoding]);
    return codings == 1 && head.version() >= 11 && head.count(http_field::content_length) == 0 &&
        coding.find(',') == coding.npos && has_token(coding, "chunked");
}

// `is_alone`: nothing came with the head, as nothing may before it is answered.
inline std::optional<transport_error> objection_to_upgrade(
    const request_fields& head, const request& asked, bool is_alone) {
    const bool good = is_alone && asked.method == "GET" && head.version() >= 11 &&
        has_token(view(head[http_field::connection]), "upgrade") && head.count(http_field::sec_websocket_key) == 1 &&
        is_socket_key(view(head[http_field::sec_websocket_key]));
    if (!good) return transport_error::bad_upgrade;
    if (view(head[http_field::sec_websocket_version]) != "13") return transport_error::wrong_version;
    // Browsers always send the page's Origin; programs that are no browser need not, and hold no other site's keys.
    const auto origins = head.count(http_field::origin);
    const std::string_view origin = view(head[http_field::origin]);
    const bool is_ours =
        is_own_origin(origin, asked.host, asked.secure) || is_public_origin(origin, asked.public_origin);
    if (origins > 1 || (origins == 1 && !is_ours)) return transport_error::foreign_origin;
    return std::nullopt;
}

inline bool offers_sawt(const request_fields& head) {
    for (auto [at, end] = head.equal_range(http_field::sec_websocket_protocol); at != end; ++at)
        if (has_token(view(at->value()), "sawt.1")) return true;
    return false;
}

}  // namespace sawt::net
