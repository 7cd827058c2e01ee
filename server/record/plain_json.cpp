#include <sawt/detail/plain_json.hpp>

#include <algorithm>
#include <array>

namespace sawt {

namespace {

constexpr int depth_max = 6;               // of a ballot; deeper ones are for parse_json to refuse or not
constexpr std::size_t members_max = 64;    // of one object
constexpr std::ptrdiff_t digits_max = 15;  // below 2^53, whatever they are

constexpr std::array<bool, 256> plain = [] {
    std::array<bool, 256> in{};
    for (int c = 0x20; c < 0x7F; ++c) in[static_cast<std::size_t>(c)] = c != '"' && c != '\\';
    return in;
}();

bool is_digit(char c) { return c >= '0' && c <= '9'; }

}  // namespace

std::optional<std::string_view> plain_json::text() {
    if (at_ == end_ || *at_ != '"') return std::nullopt;
    const char* const begin = at_ + 1;
    const char* to = begin;
    while (to != end_ && plain[static_cast<unsigned char>(*to)]) ++to;
    if (to == end_ || *to != '"') return std::nullopt;
    at_ = to + 1;
    return std::string_view(begin, static_cast<std::size_t>(to - begin));
}

std::optional<std::uint64_t> plain_json::whole() {
    const char* to = at_;
    std::uint64_t number = 0;
    while (to != end_ && is_digit(*to) && to - at_ <= digits_max)
        number = number * 10 + static_cast<std::uint64_t>(*to++ - '0');
    const std::ptrdiff_t digits = to - at_;
    if (digits == 0 || digits > digits_max || (digits > 1 && *at_ == '0')) return std::nullopt;
    at_ = to;
    return number;
}

bool plain_json::value(std::string& into, int depth) {
    if (at_ == end_ || depth > depth_max) return false;
    const char* const begin = at_;
    switch (*at_) {
        case '{': return object(into, depth);
        case '[': return list(into, depth);
        case '"':
            if (!text()) return false;
            break;
        case 't':
            if (!take("true")) return false;
            break;
        case 'f':
            if (!take("false")) return false;
            break;
        case 'n':
            if (!take("null")) return false;
            break;
        case '-':
            ++at_;
            if (at_ == end_ || *at_ == '0') return false;  // -0 is 0
            [[fallthrough]];
        default:
            if (!whole()) return false;
    }
    into.append(begin, static_cast<std::size_t>(at_ - begin));
    return true;
}

bool plain_json::list(std::string& into, int depth) {
    ++at_;
    into += '[';
    if (!take("]")) {
        do {
            if (!value(into, depth + 1)) return false;
            into += ',';
        } while (take(","));
        if (!take("]")) return false;
        into.pop_back();
    }
    into += ']';
    return true;
}

// Members are written as they come, and put in order afterwards where a client did not: their names are ASCII, so the
// order of bytes is that of UTF-16.
bool plain_json::object(std::string& into, int depth) {
    // Of plain numbers alone, so that room for all of them is not filled with zeros for each object.
    struct member {
        const char* name_at;
        std::size_t name_bytes;
        std::size_t from, to;  // in `into`, with the comma after it
        std::string_view name() const { return {name_at, name_bytes}; }
    };
    std::array<member, members_max> members;
    std::size_t count = 0;
    bool in_order = true;

    ++at_;
    into += '{';
    const std::size_t first = into.size();
    if (take("}")) {
        into += '}';
        return true;
    }
    do {
        const std::size_t from = into.size();
        const auto name = text();
        if (!name || count == members_max || !take(":")) return false;
        into.append(name->data() - 1, name->size() + 3);  // with its quotation marks and the colon
        if (!value(into, depth + 1)) return false;
        into += ',';
        in_order = in_order && (count == 0 || members[count - 1].name() < *name);
        members[count++] = {name->data(), name->size(), from, into.size()};
    } while (take(","));
    if (!take("}")) return false;

    if (!in_order) {
        const auto end = members.begin() + static_cast<std::ptrdiff_t>(count);
        std::sort(
            members.begin(), end, [](const member& left, const member& right) { return left.name() < right.name(); });
        if (std::adjacent_find(members.begin(), end,
                [](const member& left, const member& right) { return left.name() == right.name(); }) != end)
            return false;
        const std::string as_came = into.substr(first);
        into.resize(first);
        for (auto one = members.begin(); one != end; ++one)
            into.append(as_came, one->from - first, one->to - one->from);
    }
    into.back() = '}';
    return true;
}

}  // namespace sawt
