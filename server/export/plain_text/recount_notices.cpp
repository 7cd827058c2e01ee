#include "server/export/plain_text/recount_notices.hpp"

#include "server/export/content/notice_text.hpp"
#include "server/export/html.hpp"

namespace sawt::exporting::plain_text {

std::vector<std::string> recount_notices(std::vector<notice> notices, std::string_view language) {
    const voice english("en", {}, false);
    std::vector<std::string> lines;
    lines.reserve(notices.size());
    for (notice& one : notices) {
        for (auto& [name, value] : one.arguments)
            if (const auto* name_of_option = std::get_if<local_text>(&value))
                value = quotation{std::string(name_of_option->in(language))};
        lines.push_back(without_isolates(content::notice_text(english, one)));
    }
    return lines;
}

}  // namespace sawt::exporting::plain_text
