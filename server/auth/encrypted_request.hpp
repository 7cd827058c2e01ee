// Reads an HTTP request that was sent through the channel (docs/http-api.md, "Encrypted requests"). Pure.
#pragma once

#include "server/auth/channel.hpp"

namespace sawt::auth {

struct encrypted_request {
    std::string_view authorization;  // after "Box "
    std::string_view method;
    std::string_view target;  // the path and the query
    std::string_view body;
};

struct decrypted_request {
    channel replies;
    std::string number;      // the caller must check that it is unused
    std::string credential;  // what a script would send as its bearer token
    std::string body;
};

// Nothing if any part was altered, or belongs to another request.
std::optional<decrypted_request> decrypt_request(const box_key& secret_key, const encrypted_request& request);

}  // namespace sawt::auth
