// Addresses as people type them, and as a chat or a sentence around them leaves them: "/٤٨٢٩١٣", "/482 913", "/482913."
// lead where they were meant to, and whoever is lost gets a page with a way on. Pure, any thread.
#pragma once

#include "server/net/http.hpp"

#include <optional>
#include <string>
#include <string_view>

namespace sawt::net {

// What a path was meant to be: "/482913", "/stage/482913", "/desk"; "/#48291" where the digits are not six, which the
// phone's page puts into its field for the code. Nothing for all else, and for a path that is right as it is.
std::optional<std::string> meant_address(std::string_view path);

// The same text with 0 to 9 for the digits of any numerals.
std::string with_latin_digits(std::string_view text);

// Asked last, for what neither a page nor a route has. False for programs: they want to hear that there is nothing.
bool serve_lost(const request& asked, response& answer);

}  // namespace sawt::net
