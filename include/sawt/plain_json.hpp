// Forwards to an internal header, for programs that include it by this path.
#pragma once

#include <sawt/detail/plain_json.hpp>
