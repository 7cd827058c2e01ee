#include "server/export/text_changes.hpp"

#include <algorithm>
#include <map>

namespace sawt::exporting {

namespace {

using wording = std::pair<std::string, std::string>;  // a language and the text in it

const wording* find_wording(const local_text& text, std::string_view language) {
    const auto found = std::ranges::find(text.by_language, language, &wording::first);
    return found == text.by_language.end() ? nullptr : &*found;
}

wording original_of(const local_text& text, std::string_view first_language) {
    if (const wording* first = find_wording(text, first_language)) return *first;
    return text.empty() ? wording{} : text.by_language.front();
}

// What the original has become in a newer text. A text that only lacks its language leaves it as it was.
wording original_in(const local_text& newer, const wording& original, std::string_view first_language) {
    for (const std::string& language : {original.first, std::string()})
        if (const wording* same = find_wording(newer, language)) return *same;
    if (!original.first.empty()) return original;
    const auto named = std::ranges::find(newer.by_language, original.second, &wording::second);
    return named == newer.by_language.end() ? original_of(newer, first_language) : *named;
}

struct changed_text {
    const local_text* as_read = nullptr;
    const local_text* now = nullptr;
    wording original;
};

void add_translations(const changed_text& text, translation_changes& into) {
    bool is_translated = false;
    for (const auto& [language, words] : text.now->by_language) {
        const wording* read = find_wording(*text.as_read, language);
        if (language == text.original.first || (read != nullptr && read->second == words)) continue;
        is_translated = true;
        into.languages.insert(language);
        if (read != nullptr) into.corrected.emplace_back(read->second, words);
    }
    if (is_translated) ++into.texts;
}

}  // namespace

text_changes text_changes_of(std::span<const amendment> all, std::string_view first_language) {
    text_changes changes;
    std::map<std::string, changed_text> texts;  // by option
    for (const amendment& one : all) {
        changed_text& text = texts[one.option];
        if (text.as_read == nullptr) text = {&one.before, nullptr, original_of(one.before, first_language)};
        text.now = &one.after;
        const wording before = std::exchange(text.original, original_in(one.after, text.original, first_language));
        if (before.second == text.original.second) continue;
        amendment& edit = changes.edits.emplace_back(one);
        edit.before.by_language = {before};
        edit.after.by_language = {text.original};
    }
    for (const auto& [option, text] : texts) add_translations(text, changes.translations);
    return changes;
}

}  // namespace sawt::exporting
