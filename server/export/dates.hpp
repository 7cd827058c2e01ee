// Gregorian dates as a language writes them, from CLDR. Pure.
#pragma once

#include <chrono>
#include <cstdint>
#include <string>
#include <string_view>

namespace sawt::exporting {

enum class date_length : std::uint8_t { with_weekday, day, month };

// Whether CLDR has the dates of this language.
bool has_dates(std::string_view tag);

// With Western digits. In English for a language without dates.
std::string date_text(std::string_view tag, std::chrono::year_month_day day, date_length length);

}  // namespace sawt::exporting
