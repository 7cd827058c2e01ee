// Audience questions over HTTP: the console's full list, and asking or upvoting without a socket.
#include "server/api/api.hpp"

#include "server/core/question_frames.hpp"

#include <sawt/canonical.hpp>

namespace sawt::hall {

void api::list_questions(const net::request& asked, room_host* host, const answer& done) {
    const entry_number after = number_in(asked.query, "after").value_or(0);
    host->query([done, after](room_queries& room) {
        done(json_response(core::questions_page(room.visible_to(disclosure::audience::assistant), after)));
    });
}

void api::post_question(const net::request& asked, room_host* host, const answer& done) {
    if (asked.body.size() > json_limits{}.bytes_max)
        return done(error(400, "bad-message", asked, "the body must have at most 64 KiB"));
    std::string token = voter_token(asked, *host);
    if (token.empty()) return done(error(401, "wrong-token", asked));
    core::message says = core::read_message(asked.body);
    auto* request = std::get_if<core::question_request>(&says);
    if (request == nullptr) {
        const auto* wrong = std::get_if<core::bad_message>(&says);
        return done(error(400, "bad-message", asked, wrong != nullptr ? wrong->problem : "type must be ask or upvote"));
    }
    host->visit(std::move(token), std::move(*request), language_of(asked),
        [done](std::string text) { done(json_response(std::move(text))); });
}

}  // namespace sawt::hall
