#include "server/export/content/participant_profile.hpp"

#include "server/export/content/strategy_parts.hpp"
#include "server/export/html.hpp"
#include "server/export/words.hpp"

#include <algorithm>

namespace sawt::exporting {

strategy_part profile_part(const voice& in, const decision& of, std::uint64_t limit) {
    struct answer {
        std::string text;
        rational count;
    };
    std::vector<answer> answers;
    rational total, combined;
    for (const option& one : of.plan.options) {
        answers.push_back({in.text(one.text), number_in(at(of.result, {"scores", one.id})).value_or(0)});
        total += answers.back().count;
    }
    while (!answers.empty()) {
        const auto least = std::ranges::min_element(answers, {}, &answer::count);
        if (least->count >= limit && (combined == 0 || combined >= limit)) break;
        combined += least->count;
        answers.erase(least);
    }
    if (combined > 0 && !answers.empty()) answers.push_back({std::string(in(words::profile_others)), combined});
    answers.push_back({std::string(in(words::document_total)), total});

    strategy_part part = table_part(in, words::people_joined, {words::option, words::people_joined}, {75, 25});
    part.title = isolated(in.text(of.plan.title));
    part.level = 2;
    part.table.layout = table_layout::list_with_total;
    for (const auto& [text, count] : answers)
        part.table.rows.push_back({plain_cell(text), plain_cell(in.number(count))});
    if (combined > 0) part.notes.push_back(in(words::profile_combined, in.number(limit)));
    return part;
}

}  // namespace sawt::exporting
