#include "server/hall/plan_pages.hpp"

#include "server/export/content/plan_progress.hpp"
#include "server/platform/clock.hpp"

#include <algorithm>
#include <chrono>

namespace sawt::hall {

namespace {

constexpr std::string_view plan_fonts =
    "@font-face{font-family:cairo;font-weight:200 1000;src:url(/fonts/cairo-latin-ext.woff2) format(\"woff2\");"
    "unicode-range:U+100-24F}"
    "@font-face{font-family:cairo;font-weight:200 1000;src:url(/fonts/cairo-latin.woff2) format(\"woff2\")}"
    "@font-face{font-family:cairo;font-weight:200 1000;src:url(/fonts/cairo-arabic.woff2) format(\"woff2\");"
    "unicode-range:U+250-6EF,U+6FA-FFFF}";

}  // namespace

std::optional<exporting::report> plan_pages::page(
    const disclosure::visible_workshop& of, const std::string& in, const exporting::plan_version& version) {
    const auto published = of.published_plan();
    if (!published) return std::nullopt;
    const disclosure::workshop_heading head = of.heading();
    const std::string first_language = head.languages.empty() ? "" : head.languages.front();
    std::string language = in;
    if (!head.languages.empty() && std::ranges::count(head.languages, language) == 0) language = first_language;
    kept& last = pages_[language + version.other_url];
    const exporting::voice says(
        language, head.languages, head.rules.digits == "arab", &platform::local_offset, published->translations);
    // The system's calendar, as in downloads.
    const auto now =
        std::chrono::floor<std::chrono::seconds>(std::chrono::system_clock::now().time_since_epoch()).count();
    if (std::string day = exporting::local_day(says, now); last.entry != of.last_entry() || last.day != day) {
        plan_query query = version.as_adopted ? of.adopted_query() : plan_query{};
        query.utc_offset = platform::local_offset(now);
        exporting::strategy_record record{head.code, head.title, head.is_sample, published->paper, published->held,
            published->attendance, of.plan(exporting::assessed_at(query, now)), head.look, head.rules.cards,
            first_language, !query.has_progress};
        if (record.plan.is_version) record.attendance = record.plan.attendance;
        const exporting::strategy told = exporting::public_strategy(says, record, version);
        last = {of.last_entry(), exporting::strategy_page(says, told, plan_fonts), std::move(day)};
    }
    return last.page;
}

}  // namespace sawt::hall
