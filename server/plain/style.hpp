// The look of the plain pages: the colours of web/shared/tokens.css, in what browsers of 2014 understand. So it has no
// variables, no flexible boxes and no logical sides.
#pragma once

#include <string_view>

namespace sawt::plain_form {

std::string_view style_sheet();

}  // namespace sawt::plain_form
