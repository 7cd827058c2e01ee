#include "server/export/vote_notes.hpp"

#include "server/export/html.hpp"
#include "server/export/sheet_text.hpp"
#include "server/export/words.hpp"

#include <algorithm>
#include <iterator>

namespace sawt::exporting {

namespace {

bool had_cards_changed(const minutes& told, const decision& of) {
    if (!of.plan.entitled.quorum || of.plan.entitled.eligible || !of.opened || !of.closed) return false;
    return std::ranges::any_of(told.steps, [from = of.opened->entry, to = of.closed->entry](const step& one) {
        return (one.what == deed::revoke || one.what == deed::cards) && one.entry > from && one.entry < to;
    });
}

}  // namespace

std::string motion_note(const voice& in, const decision& of) {
    return of.plan.in_favour.empty() || of.plan.note.empty() ? "" : isolated(in.text(of.plan.note));
}

std::vector<std::string> electorate_cautions(const voice& in, const minutes& told, const decision& of) {
    std::vector<std::string> texts;
    if (const auto eligible = of.plan.entitled.eligible; eligible && of.ballots > *eligible)
        texts.push_back(in(words::too_many_ballots, in.number(of.ballots), in.number(*eligible)));
    if (had_cards_changed(told, of)) texts.emplace_back(in(words::cards_changed));
    return texts;
}

std::vector<std::string> vote_cautions(const voice& in, const minutes& told, const decision& of) {
    std::vector<std::string> texts;
    texts.reserve(of.amended.size());
    for (const amendment& edit : of.amended) texts.push_back(amendment_text(in, edit));
    if (!of.translations.corrected.empty()) texts.push_back(translations_text(in, of.translations));
    std::ranges::move(electorate_cautions(in, told, of), std::back_inserter(texts));
    return texts;
}

std::vector<std::string> brief_cautions(const voice& in, const minutes& told, const decision& of) {
    std::vector<std::string> texts = electorate_cautions(in, told, of);
    if (!of.amended.empty())
        texts.emplace(texts.begin(), in(words::wording_changed));
    else if (!of.translations.corrected.empty())
        texts.emplace(texts.begin(), in(words::translation_changed));
    return texts;
}

}  // namespace sawt::exporting
