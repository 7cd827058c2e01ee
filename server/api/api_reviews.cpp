// The routes that list a review's decisions, and record one of them in the plan that it reviews.
#include "server/api/api.hpp"

#include "server/platform/clock.hpp"
#include "server/record/plan/reviews.hpp"

#include <sawt/canonical.hpp>

#include <nlohmann/json.hpp>

#include <algorithm>

namespace sawt::hall {

namespace {

std::int64_t utc_offset_of(const room_host& review) {
    return platform::local_offset(review.named().activity.last_close_at);
}

struct decision_request {
    std::string review, subject, check, reason;
    bool accepts = false;
};

std::optional<decision_request> decision_request_in(const net::request& asked) {
    const auto body = parse_json(asked.body);
    const auto review = text_in_body(asked, "review"), subject = text_in_body(asked, "subject"),
               check = text_in_body(asked, "check");
    if (!body || !review || !subject || !check || !body->value("accept", nlohmann::json()).is_boolean())
        return std::nullopt;
    return decision_request{
        *review, *subject, *check, text_in_body(asked, "reason").value_or(""), body->at("accept").get<bool>()};
}

// Nothing unless the review still has that decision, from the vote with that check code.
std::optional<act> decision_command(const std::vector<review_decision>& decisions, const decision_request& wanted) {
    const auto found = std::ranges::find(decisions, wanted.subject, &review_decision::subject);
    if (found == decisions.end() || found->check != wanted.check) return std::nullopt;
    nlohmann::json set{{"decide", planning::decision_json(*found)}, {"reason", wanted.reason}};
    set["decide"]["accept"] = wanted.accepts;
    act command;
    command.what = deed::plan_register;
    command.set = canonical(set).value_or("");
    command.is_from_review = true;
    return command;
}

}  // namespace

void api::list_decisions(const net::request& /*asked*/, room_host* host, const answer& done) {
    host->query([done, offset = utc_offset_of(*host)](room_queries& room) {
        nlohmann::json list = nlohmann::json::array();
        for (const review_decision& one : room.visible_to(disclosure::audience::organiser).review_decisions(offset))
            list.push_back(planning::decision_json(one));
        done(json_response(nlohmann::json{{"decisions", std::move(list)}}.dump()));
    });
}

void api::record_decision(const net::request& asked, room_host* host, const answer& done) {
    const auto request = decision_request_in(asked);
    if (!request) return done(error(400, "bad-message", asked, "the body needs review, subject, check and accept"));
    rooms_.make_list([this, asked, done, wanted = *request, plan = host->shared_from_this()] {
        const auto review = rooms_.find(wanted.review);
        if (review != nullptr && !may_reach(asked, *review)) return done(error(403, "no-access", asked));
        if (review == nullptr || review->named().review_of != plan->code())
            return done(error(404, "unknown-workshop", asked));
        if (review->has_stopped()) return done(error(503, "workshop-stopped", asked));
        review->query([asked, done, wanted, plan, offset = utc_offset_of(*review)](room_queries& room) {
            auto command =
                decision_command(room.visible_to(disclosure::audience::organiser).review_decisions(offset), wanted);
            if (!command) return done(error(409, "overtaken", asked));
            answer_command(asked, *plan, *std::move(command), done);
        });
    });
}

}  // namespace sawt::hall
