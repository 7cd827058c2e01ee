#include "server/record/plan/rewordings.hpp"

#include "server/record/plan/later_wording.hpp"
#include "server/record/plan/properties.hpp"
#include "server/record/state/spelling.hpp"

#include <algorithm>

namespace sawt::planning {

namespace {

// Documents translate a text line by line, without the marks of a list.
std::vector<std::string> translated_lines(std::string_view text) {
    std::vector<std::string> all;
    for (std::string_view line : split(text, '\n')) {
        const auto trim = [&] { line.remove_prefix(std::min(line.size(), line.find_first_not_of(' '))); };
        trim();
        for (const std::string_view mark : {"- ", "* ", "• "})
            if (line.starts_with(mark)) line.remove_prefix(mark.size());
        trim();
        if (!line.empty()) all.emplace_back(line);
    }
    return all;
}

void append_line(std::string& text, const std::string& line) { text.append(text.empty() ? "" : "\n").append(line); }

}  // namespace

bool is_same_wording(std::string_view before, std::string_view after) {
    return before == after || differs_only_in_spelling(before, after);
}

rewording_finder::rewording_finder(const workshop& state, entry_number since, entry_number until) {
    const auto& kept = state.plan_history().issued_translations;
    for (auto it = kept.lower_bound(since); it != kept.end() && it->first <= until; ++it) {
        if (latest_ != it->second) issued_.push_back(it->second.get());
        latest_ = it->second;
    }
    if (latest_ == nullptr || (until == state.last() && !kept.contains(until)))
        latest_ = std::make_shared<const text_translations>(translations_of(state));
}

std::map<std::string, std::string> rewording_finder::translations_in(const snapshots& all, const std::string& line) {
    std::map<std::string, std::string> found;
    for (const text_translations* one : all)
        if (const auto text = one->find(line); text != one->end())
            for (const auto& [language, wording] : text->second.by_language)
                if (!language.empty()) found.try_emplace(language, wording);
    return found;
}

// The lines as one text, with each language into which all of them are translated.
local_text rewording_finder::quote(const snapshots& all, const lines& text) {
    if (text.empty()) return {};
    std::map<std::string, lines> by_language{{"", text}};
    for (const std::string& line : text)
        for (const auto& [language, wording] : translations_in(all, line)) by_language[language].push_back(wording);
    local_text quoted;
    for (const auto& [language, wordings] : by_language) {
        if (wordings.size() < text.size()) continue;
        std::string& whole = quoted.by_language.emplace_back(language, "").second;
        for (const std::string& line : wordings) append_line(whole, line);
    }
    return quoted;
}

void rewording_finder::compare_translations(
    const std::string& before, const std::string& after, std::vector<wording_change>& into) const {
    // A line whose spelling was corrected can keep its translations under either spelling.
    auto approved = translations_in(issued_, before), now = translations_in({latest_.get()}, after);
    if (before != after) {
        approved.merge(translations_in(issued_, after));
        now.merge(translations_in({latest_.get()}, before));
    }
    for (const auto& [language, old] : approved)
        if (const auto found = now.find(language); found != now.end() && !is_same_wording(old, found->second))
            into.push_back({language, {{{language, old}}}, {{{language, found->second}}}});
}

std::vector<wording_change> rewording_finder::compare(const std::string& before, const std::string& after) const {
    std::vector<wording_change> found;
    lines removed, added = translated_lines(after);
    for (const std::string& line : translated_lines(before)) {
        auto same = std::find(added.begin(), added.end(), line);
        if (same == added.end())
            same = std::find_if(
                added.begin(), added.end(), [&](const std::string& one) { return is_same_wording(line, one); });
        if (same == added.end()) {
            removed.push_back(line);
            continue;
        }
        compare_translations(line, *same, found);
        added.erase(same);
    }
    if (!removed.empty() || !added.empty())
        found.insert(found.begin(), {"", quote(issued_, removed), quote({latest_.get()}, added)});
    return found;
}

}  // namespace sawt::planning
