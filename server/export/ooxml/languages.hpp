// The language and font settings of Office files. Office keeps them apart for Latin, complex and East Asian scripts.
// Pure.
#pragma once

#include <span>
#include <string>

namespace sawt::exporting::ooxml {

struct script_settings {
    std::string latin_language = "en";
    std::string complex_language = "ar", complex_font = "Arial";
    std::string east_asian_language, east_asian_font;  // empty if no language needs them
};

// Each kind of script follows the first of these languages that is written in it.
script_settings script_settings_for(std::span<const std::string> languages);

}  // namespace sawt::exporting::ooxml
