#include "server/hall/plan_pages.hpp"

#include "server/export/strategy.hpp"
#include "server/platform/clock.hpp"

namespace sawt::hall {

namespace {

constexpr std::string_view fonts =
    "@font-face{font-family:cairo;font-weight:200 1000;src:url(/fonts/cairo-latin.woff2) format(\"woff2\")}"
    "@font-face{font-family:cairo;font-weight:200 1000;src:url(/fonts/cairo-arabic.woff2) format(\"woff2\")}";

}  // namespace

std::optional<exporting::report> plan_pages::page(const workshop& of, language in) {
    if (!of.stage().has_told_plan) return std::nullopt;
    const std::string language = exporting::report_language(of.plan(), facts_of(in).code);
    kept& last = by_language_[language];
    if (last.entry != of.last()) {
        const exporting::voice says(language, of.plan().rules.digits == "arab", &platform::local_offset);
        const exporting::strategy told = exporting::strategy_of(says, exporting::strategy_record_of(of), false);
        last = {of.last(), exporting::strategy_page(says, told, fonts)};
    }
    return last.page;
}

}  // namespace sawt::hall
