// The routes of the connection check: its state for the start page, and the page that a phone opens.
#include "server/api/api.hpp"

#include "server/api/api_requests.hpp"
#include "server/plain/connection_page.hpp"
#include "server/platform/system_name.hpp"

#include <nlohmann/json.hpp>

namespace sawt::hall {

void api::connection_status(const net::request& asked, room_host* /*unused*/, const answer& done) {
    if (!asked.public_origin.empty()) return no_route(asked, nullptr, done);
    auto addresses = nlohmann::json::array();
    for (const auto& [place, is_reached] : rooms_.connection().addresses()) {
        const std::string url = place.url + "/test";
        addresses.push_back({{"url", url}, {"qr", qr_json(url)}, {"adapter", place.adapter},
            {"by", net::to_text(place.by)}, {"reached", is_reached}});
    }
    const nlohmann::json status{{"system", platform::system_name}, {"addresses", std::move(addresses)}};
    done(json_response(status.dump(-1, ' ', false, nlohmann::json::error_handler_t::replace)));
}

void api::connection_test(const net::request& asked, room_host* /*unused*/, const answer& done) {
    if (!asked.public_origin.empty()) return no_route(asked, nullptr, done);
    done(plain_form::connection_page(asked, rooms_.connection().note_visit(asked.host, asked.from)));
}

}  // namespace sawt::hall
