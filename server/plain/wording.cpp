#include "server/plain/wording.hpp"

#include "server/core/refusal_text.hpp"

namespace sawt::plain_form {

namespace {

const json nothing;

std::string filled(const char* said, wording::filling with) {
    std::string html = escaped(said);
    for (const auto& [name, inside] : with) {
        const std::string hole = "{" + std::string(name) + "}";
        for (auto found = html.find(hole); found != html.npos; found = html.find(hole, found + inside.size()))
            html.replace(found, hole.size(), inside);
    }
    return html;
}

}  // namespace

const json& at(const json& object, std::string_view name) {
    const auto found = object.find(name);
    return found == object.end() ? nothing : *found;
}

std::string text_at(const json& object, const std::string& name) {
    const json& found = at(object, name);
    return found.is_string() ? found.get<std::string>() : std::string{};
}

std::int64_t whole_at(const json& object, const std::string& name, std::int64_t otherwise) {
    const json& found = at(object, name);
    return found.is_number_integer() ? found.get<std::int64_t>() : otherwise;
}

const json& with_id(const json& list, std::string_view id) {
    for (const json& one : list)
        if (text_at(one, "id") == id) return one;
    return nothing;
}

std::string tag(std::string_view name, attributes with) {
    std::string html = "<" + std::string(name);
    for (const attribute& one : with)
        if (one.is_there) html.append(" ").append(one.name).append("=\"").append(escaped(one.value)).append("\"");
    return html + ">";
}

std::string element(std::string_view name, attributes with, std::string_view inside) {
    return tag(name, with).append(inside).append("</").append(name).append(">");
}

std::string paragraph(std::string_view look, std::string_view inside) {
    if (inside.empty()) return {};
    return element("p", {{"class", look, !look.empty()}, {"role", "alert", look == "refused"}}, inside);
}

std::string hidden(std::string_view name, std::string_view value) {
    return tag("input", {{"type", "hidden"}, {"name", name}, {"value", value}});
}

wording::wording(language spoken, bool arabic_indic_digits)
    : in_(spoken), style_(style_of(facts_of(spoken).code, arabic_indic_digits)) {}

std::string wording::operator()(saying what, filling with) const {
    return filled(what[static_cast<std::size_t>(in_)][0], with);
}

std::string wording::counted(saying what, std::int64_t n) const {
    const plural_forms& forms = what[static_cast<std::size_t>(in_)];
    const char* const form = forms[static_cast<std::size_t>(plural_of(to_decimal(rational(n)), in_))];
    return filled(form != nullptr ? form : forms[0], {{"n", number(n)}});
}

std::string wording::text(const json& given) const {
    if (given.is_string()) return exporting::bdi(exporting::without_directions(given.get<std::string>()));
    if (!given.is_object() || given.empty()) return {};
    const json& own = at(given, std::string(facts_of(in_).code));
    if (!own.is_string()) return text(given.front());
    // In the page's direction, also where it begins with a name in other letters.
    return escaped(exporting::without_directions(own.get<std::string>()));
}

std::string wording::bare_text(const json& given) const {
    if (given.is_string()) return exporting::without_directions(given.get<std::string>());
    if (!given.is_object() || given.empty()) return {};
    const json& own = at(given, std::string(facts_of(in_).code));
    return bare_text(own.is_string() ? own : given.front());
}

std::string wording::number(std::int64_t n) const { return in_digits(std::to_string(n), style_); }

std::string wording::amount(const json& exact) const {
    const auto value = parse_rational(exact.is_string() ? exact.get<std::string>() : exact.dump());
    return value ? written(to_decimal(*value), style_) : std::string{};
}

std::string wording::refusal(std::string_view reason) const { return escaped(core::text_for_reason(reason, in_)); }

}  // namespace sawt::plain_form
