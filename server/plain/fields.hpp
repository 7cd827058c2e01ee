// Names with values, as a form sends them, a query holds them and a browser tells its cookies. Pure.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>

namespace sawt::plain_form {

using fields = std::map<std::string, std::string>;

// More bytes or more fields than any paper has. Asked before a form is read.
bool is_too_big(std::string_view form);

// Whatever bytes came, each name and value is one line of UTF-8 without blanks around it. Empty ones are left out.
fields read_fields(std::string_view encoded, char between = '&');

// Empty where there is none.
std::string field(const fields& all, const std::string& name);

// "?a=1&b=2", without those that are empty.
std::string to_query(const fields& all);

// A whole number as people type it, in any numerals.
std::optional<std::int64_t> typed_number(std::string_view text);

}  // namespace sawt::plain_form
