#include "server/export/content/idea_sources.hpp"

#include "server/export/content/category_board.hpp"
#include "server/export/content/sheet_text.hpp"
#include "server/record/state/act_reading.hpp"

#include <algorithm>
#include <set>

namespace sawt::exporting {

bool repeats(const option& of, std::string_view text) {
    const auto& wordings = of.text.by_language;
    return std::ranges::any_of(wordings, [&](const auto& wording) { return wording.second == text; });
}

std::vector<std::string> left_ideas(const voice& in, const minutes& told, const decision& of) {
    if (!of.has_result() || !of.plan.options.empty() || of.sheet.tables.empty()) return {};
    std::set<std::string, std::less<>> taken;
    for (const item& vote : told.items)
        for (const option& one : vote.options)
            for (const option_source& source : one.from)
                if (source.item == of.plan.id && source.round == of.round)
                    for (const std::string& text : source.options) taken.insert(term_in(of.plan, text));
    std::vector<std::string> left;
    for (const idea_stack& stack : stacks_of(of)) {
        const auto& texts = stack.texts;
        if (std::any_of(texts.begin(), texts.end(), [&](const std::string& one) { return taken.contains(one); }))
            continue;
        // Merged ideas say the same, but those of a topic do not.
        const std::size_t listed = of.result.contains("topics") ? texts.size() : 1;
        for (std::size_t i = 0; i < listed; ++i) left.push_back(own_label_of(in, of, texts[i]));
    }
    return left;
}

}  // namespace sawt::exporting
