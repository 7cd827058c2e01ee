// The phone's page of one workshop with what is open in it, and the paper of that kind of ballot: so a ballot can be
// touched before any socket is open. It is the same for everybody, since whatever shows a preview of a link fetches it
// too. One owner at a time.
#pragma once

#include "server/assets/pages.hpp"
#include "server/core/views.hpp"

#include <map>
#include <optional>
#include <string>

namespace sawt::hall {

class first_pages {
public:
    // Good until the next call. A hall opens it at the same moment, so it is made anew only after an act.
    net::page page(const core::visible_workshop& of, entry_number last_act, const std::string& long_code,
        std::string_view language_wish);

private:
    struct kept {
        std::optional<entry_number> act;
        std::string plain, gzip, etag, scripts;
    };
    std::map<std::string, kept> by_language_;
};

}  // namespace sawt::hall
