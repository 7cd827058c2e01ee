#include "server/net/url.hpp"

#include "server/net/http_head.hpp"

#include <boost/beast/core/string.hpp>
#include <boost/url/encode.hpp>
#include <boost/url/grammar/hexdig_chars.hpp>
#include <boost/url/parse.hpp>
#include <boost/url/parse_query.hpp>
#include <boost/url/rfc/unreserved_chars.hpp>

#include <algorithm>

namespace sawt::net {

namespace urls = boost::urls;

namespace {

bool starts_with_escape(std::string_view text) {
    return text.size() >= 3 && text[0] == '%' && urls::grammar::hexdig_chars(text[1]) &&
        urls::grammar::hexdig_chars(text[2]);
}

// Escapes every byte that is not unreserved, in `delimiters` or the start of an escape.
std::string escape_except(std::string_view text, std::string_view delimiters) {
    std::string escaped;
    for (; !text.empty(); text.remove_prefix(1)) {
        if (urls::unreserved_chars(text[0]) || delimiters.find(text[0]) != delimiters.npos || starts_with_escape(text))
            escaped += text[0];
        else
            escaped += percent_encode(text.substr(0, 1));
    }
    return escaped;
}

}  // namespace

std::string percent_encode(std::string_view text) { return urls::encode(text, urls::unreserved_chars); }

std::optional<target_parts> parse_target(std::string_view target) {
    target_parts parts;
    target = target.substr(0, target.find('#'));  // a fragment never belongs here; some clients send it all the same
    std::string_view path = target.substr(0, target.find('?'));
    parts.query = target.substr(std::min(path.size() + 1, target.size()));
    for (const std::string_view scheme : {"http://", "https://"}) {
        if (!boost::beast::iequals(path.substr(0, scheme.size()), scheme)) continue;
        path.remove_prefix(scheme.size());
        parts.authority = path.substr(0, path.find('/'));
        if (!is_host(parts.authority)) return std::nullopt;
        path = path.size() == parts.authority.size() ? "/" : path.substr(parts.authority.size());
    }
    const std::string escaped = escape_except(path, "/%");
    const auto url = urls::parse_origin_form(escaped);
    if (!url) return std::nullopt;
    parts.path = url->path();
    const auto is_control_byte = [](unsigned char c) { return c < 0x20 || c == 0x7f; };
    if (std::any_of(parts.path.begin(), parts.path.end(), is_control_byte)) return std::nullopt;
    return parts;
}

std::vector<std::pair<std::string, std::string>> parse_fields(std::string_view encoded, char separator) {
    std::string escaped = escape_except(encoded, std::string{separator, '=', '+'});
    std::replace(escaped.begin(), escaped.end(), separator, '&');
    std::vector<std::pair<std::string, std::string>> fields;
    const auto params = urls::parse_query(escaped);
    if (!params) return fields;
    urls::encoding_opts as_form;
    as_form.space_as_plus = true;
    for (const auto& param : *params)
        if (!param.key.empty()) fields.emplace_back(param.key.decode(as_form), param.value.decode(as_form));
    return fields;
}

std::optional<std::string> query_value(std::string_view query, std::string_view name) {
    for (auto& [key, value] : parse_fields(query))
        if (key == name) return std::move(value);
    return std::nullopt;
}

}  // namespace sawt::net
