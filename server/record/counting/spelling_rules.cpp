#include "spelling_rules.hpp"

#include <nlohmann/json.hpp>

#include <array>
#include <string_view>

namespace sawt {

namespace {

struct optional_accents {
    std::string_view language;
    std::u32string_view letters;
};

constexpr std::array<optional_accents, 5> accents_by_language{
    {{"es", U"áéíóúü"}, {"fr", U"àâçèéêëîïôùû"}, {"it", U"àèéìòù"}, {"pt", U"àáâãçéêíóôõú"}, {"el", U"άέήίόύώΐΰ"}}};
constexpr std::u32string_view with_accents = U"àáâãçèéêëìíîïòóôõùúûüάέήίόύώΐΰ",
                              without_accents = U"aaaaceeeeiiiioooouuuuαεηιουωϊϋ";

constexpr char32_t heh = 0x0647, ta_marbuta = 0x0629;

bool is_arabic_letter(char32_t c) { return c >= 0x0621 && c <= 0x06D3; }
bool is_han_or_kana(char32_t c) { return (c >= 0x3041 && c <= 0x30FF) || (c >= 0x3400 && c <= 0x9FFF); }

}  // namespace

spelling_rules::spelling_rules(const nlohmann::json& languages, bool merges_ta_marbuta)
    : merges_ta_marbuta_(merges_ta_marbuta) {
    if (!languages.is_array()) return;
    bool has_arabic = false, has_vietnamese = false;
    for (const nlohmann::json& tag : languages) {
        if (!tag.is_string()) continue;
        const auto& whole = tag.get_ref<const std::string&>();
        const std::string code = whole.substr(0, whole.find('-'));
        (code == "tr" || code == "az" ? is_turkish_ : is_only_turkish_) = code == "tr" || code == "az";
        is_persian_ = is_persian_ || code == "fa" || code == "ur";
        has_arabic = has_arabic || code == "ar";
        keeps_madda_ = keeps_madda_ || (is_persian_ && !has_arabic);
        is_hindi_ = is_hindi_ || code == "hi";
        is_unspaced_ = is_unspaced_ || code == "zh" || code == "ja";
        has_vietnamese = has_vietnamese || code == "vi";
        for (const optional_accents& one : accents_by_language)
            if (one.language == code) accented_ += one.letters;
    }
    if (has_vietnamese) accented_.clear();
}

char32_t spelling_rules::letter(char32_t c) const {
    constexpr char32_t dotted_capital = 0x0130, dotless = 0x0131;
    if (is_turkish_ && c == dotted_capital) return 'i';
    if (is_turkish_ && (c == 'I' || c == dotless)) return is_only_turkish_ ? dotless : U'i';
    if (is_persian_ && c >= 0x06C0 && c <= 0x06C2) return heh;
    if (is_hindi_ && c == 0x0901) return 0x0902;  // candrabindu as anusvara
    if (is_hindi_ && c >= 0x0966 && c <= 0x096F) return '0' + (c - 0x0966);
    return c;
}

bool spelling_rules::drops(char32_t before, char32_t c, char32_t after) const {
    constexpr char32_t nukta = 0x093C;
    constexpr std::u32string_view of_loan_words = U"\u0915\u0916\u0917\u091C\u092B";
    if (c == nukta) return is_hindi_ && of_loan_words.find(before) != std::u32string_view::npos;
    if (c != ' ') return false;
    return (is_persian_ && is_arabic_letter(before) && is_arabic_letter(after)) ||
        (is_unspaced_ && is_han_or_kana(before) && is_han_or_kana(after));
}

std::u32string spelling_rules::term(const std::u32string& tidied) const {
    std::u32string kept;
    for (std::size_t i = 0; i < tidied.size(); ++i) {
        const char32_t c = tidied[i], before = kept.empty() ? U' ' : kept.back();
        if (drops(before, c, tidied[i + 1])) continue;
        if (merges_ta_marbuta_ && c == heh && is_arabic_letter(before) && !is_arabic_letter(tidied[i + 1])) {
            kept += ta_marbuta;
            continue;
        }
        const bool is_optional = accented_.find(c) != std::u32string::npos && (c != U'ü' || before == 'g');
        kept += is_optional ? without_accents[with_accents.find(c)] : c;
    }
    return kept;
}

}  // namespace sawt
