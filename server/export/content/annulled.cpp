#include "server/export/content/annulled.hpp"

#include "server/export/html.hpp"
#include "server/export/words.hpp"
#include "server/export/content/notice_text.hpp"

namespace sawt::exporting {

std::string void_text(const voice& in, const decision& of) {
    std::string all;
    for (const notice& one : of.notices)
        if (one.kind.starts_with("annulled")) all.append(all.empty() ? "" : "\n").append(content::notice_text(in, one));
    return all;
}

std::string marked(const voice& in, const decision& of, std::string_view option, const std::string& label) {
    return of.is_void(option) ? in(words::void_mark, label) : label;
}

}  // namespace sawt::exporting
