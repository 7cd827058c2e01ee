// The parts of a BCP 47 language tag that locale data depends on. Pure.
#pragma once

#include <optional>
#include <string>
#include <string_view>

namespace sawt {

struct language_tag {
    std::string whole;  // in canonical case
    std::string code, script, region;
};

// Accepts any case, and underscores for hyphens. The language must have two or three letters, as all registered ones
// do.
std::optional<language_tag> parse_language_tag(std::string_view text);

}  // namespace sawt
