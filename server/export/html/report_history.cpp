// What changed the result of a vote.
#include "server/export/content/history_text.hpp"
#include "server/export/html.hpp"
#include "server/export/html/report_parts.hpp"
#include "server/export/content/sheet_text.hpp"
#include "server/export/words.hpp"

namespace sawt::exporting {

std::string moment_html(const voice& in, const minutes& told, utc_seconds at) {
    return left_to_right(in.date(at) == in.date(told.began) ? in.clock(at) : in.time(at));
}

std::string vote_history(
    const voice& in, const minutes& told, const std::vector<history_line>& history, const decision& of) {
    std::string items;
    for (const history_line& line : history)
        if (line.vote == &of)
            items += "<li data-event=\"" + std::string(line.kind) + "\"><small>" + moment_html(in, told, line.at) +
                "</small> " + prose(line.outcome.empty() ? line.text : line.text + " " + line.outcome) + "</li>";
    return items.empty() ? "" : "<ol class=\"history\">" + items + "</ol>";
}

}  // namespace sawt::exporting
