// Reads and writes the pictures and the branding of an agenda. Only the syntax is checked: the files are not in the
// log.
#include "agenda_file.hpp"

namespace sawt {

namespace agenda_file {

namespace {

bool is_lower_hex(std::string_view text, std::size_t digits) {
    return text.size() == digits && text.find_first_not_of("0123456789abcdef") == std::string_view::npos;
}

std::string image_hash(const node& from) {
    if (!from.value.is_string() || !is_lower_hex(from.value.get_ref<const std::string&>(), 64))
        refuse(from.path, "must be the SHA-256 of an uploaded image: 64 lower-case hexadecimal digits");
    return from.value.get<std::string>();
}

picture_ref picture_fields(const node& from) {
    return {image_hash(from.at("full")), image_hash(from.at("small")),
        static_cast<std::uint32_t>(from.at("w").whole(1, picture_pixels_max)),
        static_cast<std::uint32_t>(from.at("h").whole(1, picture_pixels_max)), text_or_empty(from.maybe("alt"))};
}

picture_ref read_branding_logo(const node& from) {
    from.is_object_of({"full", "small", "w", "h", "alt", "backdrop"});
    picture_ref logo = picture_fields(from);
    if (const auto backdrop = from.maybe("backdrop")) logo.backdrop = backdrop->one_of({"light", "dark", "any"});
    return logo;
}

}  // namespace

picture_ref read_picture(const node& from) {
    from.is_object_of({"full", "small", "w", "h", "alt"});
    return picture_fields(from);
}

branding read_branding(const node& from) {
    from.is_object_of({"accent", "logos"});
    branding look;
    if (const auto accent = from.maybe("accent")) {
        if (accent->value.is_string()) look.accent = accent->value.get<std::string>();
        for (char& c : look.accent)
            if (c >= 'A' && c <= 'F') c = static_cast<char>(c - 'A' + 'a');
        if (!look.accent.starts_with('#') || !is_lower_hex(look.accent.substr(1), 6))
            refuse(accent->path, "must be a colour such as \"#0b6e4f\"");
    }
    if (const auto logos = from.maybe("logos"))
        for (std::size_t i = 0; i < logos->is_list(logos_max).value.size(); ++i)
            look.logos.push_back(read_branding_logo(logos->element(i)));
    return look;
}

}  // namespace agenda_file

nlohmann::json to_json(const picture_ref& picture) {
    nlohmann::json file{{"full", picture.full}, {"small", picture.small}, {"w", picture.width}, {"h", picture.height}};
    if (!picture.alt.empty()) file["alt"] = to_json(picture.alt);
    if (!picture.backdrop.empty()) file["backdrop"] = picture.backdrop;
    return file;
}

nlohmann::json to_json(const branding& look) {
    nlohmann::json file = nlohmann::json::object();
    if (!look.accent.empty()) file["accent"] = look.accent;
    for (const picture_ref& logo : look.logos) file["logos"].push_back(to_json(logo));
    return file;
}

}  // namespace sawt
