// The strategy as a Word file (Office Open XML, ECMA-376): the parts that an archive has to hold, by their names. Word
// and LibreOffice open it as a document of their own, with headings, tables whose heads repeat, and Arabic from right
// to left. Pure.
#pragma once

#include "server/export/strategy.hpp"

#include <string>
#include <utility>
#include <vector>

namespace sawt::exporting {

std::vector<std::pair<std::string, std::string>> document_parts(const voice& in, const strategy& of);

}  // namespace sawt::exporting
