#include "server/record/results/round_wording.hpp"

#include "server/record/state/hidden_text.hpp"
#include "server/record/state/spelling.hpp"

#include <algorithm>

namespace sawt {

namespace {

bool is_rewording(const amendment& edit, const std::string& first_language) {
    const std::vector<replaced_wording> replaced = replaced_wordings(edit, first_language);
    return std::any_of(replaced.begin(), replaced.end(), [](const replaced_wording& one) {
        return !one.is_translation && !differs_only_in_spelling(one.before, one.after);
    });
}

}  // namespace

std::vector<replaced_wording> replaced_wordings(const amendment& edit, const std::string& first_language) {
    std::vector<replaced_wording> all;
    const bool has_original = std::any_of(edit.before.by_language.begin(), edit.before.by_language.end(),
        [&](const auto& one) { return one.first == first_language; });
    const auto& now = edit.after.by_language;
    for (const auto& [language, text] : edit.before.by_language) {
        const auto is_kept = [&old = text](const auto& one) { return one.second == old; };
        const auto is_successor = [&code = language](
                                      const auto& one) { return one.first == code || one.first.empty(); };
        if (std::any_of(now.begin(), now.end(), is_kept)) continue;
        if (!language.empty() && std::none_of(now.begin(), now.end(), is_successor)) continue;
        const auto corrected = std::find_if(now.begin(), now.end(),
            [&old = text](const auto& one) { return differs_only_in_spelling(old, one.second); });
        const bool follows_spelling = language.empty() && corrected != now.end();
        all.push_back({text, follows_spelling ? corrected->second : std::string(edit.after.in(language)),
            has_original && language != first_language});
    }
    return all;
}

item vote_as_worded_in(const workshop& state, const item_state& vote, const vote_round& round) {
    item worded = vote.plan;
    if (round.status != item_status::closed || !round.has_ballots()) return worded;
    const bool follows_edits = &round == vote.standing() && vote.plan.in_favour.empty();
    for (auto edit = vote.amended.rbegin(); edit != vote.amended.rend() && edit->entry > round.closed; ++edit) {
        if (!edit->changes_meaning && (follows_edits || !is_rewording(*edit, state.plan().languages.front()))) continue;
        const local_text before =
            edit->is_before_hidden ? local_text{{{"", std::string(hidden_text_mark)}}} : edit->before;
        if (edit->option.empty()) worded.title = before;
        for (option& one : worded.options)
            if (one.id == edit->option) one.text = before;
    }
    return worded;
}

}  // namespace sawt
