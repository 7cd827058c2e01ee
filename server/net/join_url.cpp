#include "server/net/join_url.hpp"

#include "server/net/http_head.hpp"
#include "server/net/typed_address.hpp"

#include <boost/url/parse.hpp>

namespace sawt::net {

namespace {

std::string host_without_final_dot(const boost::urls::url_view& url) {
    std::string host = url.host();
    if (host.ends_with('.')) host.pop_back();
    return host;
}

// A browser reads a name that ends in a number as an IPv4 address, so "192.168.1" would lead somewhere else.
bool has_usable_host(const boost::urls::url_view& url) {
    if (url.host_type() != boost::urls::host_type::name) return true;
    const std::string host = host_without_final_dot(url);
    const std::string last = host.substr(host.rfind('.') + 1);
    return last.find_first_not_of("0123456789") != std::string::npos && !last.starts_with("0x") &&
        !host.starts_with('.') && host.find("..") == std::string::npos;
}

}  // namespace

bool is_local_url(std::string_view url) {
    const std::string origin = read_origin(url).value_or("");
    const auto parsed = boost::urls::parse_uri(origin);
    if (!parsed) return false;
    if (parsed->host_type() == boost::urls::host_type::ipv4)
        return parsed->host_ipv4_address().to_bytes()[0] == 127 || parsed->host_ipv4_address().is_unspecified();
    if (parsed->host_type() == boost::urls::host_type::ipv6) {
        const auto address = parsed->host_ipv6_address();
        return address.is_loopback() || address.is_unspecified() ||
            (address.is_v4_mapped() && address.to_bytes()[12] == 127);
    }
    const std::string host = host_without_final_dot(*parsed);
    return host == "localhost" || host.ends_with(".localhost");
}

std::optional<std::string> read_join_url(std::string_view typed, std::string_view base) {
    constexpr std::size_t typed_bytes_max = 1024;
    const auto defaults = boost::urls::parse_uri(base);
    if (!defaults || typed.size() > typed_bytes_max) return std::nullopt;
    std::string text = with_latin_digits(trimmed(typed));
    if (boost::urls::parse_ipv6_address(text)) text = "[" + text + "]";
    const bool has_scheme = text.find("://") != std::string::npos;
    if (!has_scheme) text = std::string(defaults->scheme()) + "://" + text;
    auto origin = read_origin(text.substr(0, text.find_first_of("/?#", text.find("://") + 3)));
    if (!origin) return std::nullopt;
    const auto parsed = boost::urls::parse_uri(*origin);
    if (!parsed || !has_usable_host(*parsed)) return std::nullopt;
    if (parsed->has_port()) {
        const int port = std::stoi(std::string(parsed->port()));  // read_origin allows one to five digits
        return port >= 1 && port <= 65535 ? origin : std::nullopt;
    }
    // A full URL with a name or another scheme is likely a proxy's, on the standard port.
    const bool is_same_service =
        !has_scheme || (parsed->scheme() == defaults->scheme() && parsed->host_type() != boost::urls::host_type::name);
    if (is_same_service && defaults->has_port()) *origin += ":" + std::string(defaults->port());
    return origin;
}

}  // namespace sawt::net
