#include "server/api/router.hpp"

namespace sawt::hall {

namespace {

bool path_matches(std::string_view pattern, std::string_view path, std::optional<std::string>& code) {
    constexpr std::string_view placeholder = "CODE";
    if (const auto at = pattern.find(placeholder); at != pattern.npos) {
        if (!path.starts_with(pattern.substr(0, at))) return false;
        pattern.remove_prefix(at + placeholder.size());
        code = path.substr(at, pattern.empty() ? path.npos : 6);
        path.remove_prefix(at + code->size());
    }
    if (!pattern.ends_with('*')) return path == pattern;
    return path.size() >= pattern.size() && path.starts_with(pattern.substr(0, pattern.size() - 1));
}

}  // namespace

bool route::takes(const net::request& asked) const {
    return method == http_method::any || (method == http_method::get ? reads(asked) : asked.method == "POST");
}

route_match find_route(std::span<const route> table, const net::request& asked) {
    route_match found;
    for (const route& row : table) {
        std::optional<std::string> code;
        if ((found.row != nullptr && row.path != found.row->path) || !path_matches(row.path, asked.path, code))
            continue;
        found = {&row, std::move(code)};
        if (row.takes(asked)) break;
    }
    return found;
}

}  // namespace sawt::hall
