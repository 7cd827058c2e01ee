// The results as a PowerPoint file: a title slide, the presenter's slides, each vote with an editable chart, and the
// plan. Pure.
#pragma once

#include "server/export/content/minutes.hpp"
#include "server/export/ooxml/package.hpp"
#include "server/export/voice.hpp"

namespace sawt::exporting {

ooxml::package results_presentation(const voice& in, const minutes& told);

// About ten slides on the strategy alone.
ooxml::package strategy_presentation(const voice& in, const minutes& told);

}  // namespace sawt::exporting
