#include "server/export/ooxml/languages.hpp"

#include <sawt/locales.hpp>

#include <algorithm>
#include <array>

namespace sawt::exporting::ooxml {

namespace {

struct script_font {
    std::string_view scripts, font;  // fonts that come with Windows
    bool is_east_asian = false;
};

constexpr std::array<script_font, 10> script_fonts{{{"Arab Hebr", "Arial"},
    {"Beng Deva Gujr Guru Knda Mlym Olck Orya Sinh Taml Telu", "Nirmala UI"}, {"Khmr Laoo Thai", "Leelawadee UI"},
    {"Mymr", "Myanmar Text"}, {"Thaa", "MV Boli"}, {"Tibt", "Microsoft Himalaya"}, {"Hans", "Microsoft YaHei", true},
    {"Hant", "Microsoft JhengHei", true}, {"Jpan", "Yu Gothic", true}, {"Kore", "Malgun Gothic", true}}};

}  // namespace

script_settings script_settings_for(std::span<const std::string> languages) {
    script_settings settings;
    // Last to first, so that the first language wins.
    for (std::size_t i = languages.size(); i-- > 0;) {
        const std::string& tag = languages[i];
        const std::string script = locale_of(tag).script;
        const auto* const found = std::ranges::find_if(
            script_fonts.data(), script_fonts.data() + script_fonts.size(), [&](const script_font& one) {
                return !script.empty() && one.scripts.find(script) != std::string_view::npos;
            });
        if (found == script_fonts.data() + script_fonts.size()) {
            settings.latin_language = tag;
            continue;
        }
        (found->is_east_asian ? settings.east_asian_language : settings.complex_language) = tag;
        (found->is_east_asian ? settings.east_asian_font : settings.complex_font) = found->font;
    }
    return settings;
}

}  // namespace sawt::exporting::ooxml
