// Checks and interprets the options of `sawt serve`.
#pragma once

#include "server/cli/commands.hpp"

#include <sawt/text_input.hpp>

namespace sawt::cli {

// Whether the options fit together. If not, it prints why.
bool sound_options(const serve_options& with);

// The password itself, or the first line of its file.
std::variant<std::string, text_problem> wifi_password_of(const serve_options& with);

// Phones connect straight to this computer, which may be a laptop that sleeps when nobody touches it.
bool serves_a_room(const serve_options& with);

}  // namespace sawt::cli
