#include "agenda_file.hpp"

#include <sawt/locales.hpp>
#include <sawt/merkle.hpp>

#include <algorithm>

namespace sawt {

constexpr std::string_view logo_scheme = "data:image/png;base64,";

std::string host_logo::address() const {
    return std::string(logo_scheme) + to_base64({reinterpret_cast<const std::uint8_t*>(png.data()), png.size()});
}

}  // namespace sawt

namespace sawt::agenda_file {

std::string one_text(const node& from) {
    if (!from.value.is_string()) refuse(from.path, "must be a text");
    const auto& text = from.value.get_ref<const std::string&>();
    if (text.find_first_not_of(" \t\r\n") == std::string::npos) refuse(from.path, "must not be empty");
    if (text.size() > text_bytes_max) refuse(from.path, "is longer than " + std::to_string(text_bytes_max) + " bytes");
    return text;
}

namespace {

// The key that holds the text in this language: its code, or else a variant such as "AR" or "ar-PS". "" if there is
// none.
std::string key_for_language(const nlohmann::json& texts, std::string_view code) {
    if (texts.contains(code)) return std::string(code);
    for (const auto& [key, unused] : texts.items()) {
        std::string base = key.substr(0, key.find_first_of("-_"));
        for (char& letter : base)
            if (letter >= 'A' && letter <= 'Z') letter = static_cast<char>(letter - 'A' + 'a');
        if (base == code) return key;
    }
    return {};
}

}  // namespace

local_text text(const node& from) {
    local_text t;
    if (from.value.is_string()) {
        t.by_language.emplace_back("", one_text(from));
        return t;
    }
    if (!from.value.is_object() || from.value.empty())
        refuse(from.path, R"(must be a text, or texts by language: {"ar":"…","en":"…"})");
    // Our languages in their order first, since the first text is the one shown where a language is missing; then
    // whatever else there is.
    for (const language_facts& known : languages())
        if (const std::string key = key_for_language(from.value, known.code); !key.empty())
            if (const auto one = from.maybe(key)) t.by_language.emplace_back(known.code, one_text(*one));
    for (const auto& member : from.value.items()) {
        const std::string& language = member.key();
        if (find_language(language)) continue;
        if ((language.size() < 2 || language.size() > 8 || !is_id(language)) && canonical_tag(language) != language)
            refuse(from.inside(language), "is not a language code such as \"ar\"");
        // A variant that was read as one of our languages keeps its key only if it names a region.
        const bool is_case_variant = language.size() == 2 &&
            std::any_of(languages().begin(), languages().end(),
                [&](const language_facts& known) { return key_for_language(from.value, known.code) == language; });
        if (!is_case_variant) t.by_language.emplace_back(language, one_text(from.at(language.c_str())));
    }
    return t;
}

local_text text_or_empty(const std::optional<node>& from) { return from ? text(*from) : local_text{}; }

namespace {

void check_text_paths(const node& from) {
    constexpr std::size_t texts_max = 1000;  // 200 options with three texts each, or four lists of 200 lines
    constexpr std::size_t path_bytes_max = 200;
    if (!from.value.is_object() || from.value.size() > texts_max)
        refuse(from.path, "must be an object {…} with at most " + std::to_string(texts_max) + " texts");
    for (const auto& member : from.value.items())
        if (member.key().empty() || member.key().size() > path_bytes_max)
            refuse(from.path, R"(must name each text by a path of at most 200 bytes, such as "options/2/text")");
}

local_text text_by_language(const node& from) {
    if (!from.value.is_object()) refuse(from.path, R"(must be texts by language: {"en":"…"})");
    return text(from);
}

}  // namespace

outdated_texts read_outdated(const node& from) {
    check_text_paths(from);
    outdated_texts all;
    for (const auto& member : from.value.items())
        all.emplace(member.key(), text_by_language({member.value(), from.inside(member.key())}));
    return all;
}

original_languages read_originals(const node& from) {
    constexpr std::size_t code_bytes_max = 35;
    check_text_paths(from);
    original_languages all;
    for (const auto& member : from.value.items()) {
        const auto* code = member.value().get_ptr<const std::string*>();
        if (code == nullptr || !is_id(*code) || code->size() > code_bytes_max)
            refuse(from.inside(member.key()), R"(must be a language code such as "ar")");
        all.emplace(member.key(), *code);
    }
    return all;
}

void change_translations(const node& from, text_translations& all) {
    constexpr std::size_t wordings_max = 10'000, wording_bytes_max = 4000;
    if (!from.value.is_object()) refuse(from.path, "must be an object {…} of translations by the original wording");
    for (const auto& member : from.value.items()) {
        const std::string& wording = member.key();
        if (wording.empty() || wording.size() > wording_bytes_max)
            refuse(from.path, "must name each text by its wording, of at most 4000 bytes");
        if (member.value() == nlohmann::json::object())
            all.erase(wording);
        else
            all[wording] = text_by_language({member.value(), from.inside(wording)});
    }
    if (all.size() > wordings_max) refuse(from.path, "can have at most " + std::to_string(wordings_max) + " texts");
}

std::string workshop_code(const node& from) {
    const auto* code = from.value.get_ptr<const std::string*>();
    if (code == nullptr || code->size() != 6 || code->find_first_not_of("0123456789") != std::string::npos)
        refuse(from.path, R"(must be a workshop's six-digit code as text, such as "482913")");
    return *code;
}

host_logo read_logo(const node& from) {
    // Each PNG begins so, and goes on with its width and its height in four bytes each.
    constexpr std::string_view head("\x89PNG\r\n\x1a\n\0\0\0\rIHDR", 16);
    host_logo logo;
    if (const auto* address = from.value.get_ptr<const std::string*>(); address && address->starts_with(logo_scheme))
        if (const auto bytes = from_base64(std::string_view(*address).substr(logo_scheme.size())))
            logo.png.assign(bytes->begin(), bytes->end());
    if (!logo.png.starts_with(head) || logo.png.size() < head.size() + 8)
        refuse(from.path, "must be a PNG image, written as \"" + std::string(logo_scheme) + "…\"");
    if (logo.png.size() > logo_bytes_max)
        refuse(from.path,
            "is larger than " + std::to_string(logo_bytes_max) + " bytes; the console resizes images automatically");
    for (std::size_t at = head.size(); at < head.size() + 4; ++at) {
        logo.width = logo.width << 8 | static_cast<std::uint8_t>(logo.png[at]);
        logo.height = logo.height << 8 | static_cast<std::uint8_t>(logo.png[at + 4]);
    }
    if (std::min(logo.width, logo.height) == 0 || std::max(logo.width, logo.height) > logo_pixels_max)
        refuse(from.path, "must be 1 to " + std::to_string(logo_pixels_max) + " pixels wide and high");
    return logo;
}

}  // namespace sawt::agenda_file
