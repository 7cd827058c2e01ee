#include <sawt/locales.hpp>

#include "language_tag.hpp"

#include <nlohmann/json.hpp>

#include <algorithm>
#include <cstdlib>

namespace sawt {

namespace {

struct locale_row {
    std::string_view tag, name, script, digits;
    std::size_t numbers, western_numbers;  // in `number_styles`
};

#include "locales.inc"  // sorted by tag

const locale_row* find_locale_row(const std::string& tag) {
    const auto* found = std::lower_bound(std::begin(locale_rows), std::end(locale_rows), tag,
        [](const locale_row& row, const std::string& wanted) { return row.tag < wanted; });
    return found != std::end(locale_rows) && found->tag == tag ? found : nullptr;
}

const locale_row* nearest_locale_row(const language_tag& tag) {
    for (const std::string& name : {tag.code + "-" + tag.region, tag.code + "-" + tag.script, tag.code})
        if (const locale_row* row = find_locale_row(name);
            row != nullptr && (tag.script.empty() || row->script == tag.script))
            return row;
    return nullptr;
}

std::string likely_script(const language_tag& tag) {
    const locale_row* row = nearest_locale_row(tag);
    return row == nullptr ? tag.script : std::string(row->script);
}

// The same language in the same script: "zh-CN" and "zh-Hans", but not "zh-TW".
bool is_same_language(const language_tag& tag, std::string_view other) {
    const auto is_norwegian = [](std::string_view code) { return code == "no" || code == "nb" || code == "nn"; };
    if (is_norwegian(tag.code)) return is_norwegian(other.substr(0, other.find('-')));
    if (!other.starts_with(tag.code)) return false;
    const auto parsed = parse_language_tag(other);
    return parsed && parsed->code == tag.code && likely_script(*parsed) == likely_script(tag);
}

// The exact tag, or else the first of the same language.
template <class Tags> std::optional<std::size_t> place_of_match(const language_tag& tag, const Tags& offered) {
    auto found = std::find(offered.begin(), offered.end(), tag.whole);
    if (found == offered.end())
        found =
            std::find_if(offered.begin(), offered.end(), [&](const auto& one) { return is_same_language(tag, one); });
    if (found == offered.end()) return std::nullopt;
    return static_cast<std::size_t>(found - offered.begin());
}

const std::vector<std::string>& catalogue_tags() {
    static const std::vector<std::string> tags = [] {
        std::vector<std::string> all;
        for (const language_facts& one : catalogues()) all.emplace_back(one.code);
        return all;
    }();
    return tags;
}

std::optional<language> catalogue_of(const language_tag& tag) {
    const auto place = place_of_match(tag, catalogue_tags());
    return place ? std::optional(static_cast<language>(*place)) : std::nullopt;
}

// What `match` gives for the most wanted tag of "de, fr;q=0.7, en;q=0.3" for which it gives anything.
template <class Match> auto most_wanted(std::string_view wish, Match match) {
    constexpr int parts_max = 32;
    decltype(match(language_tag{})) best;
    double best_weight = 0;
    for (int parts = 0; !wish.empty() && parts < parts_max; ++parts) {
        std::string_view part = wish.substr(0, wish.find(','));
        wish.remove_prefix(std::min(part.size() + 1, wish.size()));
        part.remove_prefix(std::min(part.find_first_not_of(" \t"), part.size()));
        const auto at = part.find("q=");
        const double weight =
            at == std::string_view::npos ? 1 : std::strtod(std::string(part.substr(at + 2)).c_str(), nullptr);
        const auto tag =
            weight > best_weight ? parse_language_tag(part.substr(0, part.find_first_of("; \t"))) : std::nullopt;
        if (auto found = tag ? match(*tag) : std::nullopt) {
            best = std::move(found);
            best_weight = weight;
        }
    }
    return best;
}

template <class Value> void add_once(std::vector<Value>& to, const Value& value) {
    if (std::find(to.begin(), to.end(), value) == to.end()) to.push_back(value);
}

nlohmann::json locale_json(const std::string& tag) {
    const locale_facts facts = locale_of(tag);
    const number_style& numbers = facts.numbers;
    nlohmann::json view{{"name", facts.name}, {"direction", facts.is_right_to_left ? "rtl" : "ltr"},
        {"script", facts.script}, {"digits", facts.digits}, {"thousands", numbers.thousands}, {"point", numbers.point},
        {"percent", numbers.percent}, {"catalogue", facts.catalogue ? facts_of(*facts.catalogue).code : ""}};
    if (!numbers.percent_before.empty()) view["percent_before"] = numbers.percent_before;
    if (numbers.is_lakh) view["is_lakh"] = true;
    if (facts.catalogue && facts_of(*facts.catalogue).is_partial) view["is_partial"] = true;
    return view;
}

}  // namespace

locale_facts locale_of(std::string_view tag) {
    locale_facts facts;
    facts.name = tag;
    facts.numbers = {.thousands = ",", .point = ".", .percent = "%"};
    const auto parsed = parse_language_tag(tag);
    if (!parsed) return facts;
    facts.script = likely_script(*parsed);
    facts.is_right_to_left =
        !facts.script.empty() && right_to_left_scripts.find(facts.script) != std::string_view::npos;
    facts.catalogue = catalogue_of(*parsed);
    if (const locale_row* row = nearest_locale_row(*parsed)) {
        const bool is_western = parsed->whole.find("-nu-latn") != std::string::npos;
        facts.name = row->name;
        if (!parsed->region.empty() && !row->tag.ends_with(parsed->region)) facts.name += " (" + parsed->region + ")";
        facts.digits = is_western ? "latn" : row->digits;
        facts.numbers = number_styles[is_western ? row->western_numbers : row->numbers];
    }
    return facts;
}

number_style style_of(std::string_view language, bool arabic_indic_digits) {
    const locale_facts facts = locale_of(language);
    // The mark after the sign keeps it on the left of the digits.
    if (arabic_indic_digits && facts.digits == "arab" && !facts.numbers.arabic_indic)
        return {.thousands = "\u066c", .point = "\u066b", .percent = "\u066a\u061c", .arabic_indic = true};
    return facts.numbers;
}

language nearest_catalogue(std::string_view wish) { return most_wanted(wish, catalogue_of).value_or(language{}); }

std::optional<std::string> best_match(std::string_view wish, std::span<const std::string> offered) {
    const auto place = most_wanted(wish, [&](const language_tag& tag) { return place_of_match(tag, offered); });
    return place ? std::optional(offered[*place]) : std::nullopt;
}

reader_language reader_of(std::string_view wish, std::span<const std::string> workshop_languages) {
    std::vector<std::string> offered(workshop_languages.begin(), workshop_languages.end());
    if (offered.empty()) offered = catalogue_tags();
    // A workshop in "en-GB" does not also offer "en".
    for (const language_facts& one : languages())
        if (!best_match(one.code, offered)) offered.emplace_back(one.code);
    reader_language reader{best_match(wish, offered).value_or(offered.front()), {}, {}};

    std::vector<std::string> order{reader.tag};
    order.insert(order.end(), workshop_languages.begin(), workshop_languages.end());
    order.emplace_back("en");
    for (const std::string& name : order) {
        const auto tag = parse_language_tag(name);
        if (!tag) continue;
        add_once(reader.texts, name);
        add_once(reader.texts, tag->code);
        const auto catalogue = catalogue_of(*tag);
        if (catalogue && (reader.messages.empty() || !is_complete(reader.messages.back())))
            add_once(reader.messages, *catalogue);
    }
    return reader;
}

std::vector<std::string> document_languages(std::span<const std::string> workshop_languages) {
    std::vector<std::string> all(workshop_languages.begin(), workshop_languages.end());
    const auto lacks_catalogue = [](const std::string& tag) {
        const auto catalogue = locale_of(tag).catalogue;
        return !catalogue || !is_complete(*catalogue);
    };
    if (std::any_of(all.begin(), all.end(), lacks_catalogue) && !best_match("en", all)) all.emplace_back("en");
    return all;
}

language wording_of(const reader_language& reader) {
    for (const language one : reader.messages)
        if (facts_of(one).has_documents) return one;
    return reader.messages.back();
}

std::string wording_tag(const reader_language& reader) {
    const language wording = wording_of(reader);
    return locale_of(reader.tag).catalogue == wording ? reader.tag : std::string(facts_of(wording).code);
}

std::string_view text_in(const local_text& text, std::span<const std::string> keys) {
    for (const std::string& key : keys)
        for (const auto& [language, wording] : text.by_language)
            if (language == key) return wording;
    return text.in("");
}

nlohmann::json locales_json(std::span<const std::string> workshop_languages) {
    auto all = nlohmann::json::object();
    for (const std::string& tag : workshop_languages) {
        if (find_language(tag)) continue;
        all[tag] = locale_json(tag);
        const std::string catalogue = all[tag]["catalogue"];
        if (!catalogue.empty() && !find_language(catalogue)) all[catalogue] = locale_json(catalogue);
    }
    return all;
}

}  // namespace sawt
