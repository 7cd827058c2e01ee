// The encrypted channel for HTTP requests: its public key, and the decryption that comes before every route.
#include "server/api/api.hpp"

#include "server/auth/encrypted_request.hpp"

#include <nlohmann/json.hpp>

namespace sawt::hall {

void api::number(const net::request& asked, room_host* /*unused*/, const answer& done) {
    if (!reads(asked)) return no_route(asked, nullptr, done);
    const nlohmann::json offer{
        {"number", numbers_.make(random_16(), now_ms())}, {"public", to_base64(request_keys_.public_key)}};
    done(json_response(offer.dump()));
}

bool api::decrypt(net::request& asked, answer& done) {
    const std::string target = asked.query.empty() ? asked.path : asked.path + "?" + asked.query;
    auto request = auth::decrypt_request(request_keys_.secret_key, {asked.box, asked.method, target, asked.body});
    if (!request || !numbers_.is_good(request->number, now_ms()) || !numbers_.use(request->number, now_ms())) {
        done(error(400, "bad-message", asked, "the box cannot be decrypted, or its number is used or too old"));
        return false;
    }
    asked.bearer = std::move(request->credential);
    asked.body = std::move(request->body);
    asked.accepts_gzip = false;
    done = [send = std::move(done), replies = request->replies, next = numbers_.make(random_16(), now_ms())](
               net::response reply) {
        reply.headers.emplace_back("Sawt-Number", next);
        if (!reply.body.empty()) {  // a file is sent from the disk as it is
            reply.headers.emplace_back("Sawt-Content-Type", std::exchange(reply.type, "application/octet-stream"));
            reply.body = replies.encrypt(reply.body);
        }
        send(std::move(reply));
    };
    return true;
}

}  // namespace sawt::hall
