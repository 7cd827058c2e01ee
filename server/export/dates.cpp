#include "server/export/dates.hpp"

#include <sawt/locales.hpp>

#include <boost/algorithm/string/replace.hpp>

#include <algorithm>

namespace sawt::exporting {

namespace {

struct date_row {
    std::string_view tag;
    std::string_view words;  // separated by bars; see dateWords in web/words/cldr.js
};

#include "dates.inc"

constexpr std::size_t months_in_dates_at = 7, months_alone_at = 19, date_patterns_at = 31;

const date_row* find_date_row(std::string_view tag) {
    const std::string code(tag.substr(0, tag.find('-'))), script = locale_of(tag).script;
    const std::string wanted = locale_of(code).script == script ? code : code + "-" + script;
    const auto* found = std::ranges::find(date_rows, wanted, &date_row::tag);
    return found == std::end(date_rows) ? nullptr : found;
}

std::string date_word(std::string_view words, std::size_t place) {
    for (; place > 0; --place) words.remove_prefix(words.find('|') + 1);
    return std::string(words.substr(0, words.find('|')));
}

}  // namespace

bool has_dates(std::string_view tag) { return find_date_row(tag) != nullptr; }

std::string date_text(std::string_view tag, std::chrono::year_month_day day, date_length length) {
    const std::string_view words = find_date_row(has_dates(tag) ? tag : "en")->words;
    const std::size_t months_at = length == date_length::month ? months_alone_at : months_in_dates_at;
    std::string text = date_word(words, date_patterns_at + static_cast<std::size_t>(length));
    boost::replace_first(
        text, "{weekday}", date_word(words, std::chrono::weekday(std::chrono::sys_days(day)).c_encoding()));
    boost::replace_first(text, "{month}", date_word(words, months_at + static_cast<unsigned>(day.month()) - 1));
    boost::replace_first(text, "{day}", std::to_string(static_cast<unsigned>(day.day())));
    boost::replace_first(text, "{year}", std::to_string(static_cast<int>(day.year())));
    return text;
}

}  // namespace sawt::exporting
