#include <sawt/explain.hpp>

#include "language.hpp"
#include "telling.hpp"

#include <sawt/locales.hpp>

#include <algorithm>

namespace sawt {

namespace {

local_text in_all_languages(const agenda& of, std::span<const sentence> what) {
    local_text text;
    // Only complete catalogues explain results, so other languages get the nearest of those.
    std::vector<language> used;
    for (const std::string& tag : of.languages) {
        const auto own = find_language(tag);
        const language in = own ? *own : reader_of(tag, of.languages).messages.back();
        if (std::find(used.begin(), used.end(), in) != used.end()) continue;
        used.push_back(in);
        std::string said = speaker(in, of.rules.digits == "arab").text(what);
        if (!said.empty()) text.by_language.emplace_back(facts_of(in).code, std::move(said));
    }
    return text;
}

void tell_tie_break(const facts& f, telling& t, const std::vector<std::string>& chosen, say how) {
    if (chosen.empty()) return;
    const auto& ids = f.what().option_ids;
    std::vector<std::uint32_t> options;
    for (std::uint32_t option = 0; option < ids.size(); ++option)
        if (std::find(chosen.begin(), chosen.end(), ids[option]) != chosen.end()) options.push_back(option);
    std::erase_if(t.tie, [](const sentence& one) { return one.what == say::tie_kept; });
    t.tie.push_back({how, {{"chosen", names_of(f, options)}}});
}

telling tell_all(const facts& f) {
    telling t;
#define SAWT_METHOD(name, ...) \
    if (f.what().method == #name) tell_##name(f, t);
#include "../counting/methods.inc"
#undef SAWT_METHOD
    tell_tie_break(f, t, f.result().runoff_winners, say::tie_by_runoff);
    tell_tie_break(f, t, f.result().tie_break, say::tie_by_facilitator);
    tell_turnout(f, t);
    tell_groups(f, t);
    tell_common_ground(f, t);
    if (f.cast().counted() > 0) return t;
    // The rules are the rules; all else would be said of nothing.
    return {
        .how = std::move(t.how), .decided = {{say::no_ballots}}, .tie = {}, .margin = {}, .robust = {}, .equal = {}};
}

}  // namespace

explanation explain(const agenda& of, const item& what, const round_result& result) {
    const telling t = tell_all(facts(of, what, result));
    return {in_all_languages(of, t.how), in_all_languages(of, t.decided), in_all_languages(of, t.tie),
        in_all_languages(of, t.margin), in_all_languages(of, t.robust), in_all_languages(of, t.equal),
        in_all_languages(of, t.common), in_all_languages(of, t.divides)};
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
    add("common", why.common);
    add("divides", why.divides);
    return object;
}

}  // namespace sawt
