// A workshop's projects as the projects page lists them. Pure.
#pragma once

#include "server/disclosure/visible_workshop.hpp"

namespace sawt::core {

// A JSON object with `languages`, `money` and `projects`: those of finished group work that the reader may know,
// without annulled ones. "" if there are none.
std::string project_list(const disclosure::visible_workshop& of);

}  // namespace sawt::core
