#include "server/plain/shell.hpp"

#include "server/net/static_site.hpp"
#include "server/net/typed_address.hpp"
#include "server/plain/errand.hpp"
#include "server/plain/style.hpp"

#include <sawt/merkle.hpp>

#include <algorithm>

namespace sawt::plain_form {

namespace {

constexpr std::string_view policy =
    "default-src 'none'; style-src 'self'; img-src 'self' data:; form-action 'self'; base-uri 'none'; frame-ancestors 'none'";

std::string other_languages(const address& here, const json& welcomed_with) {
    const bool has_other =
        !std::ranges::all_of(here.languages, [](const auto& tag) { return find_language(tag).has_value(); });
    const json offered = has_other ? json(here.languages) : welcomed_with;
    std::string html;
    for (const json& one : offered.empty() ? json(language_codes()) : offered)
        if (const auto& tag = one.get_ref<const std::string&>(); tag != here.in.tag)
            html +=
                element("a", {{"href", here.same_but("lang", tag)}, {"lang", tag}}, escaped(locale_of(tag).name)) + " ";
    return html;
}

page code_page(const address& here, const std::string& typed, const std::string& problem, unsigned status) {
    const wording say(here.in);
    const std::string input = tag("input",
        {{"type", "tel"}, {"name", "code"}, {"value", typed}, {"class", "code"}, {"dir", "ltr"},
            {"autocomplete", "off"}});
    return {"code",
        element("h1", {}, say(words::code_title)) + paragraph("refused", problem) +
            element("form", {{"action", "/plain"}},
                hidden("lang", field(here.query, "lang")) + hidden("long", field(here.query, "long")) +
                    element("label", {{"class", "ask"}}, say(words::code_hint) + input) +
                    button("button act", "", "", say(words::code_go))),
        status};
}

}  // namespace

bool has_address(std::string_view path) { return path == "/plain" || path.starts_with("/plain/"); }

std::string code_in(std::string_view path) {
    constexpr std::string_view start = "/plain/";
    if (!path.starts_with(start)) return {};
    path.remove_prefix(start.size());
    return std::string(path.size() == 6 && path.find_first_not_of("0123456789") == path.npos ? path : "");
}

net::response without_code(const net::request& asked) {
    if (asked.path == style_path) {
        net::response r;
        r.type = "text/css; charset=utf-8";
        r.headers.emplace_back("Cache-Control", "public, max-age=31536000, immutable");
        r.fixed = style_sheet();
        return r;
    }
    address here(asked);
    const std::string typed = field(here.query, "code");
    const std::string meant = "/plain" + net::meant_address(typed.empty() ? asked.path : typed).value_or("");
    if (code_in(meant).empty())
        return answer_with(code_page(here, typed, typed.empty() ? "" : wording(here.in)(words::code_short), 200), here);
    here.path = meant;
    return see_other(here.to());
}

net::response turned_away(const net::request& asked, unsigned status, std::string_view reason) {
    const address here(asked);
    const wording say(here.in);
    if (reason == "unknown-workshop")
        return answer_with(code_page(here, code_in(asked.path), say.refusal(reason), status), here);
    const bool passes = (status == 503 || status == 429) && reason != "workshop-stopped";
    page shown{"away",
        paragraph(passes ? "kept" : "refused", reason == "not-saving" ? say(words::not_saving) : say.refusal(reason)),
        status};
    // Who guesses codes has had no paper.
    if (passes && asked.method == "POST" && reason != "too-many-codes" && !is_too_big(asked.body)) {
        std::string kept;
        for (const auto& [name, value] : read_fields(asked.body)) kept += hidden(name, value);
        shown.html = paragraph("kept", say(words::send_again)) +
            form_to(here.to(here.query), kept + button("button act", "", "", say(words::try_again)));
    } else {
        shown.html += link("button", here.to(), say(words::try_again));
        if (passes) shown.next = here.to(here.query);
        shown.next_s = reason == "too-many-codes" ? 60 : 15;
    }
    net::response r = answer_with(shown, here);
    if (passes) r.headers.emplace_back("Retry-After", std::to_string(shown.next_s));
    return r;
}

address::address(const net::request& asked, std::span<const std::string> workshop_languages)
    : path(code_in(asked.path).empty() ? "/plain" : asked.path),
      in(reader_of(net::language_wish(asked), workshop_languages)),
      languages(workshop_languages.begin(), workshop_languages.end()),
      is_https(asked.secure || asked.public_origin.starts_with("https://")) {
    const fields given = read_fields(asked.query);
    for (const char* name : {"code", "long", "table", "still", "item", "last", "show"})
        query[name] = field(given, name);
    // Only a language that was chosen goes along, since the default may differ once the workshop is known.
    if (const auto chosen = canonical_tag(field(given, "lang"))) query["lang"] = *chosen;
}

std::string address::to(fields more) const {
    for (const char* name : {"lang", "long", "table", "still"}) more.emplace(name, field(query, name));
    return path + to_query(more);
}

std::string address::images() const { return "/api/workshops/" + code_in(path) + "/images/"; }

std::string address::same_but(const std::string& name, std::string_view value) const {
    fields other = query;
    other[name] = value;
    return to(std::move(other));
}

net::response answer_with(const page& shown, const address& here, const json& workshop) {
    static const std::string style = std::string(style_path) + "?" + to_hex(sha256(style_sheet())).substr(0, 8);
    const wording say(here.in);
    std::string head = R"(<meta charset="utf-8"><meta name="viewport" content="width=device-width,initial-scale=1">)"
                       R"(<meta name="robots" content="noindex"><link rel="icon" href="data:,">)" +
        element("title", {}, say(words::sawt)) + tag("link", {{"rel", "stylesheet"}, {"href", style}});
    std::string foot = shown.foot;
    if (!shown.next.empty()) {
        // A screen reader begins anew with each refresh, so it can be stopped.
        if (field(here.query, "still").empty()) {
            head += tag(
                "meta", {{"http-equiv", "refresh"}, {"content", std::to_string(shown.next_s) + ";url=" + shown.next}});
            foot += link("", here.same_but("still", "1"), say(words::hold_still));
        } else {
            foot += link("", shown.next, say(words::to_now)) + link("", here.same_but("still", ""), say(words::go_on));
        }
    }
    std::string title = element("b", {}, workshop.is_null() ? say(words::sawt) : say.text(at(workshop, "title")));
    if (at(workshop, "sample") == true)
        title += element(
            "span", {{"class", "pill"}}, say(at(workshop, "rehearsal") == true ? words::rehearsal : words::sample));
    net::response r;
    r.status = shown.status;
    r.type = "text/html; charset=utf-8";
    r.headers.emplace_back("Content-Security-Policy", policy);
    r.headers.emplace_back("X-Frame-Options", "DENY");  // for those that know no policy
    r.body = "<!DOCTYPE html>" +
        element("html",
            {{"lang", facts_of(here.in.messages.front()).code},
                {"dir", locale_of(here.in.tag).is_right_to_left ? "rtl" : "ltr"}},
            element("head", {}, head) +
                element("body", {},
                    element("header", {}, title + other_languages(here, at(workshop, "languages"))) +
                        element("main", {{"data-view", shown.view}}, shown.html) + element("footer", {}, foot)));
    return r;
}

net::response see_other(std::string where) {
    net::response r;
    r.status = 303;
    r.type.clear();
    r.headers.emplace_back("Location", std::move(where));
    return r;
}

std::string link(std::string_view look, std::string_view where, std::string_view label) {
    return element("a", {{"href", where}, {"class", look, !look.empty()}}, label) + " ";
}

std::string button(std::string_view look, std::string_view name, std::string_view value, std::string_view label) {
    return element("button",
        {{"type", "submit"}, {"class", look}, {"name", name, !name.empty()}, {"value", value, !name.empty()}}, label);
}

std::string form_to(std::string_view where, std::string_view inside) {
    return element("form", {{"method", "post"}, {"action", where}}, inside);
}

}  // namespace sawt::plain_form
