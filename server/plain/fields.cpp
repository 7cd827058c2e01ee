#include "server/plain/fields.hpp"

#include "server/export/html.hpp"
#include "server/net/http_head.hpp"
#include "server/net/typed_address.hpp"

#include <sawt/merkle.hpp>
#include <sawt/text.hpp>

#include <algorithm>
#include <charconv>

namespace sawt::plain_form {

namespace {

std::string decoded(std::string_view text) {
    std::string bytes;
    for (std::size_t i = 0; i < text.size(); ++i) {
        auto byte = static_cast<unsigned char>(text[i] == '+' ? ' ' : text[i]);
        const char* const digits = text.data() + i + 1;
        unsigned char meant = 0;
        if (byte == '%' && i + 2 < text.size() && std::from_chars(digits, digits + 2, meant, 16).ptr == digits + 2) {
            byte = meant;
            i += 2;
        }
        if (byte != '\r') bytes += byte < 0x20 ? ' ' : static_cast<char>(byte);
    }
    return exporting::fit_for_xml(net::trimmed(bytes));
}

}  // namespace

bool is_too_big(std::string_view form) {
    constexpr std::size_t bytes_max = 128 * 1024;  // chosen: twice a table's paper, with three signs for each byte
    constexpr std::ptrdiff_t fields_max = 2048;    // chosen: ten for each option of the longest list
    return form.size() > bytes_max || std::ranges::count(form, '&') >= fields_max;
}

fields read_fields(std::string_view encoded, char between) {
    fields all;
    while (!encoded.empty()) {
        const std::string_view one = encoded.substr(0, encoded.find(between));
        encoded.remove_prefix(std::min(one.size() + 1, encoded.size()));
        const std::size_t cut = one.find('=');
        if (cut == one.npos) continue;
        if (std::string value = decoded(one.substr(cut + 1)); !value.empty())
            all.emplace(decoded(one.substr(0, cut)), std::move(value));
    }
    return all;
}

std::string field(const fields& all, const std::string& name) {
    const auto found = all.find(name);
    return found == all.end() ? std::string{} : found->second;
}

std::string to_query(const fields& all) {
    std::string query;
    for (const auto& [name, value] : all) {
        if (value.empty()) continue;
        query.append(query.empty() ? "?" : "&").append(name).append("=");
        for (const char c : value) {
            const auto byte = static_cast<std::uint8_t>(c);
            query += is_id({&c, 1}) ? std::string(1, c) : "%" + to_hex({&byte, 1});
        }
    }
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
