#include <sawt/languages.hpp>

#include <algorithm>
#include <cstdlib>
#include <string>

namespace sawt {

namespace {

#include "languages.inc"  // `all`, made from the books of words

// The language that one part of a list names, and how much it is wanted: "fr-CA;q=0.7".
std::pair<std::optional<language>, double> read_wish(std::string_view part) {
    part.remove_prefix(std::min(part.find_first_not_of(" \t"), part.size()));
    std::string code(part.substr(0, part.find_first_of("-_; \t")));
    for (char& c : code)
        if (c >= 'A' && c <= 'Z') c = static_cast<char>(c - 'A' + 'a');
    const auto weight = part.find("q=");
    return {find_language(code),
        weight == std::string_view::npos ? 1 : std::strtod(std::string(part.substr(weight + 2)).c_str(), nullptr)};
}

}  // namespace

std::span<const language_facts> languages() { return std::span(all).first(complete_count); }

std::span<const language_facts> catalogues() { return all; }

bool is_complete(language one) { return static_cast<std::size_t>(one) < complete_count; }

const language_facts& facts_of(language one) { return all[static_cast<std::size_t>(one)]; }

std::vector<std::string_view> language_codes() {
    std::vector<std::string_view> codes;
    for (const language_facts& one : languages()) codes.push_back(one.code);
    return codes;
}

std::optional<language> find_language(std::string_view code) {
    for (std::size_t i = 0; i < complete_count; ++i)
        if (all[i].code == code) return static_cast<language>(i);
    return std::nullopt;
}

language wanted_language(std::string_view wish) {
    language best{};
    double best_weight = 0;
    while (!wish.empty()) {
        const auto end = std::min(wish.find(','), wish.size());
        const auto [one, weight] = read_wish(wish.substr(0, end));
        wish.remove_prefix(std::min(end + 1, wish.size()));
        if (!one || !(weight > best_weight)) continue;
        best = *one;
        best_weight = weight;
    }
    return best;
}

// The table has a digit for each whole number below 100 and for each pair of last digits above, the same again for
// numbers with decimals, and one for whole millions (web/build/tables.mjs).
plural plural_of(const decimal& shown, language in) {
    constexpr std::size_t with_decimals = 200, millions = 400;
    const std::string& whole = shown.whole;
    const auto last_two =
        static_cast<std::size_t>(std::stoul(whole.size() > 2 ? whole.substr(whole.size() - 2) : whole));
    std::size_t place = last_two + (whole.size() > 2 ? 100 : 0);
    if (!shown.part.empty())
        place += with_decimals;
    else if (whole.size() > 6 && whole.find_last_not_of('0') < whole.size() - 6)
        place = millions;
    return static_cast<plural>(facts_of(in).plural_forms[place] - '0');
}

}  // namespace sawt
