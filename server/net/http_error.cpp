#include "server/net/http_error.hpp"

#include <iterator>

namespace sawt::net {

namespace {

struct row {
    transport_error what;
    unsigned status;
    std::string_view reason;
};

constexpr row table[]{
    {transport_error::bad_request, 400, "bad-request"},
    {transport_error::no_host, 400, "bad-host"},
    {transport_error::bad_upgrade, 400, "bad-upgrade"},
    {transport_error::wrong_version, 426, "wrong-version"},
    {transport_error::foreign_origin, 403, "wrong-origin"},
    {transport_error::foreign_host, 421, "wrong-host"},
    {transport_error::request_timeout, 408, "request-timeout"},
    {transport_error::body_too_big, 413, "too-big"},
    {transport_error::no_expectation, 417, "bad-expectation"},
    {transport_error::head_too_big, 431, "head-too-big"},
    {transport_error::no_answer, 500, "no-answer"},
    {transport_error::full, 503, "full"},
};

// The texts of the books hold nothing that JSON or HTML would have to escape.
std::string json_of(std::string_view reason, std::string_view text) {
    return std::string(R"({"error":{"reason":")").append(reason).append(R"(","text":")").append(text).append(R"("}})");
}

std::string page_of(std::string_view text, language in, bool has_way_on) {
    const language_facts& facts = facts_of(in);
    std::string page = R"(<!doctype html><html lang=")";
    page.append(facts.code).append(facts.is_right_to_left ? R"(" dir="rtl">)" : R"(">)");
    page.append(R"(<meta charset="utf-8"><meta name="viewport" content="width=device-width"><title>Sawt · صوت</title>)")
        .append("<style>body{font:1.4em/1.7 sans-serif;max-width:20em;margin:15vh auto;padding:0 1em}</style><p>")
        .append(text)
        .append(has_way_on ? R"(</p><p><a href="/">Sawt · صوت</a></p></html>)" : "</p></html>");
    return page;
}

}  // namespace

response error_response(transport_error what, std::string_view accept_language, bool for_people) {
    const row* found = std::begin(table);
    for (const auto& one : table)
        if (one.what == what) found = &one;
    response answer;
    answer.status = found->status;
    language in = nearest_catalogue(accept_language);
    if (find_text(found->reason, in).empty()) in = wanted_language("en");
    const std::string_view text = find_text(found->reason, in);
    answer.body = for_people ? page_of(text, in, what != transport_error::foreign_host) : json_of(found->reason, text);
    if (for_people) {
        answer.type = "text/html; charset=utf-8";
        answer.headers.emplace_back(
            "Content-Security-Policy", "default-src 'none'; style-src 'unsafe-inline'; frame-ancestors 'none'");
    }
    if (what == transport_error::full) answer.headers.emplace_back("Retry-After", "2");
    if (what == transport_error::wrong_version) answer.headers.emplace_back("Sec-WebSocket-Version", "13");
    return answer;
}

}  // namespace sawt::net
