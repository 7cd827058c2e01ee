#include "server/plain/connection_page.hpp"

#include "server/plain/errand.hpp"
#include "server/plain/shell.hpp"

namespace sawt::plain_form {

net::response connection_page(const net::request& asked, bool is_other_device) {
    address here(asked);
    here.path = asked.path;
    const wording say(here.in);
    const page shown = is_other_device ? page{"reached",
                                             element("h1", {{"class", "counted"}}, say(words::reached_title)) +
                                                 paragraph("", say(words::reached_text))}
                                       : page{"same-computer",
                                             element("h1", {{"class", "kept"}}, say(words::same_computer_title)) +
                                                 paragraph("", say(words::same_computer_text))};
    net::response answer = answer_with(shown, here);
    answer.headers.emplace_back("Cache-Control", "no-store");  // a cached copy would report success on any network
    return answer;
}

net::response dead_link_page(const net::request& asked) {
    address here(asked);
    here.path = code_in("/plain" + asked.path).empty() ? here.path : asked.path;
    const wording say(here.in);
    const std::string html = element("h1", {}, say(words::dead_link_title)) + paragraph("", say(words::dead_link_text));
    net::response answer = answer_with({"dead-link", html, 404}, here);
    answer.headers.emplace_back("Cache-Control", "no-store");
    return answer;
}

}  // namespace sawt::plain_form
