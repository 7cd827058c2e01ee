// A round's notices as `sawt verify` prints them. Pure.
#pragma once

#include <sawt/notice.hpp>

#include <string>
#include <string_view>
#include <vector>

namespace sawt::exporting::plain_text {

// In English like the rest of that output, with the workshop's texts in `language`.
std::vector<std::string> recount_notices(std::vector<notice> notices, std::string_view language);

}  // namespace sawt::exporting::plain_text
