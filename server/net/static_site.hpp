// Answers the addresses of the pages, the font and the mark out of what is packed into the program (pages.hpp). An
// address is looked up as a whole in a table, so no path leads anywhere else. Pure, any thread.
#pragma once

#include "server/net/http.hpp"
#include "server/assets/pages.hpp"

#include <cstdint>

namespace sawt::net {

// False when the address belongs to none of them; then `answer` is as it was.
bool serve_page(const request& asked, response& answer);

// Whether a page has another one of this server inside, or stands in one.
enum class framing : std::uint8_t { none, frames_own, framed_by_own, framed_by_any };

// What a page may load and where it may connect. Older Safari does not let 'self' cover WebSockets, so they are named:
// at the Host that was asked for, and where the server was told to be (a proxy may ask under a Host of its own).
std::string page_policy(std::string_view script_hash, std::string_view style_hash, std::string_view host,
    std::string_view public_origin = {}, framing frames = framing::none);

// The page of this name (pages.hpp; "phone" in the reader's language) as `asked` takes it.
response answer_page(std::string_view name, const request& asked);

// The same for one that was made a moment ago, and may be gone before it is sent.
response answer_made_page(const page& made, const request& asked);

// If-None-Match against an ETag, compared weakly (RFC 9110, 13.1.2).
bool etag_matches(std::string_view if_none_match, std::string_view etag);

// The language of "?lang=", followed by those of the browser, in the form of an Accept-Language header.
std::string language_wish(const request& asked);

}  // namespace sawt::net
