#include <sawt/text.hpp>

#include <nlohmann/json.hpp>

#include <algorithm>
#include <array>
#include <chrono>
#include <cstdio>

namespace sawt {

std::string_view local_text::in(std::string_view language) const {
    for (const auto& [code, text] : by_language)
        if (code == language) return text;
    return by_language.empty() ? std::string_view{} : std::string_view{by_language.front().second};
}

nlohmann::json to_json(const local_text& text) {
    if (text.by_language.size() == 1 && text.by_language.front().first.empty()) return text.by_language.front().second;
    auto object = nlohmann::json::object();
    for (const auto& [code, words] : text.by_language) object[code] = words;
    return object;
}

std::string to_iso(utc_seconds at) {
    const std::int64_t days = at >= 0 ? at / 86400 : -((-at + 86399) / 86400);
    const auto left = static_cast<int>(at - days * 86400);
    const std::chrono::year_month_day date{std::chrono::sys_days{std::chrono::days{days}}};
    std::array<char, 64> text{};
    const int length = std::snprintf(text.data(), text.size(), "%04d-%02u-%02uT%02d:%02d:%02dZ",
        static_cast<int>(date.year()), static_cast<unsigned>(date.month()), static_cast<unsigned>(date.day()),
        left / 3600, left / 60 % 60, left % 60);
    return {text.data(), static_cast<std::size_t>(length)};
}

utc_seconds from_iso(std::string_view text) {
    constexpr std::string_view shape = "0000-00-00T00:00:00Z";
    if (text.size() != shape.size()) return -1;
    for (std::size_t i = 0; i < text.size(); ++i)
        if (shape[i] == '0' ? text[i] < '0' || text[i] > '9' : text[i] != shape[i]) return -1;
    const auto number = [&](std::size_t from, std::size_t length) {
        unsigned value = 0;
        for (const char digit : text.substr(from, length)) value = value * 10 + static_cast<unsigned>(digit - '0');
        return value;
    };
    const auto date = std::chrono::year(static_cast<int>(number(0, 4))) / std::chrono::month(number(5, 2)) /
        std::chrono::day(number(8, 2));
    if (!date.ok()) return -1;
    const std::int64_t days = std::chrono::sys_days(date).time_since_epoch().count();
    const utc_seconds at = days * 86400 + number(11, 2) * 3600 + number(14, 2) * 60 + number(17, 2);
    return to_iso(at) == text ? at : -1;  // times of day out of range do not come back the same
}

bool is_iso_date(std::string_view text) { return from_iso(std::string(text) + "T00:00:00Z") >= 0; }

bool is_id(std::string_view text) {
    const auto allowed = [](char c) {
        return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') || c == '-' || c == '_';
    };
    return !text.empty() && text.size() <= 64 && std::all_of(text.begin(), text.end(), allowed);
}

}  // namespace sawt
