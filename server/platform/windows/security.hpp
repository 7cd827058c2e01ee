// Access control lists that admit only the current user and the system. Any thread.
#pragma once

#include "server/platform/windows/system.hpp"

namespace sawt::platform {

// For CreateFileW and CreateDirectoryW. What is later created in such a folder inherits the restriction. Throws if the
// user cannot be identified.
SECURITY_ATTRIBUTES* owner_only_file();
SECURITY_ATTRIBUTES* owner_only_folder();

}  // namespace sawt::platform
