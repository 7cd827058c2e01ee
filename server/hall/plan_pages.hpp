// The public page of one workshop's action plan. A whole room opens it at once, so it is rendered once for each
// language, version, log entry and day. One owner at a time.
#pragma once

#include "server/disclosure/visible_workshop.hpp"
#include "server/export/html/strategy_html.hpp"

#include <sawt/languages.hpp>

#include <map>
#include <optional>
#include <string>

namespace sawt::hall {

class plan_pages {
public:
    // Nothing until the plan has been on the projector.
    std::optional<exporting::report> page(
        const disclosure::visible_workshop& of, const std::string& in, const exporting::plan_version& version);

private:
    struct kept {
        entry_number entry = 0;
        exporting::report page;
        std::string day{};  // projects become overdue without an entry
    };
    std::map<std::string, kept> pages_;  // by language and version
};

}  // namespace sawt::hall
