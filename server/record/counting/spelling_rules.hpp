// Spellings that count as one word in some languages only. A vote names its languages in the parameter `languages`;
// counting-rules.txt has the rules. Pure.
#pragma once

#include <nlohmann/json_fwd.hpp>

#include <string>

namespace sawt {

class spelling_rules {
public:
    spelling_rules() = default;

    // Ignores what is not a list of texts.
    explicit spelling_rules(const nlohmann::json& languages, bool merges_ta_marbuta = false);

    bool is_empty() const {
        return !(is_turkish_ || is_persian_ || is_hindi_ || is_unspaced_ || merges_ta_marbuta_) && accented_.empty();
    }

    // Whether alef with madda is a letter of its own.
    bool keeps_madda() const { return keeps_madda_; }

    // Before case folding.
    char32_t letter(char32_t c) const;

    // On the finished term.
    std::u32string term(const std::u32string& tidied) const;

private:
    bool drops(char32_t before, char32_t c, char32_t after) const;

    bool is_turkish_ = false, is_only_turkish_ = true, is_persian_ = false, keeps_madda_ = false;
    bool is_hindi_ = false, is_unspaced_ = false, merges_ta_marbuta_ = false;
    std::u32string accented_;
};

}  // namespace sawt
