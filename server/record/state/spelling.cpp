#include "server/record/state/spelling.hpp"

#include "server/record/counting/word_terms.hpp"
#include "server/record/utf8.hpp"

#include <algorithm>
#include <string>
#include <vector>

namespace sawt {

namespace {

std::u32string letters_in(std::string_view text) {
    std::u32string letters;
    for (auto next = first_character(text); next.bytes > 0; next = first_character(text)) {
        letters += next.value;
        text.remove_prefix(next.bytes);
    }
    return letters;
}

// Normalised, except for those with a digit: signs such as % belong to the number.
std::vector<std::string> comparable_words(std::string_view text) {
    std::vector<std::string> words;
    for (std::size_t from = 0; from < text.size();) {
        const std::size_t to = std::min(text.find_first_of(" \n", from), text.size());
        const std::string_view word = text.substr(from, to - from);
        const std::string term = term_of(word).value_or("");
        if (term.find_first_of("0123456789") != std::string::npos)
            words.push_back("0" + std::string(word));
        else if (!term.empty())
            words.push_back(term);
        from = to + 1;
    }
    return words;
}

bool may_have_typo(const std::string& word) {
    constexpr char32_t first_ideograph = 0x2E80;
    const std::u32string letters = letters_in(word);
    return !word.starts_with('0') && *std::max_element(letters.begin(), letters.end()) < first_ideograph;
}

}  // namespace

bool is_typo_of(std::string_view before, std::string_view after) {
    const std::u32string old_letters = letters_in(before), new_letters = letters_in(after);
    std::u32string_view a = old_letters, b = new_letters;
    if (std::max(a.size(), b.size()) < 4) return false;
    for (; !a.empty() && !b.empty() && a.front() == b.front(); b.remove_prefix(1)) a.remove_prefix(1);
    for (; !a.empty() && !b.empty() && a.back() == b.back(); b.remove_suffix(1)) a.remove_suffix(1);
    const bool is_swap = a.size() == 2 && b.size() == 2 && a[0] == b[1] && a[1] == b[0];
    return is_swap || (a.size() <= 1 && b.size() <= 1);
}

bool differs_only_in_spelling(std::string_view before, std::string_view after) {
    const std::vector<std::string> old_words = comparable_words(before), new_words = comparable_words(after);
    if (old_words.empty()) return before == after;
    return std::equal(old_words.begin(), old_words.end(), new_words.begin(), new_words.end(),
        [](const std::string& a, const std::string& b) {
            return a == b || (may_have_typo(a) && may_have_typo(b) && is_typo_of(a, b));
        });
}

}  // namespace sawt
