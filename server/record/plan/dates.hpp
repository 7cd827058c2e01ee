// The plan's dates: years ("2028"), months ("2028-03") and days ("2028-03-15"). Pure functions.
#pragma once

#include <sawt/text.hpp>

#include <string>
#include <string_view>

namespace sawt::planning {

inline constexpr std::int64_t day_seconds = 86'400, utc_offset_max = 14 * 3600;

inline bool is_day(std::string_view text) { return text >= "1970" && text < "2200" && is_iso_date(text); }
inline bool is_month(std::string_view text) { return is_day(std::string(text) + "-01"); }
inline bool is_year(std::string_view text) { return is_day(std::string(text) + "-01-01"); }

inline std::string day_at(utc_seconds at, std::int64_t utc_offset) { return to_iso(at + utc_offset).substr(0, 10); }

inline utc_seconds start_of_day(std::string_view day, std::int64_t utc_offset) {
    return from_iso(std::string(day) + "T00:00:00Z") - utc_offset;
}

inline std::string last_day_of(const std::string& date) {
    if (date.size() == 4) return date + "-12-31";
    if (date.size() == 7)
        for (const char* day : {"-31", "-30", "-29", "-28"})
            if (is_iso_date(date + day)) return date + day;
    return date;
}

// A working group can type a year outside the plan's range, whose next day is not worked out.
inline std::string day_after(const std::string& date) {
    const std::string last = last_day_of(date);
    return is_day(last) ? day_at(start_of_day(last, 0) + day_seconds, 0) : last;
}

}  // namespace sawt::planning
