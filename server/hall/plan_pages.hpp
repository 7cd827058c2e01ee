// The strategy as a page that everybody may read once it was on the wall: phones that hold no key, and whoever they
// send the address to. One owner at a time.
#pragma once

#include "server/export/html/report.hpp"

#include <sawt/languages.hpp>
#include <sawt/workshop.hpp>

#include <map>
#include <optional>
#include <string>

namespace sawt::hall {

class plan_pages {
public:
    // Nothing before the strategy was on the wall. A hall opens it at the same moment, so it is made once for each
    // entry.
    std::optional<exporting::report> page(const workshop& of, language in);

private:
    struct kept {
        entry_number entry = 0;
        exporting::report page;
    };
    std::map<std::string, kept, std::less<>> by_language_;
};

}  // namespace sawt::hall
