// What changed a result: for the front of the report, and for the sheet of one vote.
#include "server/export/history_text.hpp"
#include "server/export/html.hpp"
#include "server/export/html/report_parts.hpp"
#include "server/export/sheet_text.hpp"
#include "server/export/words.hpp"

namespace sawt::exporting {

namespace {

std::string list_item(const voice& in, const minutes& told, const history_line& line, const std::string& about) {
    return "<li data-event=\"" + std::string(line.kind) + "\"><small>" + moment_html(in, told, line.at) + "</small> " +
        about + prose(line.outcome.empty() ? line.text : line.text + " " + line.outcome) + "</li>";
}

std::string list(const std::string& items) { return items.empty() ? "" : "<ol class=\"history\">" + items + "</ol>"; }

// The front page has the votes that it lists, their runoffs, and changes to the working groups.
bool is_for_front(const minutes& told, const history_line& line) {
    return told.summarises(*line.vote) || line.vote->plan.runoff_of || line.kind == "groups-changed";
}

}  // namespace

std::string moment_html(const voice& in, const minutes& told, utc_seconds at) {
    return left_to_right(in.date(at) == in.date(told.began) ? in.clock(at) : in.time(at));
}

std::string front_history(const voice& in, const minutes& told, const std::vector<history_line>& history) {
    std::string items;
    for (const history_line& line : history) {
        if (!is_for_front(told, line)) continue;
        const std::string vote =
            in(words::history_vote, in.number(line.vote->number), quoted_name(in, in.text(line.vote->plan.title)));
        items += list_item(in, told, line, "<b>" + prose(vote) + "</b><br>");
    }
    return items.empty() ? "" : "<h3 class=\"history-title\">" + escaped(in(words::history)) + "</h3>" + list(items);
}

std::string vote_history(
    const voice& in, const minutes& told, const std::vector<history_line>& history, const decision& of) {
    std::string items;
    for (const history_line& line : history)
        if (line.vote == &of) items += list_item(in, told, line, "");
    return list(items);
}

}  // namespace sawt::exporting
