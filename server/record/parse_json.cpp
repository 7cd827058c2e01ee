// Reading JSON from outside: limits first, then the text itself, strictly.
#include <sawt/canonical.hpp>

#include "server/record/utf8.hpp"

#include <nlohmann/json.hpp>

#include <algorithm>
#include <array>
#include <cstdint>
#include <cstdio>
#include <utility>
#include <vector>

namespace sawt {

namespace {

using nlohmann::json;

std::string place_of(std::string_view text, std::size_t at) { return position_in(text, at) + ": "; }

// Bytes and nesting, without parsing: a parser must not be led into the depth that it is to be kept from. Brackets
// inside strings do not nest.
std::string limit_problem(std::string_view text, const json_limits& limits) {
    if (text.size() > limits.bytes_max)
        return "has " + std::to_string(text.size()) + " bytes; at most " + std::to_string(limits.bytes_max) +
            " are allowed";
    std::size_t depth = 0;
    bool in_string = false;
    for (std::size_t at = 0; at < text.size(); ++at) {
        const char c = text[at];
        if (c == '\0')
            return place_of(text, at) +
                "has a zero byte";  // the parser would take it for the end and not see what follows
        if (in_string) {
            if (c == '\\') ++at;
            if (c == '"') in_string = false;
        } else if (c == '"') {
            in_string = true;
        } else if (c == '[' || c == '{') {
            if (++depth > limits.depth_max)
                return place_of(text, at) + "nests deeper than " + std::to_string(limits.depth_max) + " levels";
        } else if ((c == ']' || c == '}') && depth > 0) {
            --depth;
        }
    }
    return {};
}

// The parser's own message, after a position that counts characters instead of bytes. A character outside ASCII is
// named, because it may be invisible. The parser quotes the text up to a byte, so the quotation is cut to valid UTF-8.
std::string syntax_problem(std::string_view text, std::size_t at, const json::exception& error) {
    constexpr std::size_t message_bytes_max = 300;
    std::string problem = place_of(text, at);
    if (const char32_t found = first_character(text.substr(at)).value; found >= 0x80) {
        std::array<char, 32> name{};
        std::snprintf(name.data(), name.size(), "character U+%04X: ", static_cast<unsigned>(found));
        problem += name.data();
    }
    std::string_view message = error.what();
    const bool has_position = dynamic_cast<const json::parse_error*>(&error) != nullptr;
    message = message.substr(message.find(has_position ? ": " : "] ") + 2, message_bytes_max);
    while (!message.empty()) {
        const std::size_t bytes = first_character(message).bytes;
        problem.append(bytes > 0 ? message.substr(0, bytes) : "…");
        message.remove_prefix(std::max<std::size_t>(bytes, 1));
    }
    return problem;
}

// Builds the value while it is read. A member that comes twice ends the reading: readers differ on which of the two
// counts, and a ballot must mean the same to all of them.
class strict_builder {
public:
    explicit strict_builder(std::string_view text) : text_(text) {}

    bool null() { return put(nullptr); }
    bool boolean(bool value) { return put(value); }
    bool number_integer(json::number_integer_t value) { return put(value); }
    bool number_unsigned(json::number_unsigned_t value) { return put(value); }
    bool number_float(json::number_float_t value, const json::string_t&) { return put(value); }
    bool string(json::string_t& value) { return put(std::move(value)); }
    bool binary(json::binary_t&) { return false; }  // not in JSON text

    bool start_object(std::size_t) { return open(json::object()); }
    bool start_array(std::size_t) { return open(json::array()); }
    bool end_object() { return close(); }
    bool end_array() { return close(); }

    bool key(json::string_t& name) {
        auto& object = open_.back()->get_ref<json::object_t&>();
        const auto [member, is_new] = object.try_emplace(std::move(name));
        if (!is_new) {
            problem = "has the member \"" + member->first + "\" twice in one object";
            return false;
        }
        member_ = &member->second;
        return true;
    }

    bool parse_error(std::size_t position, const std::string&, const json::exception& error) {
        problem = syntax_problem(text_, std::min(position > 0 ? position - 1 : 0, text_.size()), error);
        return false;
    }

    json built;
    std::string problem;

private:
    template <class Value> json* place(Value&& made) {
        if (open_.empty()) {
            built = std::forward<Value>(made);
            return &built;
        }
        if (open_.back()->is_array())
            return &open_.back()->get_ref<json::array_t&>().emplace_back(std::forward<Value>(made));
        *member_ = std::forward<Value>(made);
        return member_;
    }
    template <class Value> bool put(Value&& made) {
        place(std::forward<Value>(made));
        return true;
    }
    // A container's address stays: the list around it grows only after it is closed.
    bool open(json container) {
        open_.push_back(place(std::move(container)));
        return true;
    }
    bool close() {
        open_.pop_back();
        return true;
    }

    std::string_view text_;
    std::vector<json*> open_;
    json* member_ = nullptr;
};

std::string parse_into(json& value, std::string_view text, const json_limits& limits) {
    if (auto problem = limit_problem(text, limits); !problem.empty()) return problem;
    strict_builder builder(text);
    const bool good = json::sax_parse(text.begin(), text.end(), &builder, json::input_format_t::json, true, false);
    if (!good) return builder.problem.empty() ? "is not JSON" : std::move(builder.problem);
    value = std::move(builder.built);
    return {};
}

}  // namespace

std::optional<nlohmann::json> parse_json(std::string_view text, const json_limits& limits) {
    std::optional<json> value(std::in_place);
    if (!parse_into(*value, text, limits).empty()) value.reset();
    return value;
}

std::variant<nlohmann::json, text_problem> parse_json_file(std::string bytes, const json_limits& limits) {
    if (bytes.size() > limits.bytes_max) return text_problem{limit_problem(bytes, limits)};
    auto text = decode_text(std::move(bytes));
    if (auto* problem = std::get_if<text_problem>(&text)) return std::move(*problem);
    json value;
    std::string problem = parse_into(value, std::get<std::string>(text), limits);
    if (!problem.empty()) return text_problem{std::move(problem)};
    return value;
}

std::string parse_problem(std::string_view text, const json_limits& limits) {
    json unused;
    return parse_into(unused, text, limits);
}

}  // namespace sawt
