#include "server/plain/fields.hpp"

#include "server/export/html.hpp"
#include "server/net/http_head.hpp"
#include "server/net/typed_address.hpp"
#include "server/net/url.hpp"

#include <algorithm>
#include <charconv>

namespace sawt::plain_form {

namespace {

std::string as_one_line(std::string text) {
    std::erase(text, '\r');
    std::ranges::replace_if(
        text, [](unsigned char c) { return c < 0x20; }, ' ');
    return exporting::fit_for_xml(net::trimmed(text));
}

}  // namespace

bool is_too_big(std::string_view form) {
    constexpr std::size_t bytes_max = 128 * 1024;  // chosen: twice a table's paper, with three signs for each byte
    constexpr std::ptrdiff_t fields_max = 2048;    // chosen: ten for each option of the longest list
    return form.size() > bytes_max || std::ranges::count(form, '&') >= fields_max;
}

fields read_fields(std::string_view encoded, char between) {
    fields all;
    for (auto& [name, text] : net::parse_fields(encoded, between))
        if (std::string value = as_one_line(std::move(text)); !value.empty())
            all.emplace(as_one_line(std::move(name)), std::move(value));
    return all;
}

std::string field(const fields& all, const std::string& name) {
    const auto found = all.find(name);
    return found == all.end() ? std::string{} : found->second;
}

std::string to_query(const fields& all) {
    std::string query;
    for (const auto& [name, value] : all)
        if (!value.empty()) query.append(query.empty() ? "?" : "&").append(name + "=" + net::percent_encode(value));
    return query;
}

std::optional<std::int64_t> typed_number(std::string_view text) {
    constexpr std::size_t bytes_max = 64, digits_max = 15;  // the log holds numbers up to 2^53
    constexpr std::string_view minus = "\u2212";
    if (text.size() > bytes_max) return std::nullopt;
    std::string latin = exporting::without_directions(net::with_latin_digits(text));
    if (latin.starts_with(minus)) latin.replace(0, minus.size(), "-");
    std::int64_t number = 0;
    const auto [stopped, failed] = std::from_chars(latin.data(), latin.data() + latin.size(), number);
    if (failed != std::errc{} || stopped != latin.data() + latin.size() || latin.size() > digits_max)
        return std::nullopt;
    return number;
}

}  // namespace sawt::plain_form
