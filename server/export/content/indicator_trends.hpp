// Charts of indicators' readings against their approved and revised targets. Pure.
#pragma once

#include "server/export/content/strategy.hpp"

namespace sawt::exporting {

// Takes the plan in the voice's language. A chart needs a numeric reading and one more dated figure. No chart has a
// withheld baseline, even for the organisers, because charts are copied without their notes.
strategy_part trends_part(const voice& in, const strategy_plan& plan);

}  // namespace sawt::exporting
