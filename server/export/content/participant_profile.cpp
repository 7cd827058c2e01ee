#include "server/export/content/participant_profile.hpp"

#include "server/export/content/strategy_parts.hpp"
#include "server/export/html.hpp"
#include "server/export/words.hpp"

namespace sawt::exporting {

strategy_part profile_part(const voice& in, const decision& of, std::uint64_t attendance) {
    strategy_part part = table_part(in, words::people_joined, {words::option, words::people_joined}, {75, 25});
    part.title = isolated(in.text(of.plan.title));
    part.level = 2;
    part.table.layout = table_layout::list_with_total;
    rational total;
    for (const option& one : of.plan.options) {
        const rational count = number_in(at(of.result, {"scores", one.id})).value_or(0);
        total += count;
        part.table.rows.push_back({plain_cell(in.text(one.text)), plain_cell(in.number(count))});
    }
    if (total < attendance)
        part.table.rows.push_back({plain_cell(in(words::report_survey_answered)),
            plain_cell(in(words::n_of_m, in.number(total), in.number(attendance)))});
    else
        part.table.rows.push_back({plain_cell(in(words::document_total)), plain_cell(in.number(total))});
    return part;
}

}  // namespace sawt::exporting
