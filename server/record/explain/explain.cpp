#include <sawt/explain.hpp>

#include "language.hpp"
#include "telling.hpp"

#include <sawt/locales.hpp>
#include <sawt/verdict.hpp>
#include <sawt/reasons.hpp>

#include <algorithm>

namespace sawt {

namespace {

struct language_speaker {
    std::string tag;
    speaker says;
    std::string_view mark;  // around sentences whose direction is not the language's
};

std::vector<language_speaker> speakers_of(const agenda& of) {
    std::vector<language_speaker> all;
    for (const std::string& tag : document_languages(of.languages)) {
        reader_language reader = reader_of(tag, of.languages);
        const bool is_right_to_left = facts_of(wording_of(reader)).is_right_to_left;
        const std::string_view mark = is_right_to_left ? "\u200f" : "\u200e";
        all.push_back({tag, speaker(std::move(reader), of.rules.digits == "arab"),
            is_right_to_left == locale_of(tag).is_right_to_left ? std::string_view() : mark});
    }
    return all;
}

local_text in_all_languages(const std::vector<language_speaker>& speakers, std::span<const sentence> what) {
    local_text text;
    for (const auto& [tag, says, mark] : speakers)
        if (const std::string said = says.text(what); !said.empty())
            text.by_language.emplace_back(tag, std::string(mark).append(said).append(mark));
    return text;
}

void tell_tie_break(const facts& f, telling& t, const std::vector<std::string>& chosen, say how) {
    if (chosen.empty()) return;
    const auto& ids = f.what().option_ids;
    std::vector<std::uint32_t> options;
    for (std::uint32_t option = 0; option < ids.size(); ++option)
        if (std::find(chosen.begin(), chosen.end(), ids[option]) != chosen.end()) options.push_back(option);
    std::erase_if(t.tie, [](const sentence& one) { return one.what == say::tie_kept; });
    std::erase_if(t.decided, [](const sentence& one) { return one.what == say::seats_more; });
    t.tie.push_back({how, {{"chosen", names_of(f, options)}}});
}

telling tell_all(const facts& f) {
    telling t;
#define SAWT_METHOD(name, ...) \
    if (f.what().method == #name) tell_##name(f, t);
#include "../counting/methods.inc"
#undef SAWT_METHOD
    // A tie rejects a motion, and a poll has no winner, so nothing is left to decide.
    if (!f.what().in_favour.empty() || !decides(f.what()))
        std::erase_if(t.tie, [](const sentence& one) { return one.what == say::tie_kept; });
    if (const auto& places = f.result().total.ranking; f.what().as_cards && !asks_for_reasons(f.what()) &&
        !decides(f.what()) && places.size() == 1 && places.front().size() > 1) {
        t.decided = {{say::answers_alike}};
        t.margin.clear();
    }
    tell_tie_break(f, t, f.result().runoff_winners, say::tie_by_runoff);
    tell_tie_break(f, t, f.result().tie_break, say::tie_by_facilitator);
    tell_turnout(f, t);
    if (!asks_for_number(f.what())) tell_groups(f, t);
    if (f.cast().counted() > 0) return t;
    // Projects that the facilitator typed are a result without any ballot.
    if (is_by_tables(f.what()))
        return {.how = std::move(t.how), .decided = {}, .tie = {}, .margin = {}, .robust = {}, .equal = {}};
    // The rules are the rules; all else would be said of nothing.
    return {
        .how = std::move(t.how), .decided = {{say::no_ballots}}, .tie = {}, .margin = {}, .robust = {}, .equal = {}};
}

}  // namespace

explanation explain(const agenda& of, const item& what, const round_result& result) {
    const telling t = tell_all(facts(of, what, result));
    const std::vector<language_speaker> in = speakers_of(of);
    return {in_all_languages(in, t.how), in_all_languages(in, t.decided), in_all_languages(in, t.tie),
        in_all_languages(in, t.margin), in_all_languages(in, t.robust), in_all_languages(in, t.equal)};
}

nlohmann::json to_json(const explanation& why) {
    auto object = nlohmann::json::object();
    const auto add = [&](const char* name, const local_text& text) {
        if (!text.empty()) object[name] = to_json(text);
    };
    add("how", why.how);
    add("decided", why.decided);
    add("tie", why.tie);
    add("margin", why.margin);
    add("robust", why.robust);
    add("equal", why.equal);
    return object;
}

}  // namespace sawt
