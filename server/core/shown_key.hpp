// How a client shows that it has a key: by the key itself, or by a key proof (docs/http-api.md). Pure.
#pragma once

#include <string>
#include <string_view>

namespace sawt::core {

// HMAC-SHA-256 of a text under a key, in base64url.
std::string answer_to(std::string_view text, std::string_view key);

// The key, or the answer that only who has it can give to a text with a number that the server made for this once.
struct shown_key {
    std::string key;
    std::string asked;  // "" where the server asked nothing: then no answer is right
    std::string answer;

    bool is(std::string_view real) const;
};

}  // namespace sawt::core
