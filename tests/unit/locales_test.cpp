// Language tags, what CLDR says about them, and which texts and messages a reader gets.
#include <sawt/locales.hpp>

#include "tests/catch.hpp"

#include <nlohmann/json.hpp>

using namespace sawt;

namespace {

using tag_list = std::vector<std::string>;

tag_list catalogues_for_reader(std::string_view wish, const tag_list& workshop) {
    tag_list codes;
    for (const language one : reader_of(wish, workshop).messages) codes.emplace_back(facts_of(one).code);
    return codes;
}

std::string number_in(std::string_view tag, const rational& value, bool arabic_indic = false) {
    return written(to_decimal(value), style_of(tag, arabic_indic));
}

}  // namespace

TEST_CASE("a well-formed language tag has one spelling") {
    for (const char* tag : {"ar", "ckb", "pt-BR", "es-419", "zh-Hant-TW", "de-CH-1996", "fa-u-nu-latn", "qaa-x-a"})
        CHECK(canonical_tag(tag) == tag);
    CHECK(canonical_tag("ZH_hant_tw") == "zh-Hant-TW");
    for (const char* text : {"", "a", "Turkish", "tr-", "-tr", "tr--TR", "tr TR", "12", "tr-u", "tr-x", "tr-TR-TR",
             "../tr", "tr\"", "türk", "x-own", "en-abcdefghi", "en-aaaaaaaa-bbbbbbbb-cccccccc-dddddddd"}) {
        INFO(text);
        CHECK_FALSE(canonical_tag(text));
    }
}

TEST_CASE("direction follows the script") {
    for (const char* tag : {"ar-MA", "fa", "ur", "he", "ckb", "dv", "pa-PK", "pa-Arab", "qaa-Hebr"})
        CHECK(locale_of(tag).is_right_to_left);
    for (const char* tag : {"tr", "hi", "pa", "ar-Latn", "qaa", "not a tag"})
        CHECK_FALSE(locale_of(tag).is_right_to_left);
}

TEST_CASE("numbers are written as the language writes them") {
    CHECK(number_in("hi", 1'500'000) == "15,00,000");
    CHECK(number_in("fa", rational(30'001, 2)) == "۱۵٬۰۰۰٫۵");
    CHECK(number_in("fa-u-nu-latn", 15'000) == "15,000");
    CHECK(number_in("bn", 90) == "৯০");
    CHECK(number_in("de", rational(30'001, 2)) == "15.000,5");
    CHECK(number_in("es-MX", rational(3, 2)) == "1.5");
    CHECK(number_in("qaa", rational(30'001, 2)) == "15,000.5");
    CHECK(style_of("tr", false).percent_before == "%");
    CHECK(style_of("tr", false).percent.empty());
}

TEST_CASE("the setting for Arabic-Indic digits affects Arabic alone") {
    CHECK(number_in("ar-PS", 12) == "12");
    CHECK(number_in("ar-PS", 12, true) == "١٢");
    CHECK(number_in("ur", 12, true) == "12");
    CHECK(number_in("fa", 12, true) == "۱۲");
}

TEST_CASE("a reader chooses among the workshop's languages and the complete ones") {
    const tag_list workshop{"am", "zh-Hans", "pt-BR", "en-GB"};
    CHECK(reader_of("zh-CN", workshop).tag == "zh-Hans");
    CHECK(reader_of("zh-TW", workshop).tag == "am");
    CHECK(reader_of("pt-PT", workshop).tag == "pt-BR");
    CHECK(reader_of("en", workshop).tag == "en-GB");
    CHECK(reader_of("de, fr;q=0.5", workshop).tag == "fr");
    CHECK(reader_of("de, fr;q=0.5", {}).tag == "de");
    CHECK(reader_of("ja", {}).tag == "ar");
}

TEST_CASE("messages fall back to the workshop's other languages, and then to English") {
    CHECK(catalogues_for_reader("am", {"am"}) == tag_list{"en"});
    CHECK(catalogues_for_reader("am", {"ar", "am", "en"}) == tag_list{"ar"});
    CHECK(catalogues_for_reader("am", {"am", "sw", "fr"}) == tag_list{"sw", "fr"});
    CHECK(catalogues_for_reader("pt", {"pt-BR"}) == tag_list{"pt", "en"});
    CHECK(catalogues_for_reader("zh-Hant", {"zh-Hant"}) == tag_list{"en"});
    CHECK(reader_of("fr", tag_list{"pt-BR", "ar"}).texts == tag_list{"fr", "pt-BR", "pt", "ar", "en"});
}

TEST_CASE("pages are told only about the languages that they were not built with") {
    CHECK(locales_json(tag_list{"ar", "en", "fr", "es"}).empty());
    const nlohmann::json told = locales_json(tag_list{"ar", "pt-AO", "he"});
    CHECK(told.size() == 3);
    CHECK(told["pt-AO"]["catalogue"] == "pt");
    CHECK(told["pt"]["point"] == ",");
    CHECK(told["he"]["direction"] == "rtl");
    CHECK(told["he"]["catalogue"].get<std::string>().empty());
}
