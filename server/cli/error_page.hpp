// Shows why the desktop app could not run to someone who started it with a double click.
#pragma once

#include <string>

namespace sawt::cli {

// Opens a page with the message in the browser. If that is not possible and there is a console, waits for Enter.
void keep_error_on_screen(const std::string& message);

}  // namespace sawt::cli
