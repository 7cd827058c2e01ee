#include "server/cli/terminal.hpp"

#include "server/record/utf8.hpp"

#include <spdlog/pattern_formatter.h>
#include <spdlog/sinks/stdout_color_sinks.h>
#include <spdlog/spdlog.h>

#include <algorithm>
#include <array>
#include <cstdio>
#include <iostream>
#include <streambuf>

namespace sawt::cli {

namespace {

constexpr std::string_view lost = "\uFFFD";

// How many bytes a character has that begins so; 0 for none.
std::size_t length_of(unsigned char first) {
    if (first < 0x80) return 1;
    if (first < 0xC2 || first > 0xF4) return 0;
    return first < 0xE0 ? 2 : first < 0xF0 ? 3 : 4;
}

enum class kind : std::uint8_t {
    plain,
    steers,
    turns
};  // `turns`: the direction of what follows, also beyond its line

kind kind_of(char32_t c) {
    if (c < 0x20 || (c >= 0x7F && c < 0xA0) || c == 0x2028 || c == 0x2029) return kind::steers;
    return (c >= 0x202A && c <= 0x202E) || (c >= 0x2066 && c <= 0x2069) ? kind::turns : kind::plain;
}

// Hands each whole character of the text to `take`, and "" for each byte that is part of none. What may go on in the
// next text is left in `text`.
template <class Take> void each_character(std::string_view& text, Take take) {
    while (!text.empty()) {
        const std::size_t size = length_of(static_cast<unsigned char>(text.front()));
        const std::string_view character = text.substr(0, size);
        const bool goes_on = size > text.size() && std::all_of(character.begin() + 1, character.end(), [](char c) {
            return (static_cast<unsigned char>(c) & 0xC0) == 0x80;
        });
        if (goes_on) return;
        const bool is_whole = size > 0 && size <= text.size() && is_utf8(character);
        take(is_whole ? character : std::string_view());
        text.remove_prefix(is_whole ? size : 1);
    }
}

// Consumes the whole characters of `text`. A line break is written as `line_break`.
void append_shown(std::string& to, std::string_view& text, char line_break) {
    each_character(text, [&](std::string_view character) {
        if (character == "\n") return to.push_back(line_break);
        const kind is = character.empty() ? kind::steers : kind_of(first_character(character).value);
        if (is == kind::plain) to.append(character);
        if (is == kind::steers) to.append(character == "\t" ? " " : lost);
    });
}

// The program's own log: a time, and one line that may quote others.
class quoted_payload : public spdlog::custom_flag_formatter {
public:
    void format(const spdlog::details::log_msg& of, const std::tm&, spdlog::memory_buf_t& to) override {
        const std::string shown = one_line({of.payload.data(), of.payload.size()});
        to.append(shown.data(), shown.data() + shown.size());
    }
    std::unique_ptr<custom_flag_formatter> clone() const override { return std::make_unique<quoted_payload>(); }
};

std::streambuf* real_output = nullptr;

}  // namespace

std::string one_line(std::string_view text) {
    std::string shown;
    append_shown(shown, text, ' ');
    return text.empty() ? shown : shown.append(lost);
}

std::string quoted_json(std::string_view json) {
    std::string shown;
    each_character(json, [&](std::string_view character) {
        const char32_t value = character.empty() ? 0xFFFD : first_character(character).value;
        if (character == "\n" || kind_of(value) == kind::plain) {
            shown.append(character.empty() ? lost : character);
        } else {  // all of them are below U+10000, and stand in a string: nowhere else may JSON have them
            std::array<char, 8> escape{};
            std::snprintf(escape.data(), escape.size(), "\\u%04x", static_cast<unsigned>(value));
            shown.append(escape.data());
        }
    });
    return shown;
}

// Takes the place of a stream's buffer and passes on what may be shown. Characters may come in pieces.
class terminal::guard : public std::streambuf {
public:
    explicit guard(std::ostream& of) : of_(of), inner_(of.rdbuf(this)) {}
    ~guard() override { of_.rdbuf(inner_); }
    guard(const guard&) = delete;
    guard& operator=(const guard&) = delete;
    std::streambuf* inner() const { return inner_; }

protected:
    std::streamsize xsputn(const char* text, std::streamsize size) override {
        begun_.append(text, static_cast<std::size_t>(size));
        std::string_view rest = begun_;
        std::string shown;
        append_shown(shown, rest, '\n');
        begun_.erase(0, begun_.size() - rest.size());
        const auto length = static_cast<std::streamsize>(shown.size());
        return inner_->sputn(shown.data(), length) == length ? size : 0;
    }
    int_type overflow(int_type c) override {
        if (traits_type::eq_int_type(c, traits_type::eof())) return traits_type::not_eof(c);
        const char one = traits_type::to_char_type(c);
        return xsputn(&one, 1) == 1 ? c : traits_type::eof();
    }
    int sync() override { return inner_->pubsync(); }

private:
    std::ostream& of_;
    std::streambuf* inner_;
    std::string begun_;
};

terminal::terminal() : output_(std::make_unique<guard>(std::cout)), errors_(std::make_unique<guard>(std::cerr)) {
    real_output = output_->inner();
    spdlog::set_default_logger(spdlog::stderr_color_mt("sawt"));
    auto lines = std::make_unique<spdlog::pattern_formatter>();
    lines->add_flag<quoted_payload>('*').set_pattern("%H:%M:%S %^%l%$ %*");
    spdlog::set_formatter(std::move(lines));
}

terminal::~terminal() { real_output = nullptr; }

std::ostream& terminal::unguarded() {
    static std::ostream output(real_output);
    return output;
}

}  // namespace sawt::cli
