// The strategy as a Word file on portrait A4: a cover, a contents list, and its parts with Word's own styles and
// editable charts. Pure.
#pragma once

#include "server/export/ooxml/package.hpp"
#include "server/export/content/strategy.hpp"

namespace sawt::exporting {

ooxml::package word_document(const voice& in, const strategy& of);

}  // namespace sawt::exporting
