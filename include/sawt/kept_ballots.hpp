// Forwards to an internal header, for programs that include it by this path.
#pragma once

#include <sawt/detail/kept_ballots.hpp>
