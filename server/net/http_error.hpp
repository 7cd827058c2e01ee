// The errors that the transport itself answers, before any route has seen the request:
// `{"error":{"reason":…,"text":…}}` for programs and a small page for people, in the asker's language. Pure, any
// thread.
#pragma once

#include "server/net/http.hpp"

#include <sawt/locales.hpp>

#include <string_view>

namespace sawt::net {

enum class transport_error {
    bad_request,      // 400
    no_host,          // 400
    bad_upgrade,      // 400
    wrong_version,    // 426: a WebSocket version other than 13
    foreign_origin,   // 403
    foreign_host,     // 421: asked under a name that is not ours
    request_timeout,  // 408
    body_too_big,     // 413
    no_expectation,   // 417
    head_too_big,     // 431
    no_answer,        // 500: a route lost the request
    full,             // 503
};

response error_response(transport_error what, std::string_view accept_language, bool for_people = false);

// The text for people of a reason such as "bad-request", from the books of words (web/words), under `transport`.
std::string_view find_text(std::string_view reason, language in);

}  // namespace sawt::net
