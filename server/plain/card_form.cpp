#include "server/plain/card_form.hpp"

#include "server/net/typed_address.hpp"

namespace sawt::plain_form {

std::string card_digits(std::string_view typed) {
    constexpr std::string_view fragment = "#card=";
    if (const std::size_t found = typed.find(fragment); found != std::string_view::npos)
        typed.remove_prefix(found + fragment.size());
    std::string digits = net::with_latin_digits(typed);
    std::erase_if(digits, [](char c) { return c < '0' || c > '9'; });
    return digits;
}

std::string card_problem_text(const wording& say, std::string_view problem, std::size_t digits_typed) {
    if (digits_typed != card_length)
        return say(words::card_length,
            {{"all", say.number(card_length)}, {"count", say.number(static_cast<std::int64_t>(digits_typed))}});
    if (problem == "card-used") return say(words::card_used);
    if (problem == "card-revoked") return say(words::card_revoked);
    if (problem == "too-many-cards") return say(words::card_busy);
    if (problem == "wrong-card") return say(words::card_wrong);
    return say(words::card_not_saved);
}

page card_page(const wording& say, const address& here, const card_form& form) {
    const std::string input = tag(
        "input", {{"type", "tel"}, {"name", "card"}, {"value", form.typed}, {"dir", "ltr"}, {"autocomplete", "off"}});
    const std::string label = say(words::card_label, {{"all", say.number(card_length)}});
    const std::string fields_and_buttons = hidden("key", form.key) + hidden("form", "card") +
        element("label", {{"class", "ask"}}, label + input) +
        button("button act", "do", "claim", say(words::card_use)) +
        button("button soft", "do", "watch", say(words::card_watch));
    return {"card",
        element("h1", {}, say(words::card_title)) + paragraph("soft", say(words::card_hint_typed)) +
            paragraph("refused", form.problem) + form_to(here.to(), fields_and_buttons)};
}

}  // namespace sawt::plain_form
