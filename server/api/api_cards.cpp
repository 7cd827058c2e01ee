// The console's list of voting cards.
#include "server/api/api.hpp"

#include <nlohmann/json.hpp>

namespace sawt::hall {

namespace {

constexpr std::size_t cards_per_page = 100;

nlohmann::json card_view(const voting_card& card, const core::identity& identities) {
    const char* const state = card.is_revoked ? "revoked" : card.holder.empty() ? "unclaimed" : "claimed";
    nlohmann::json view{{"card", card.number}, {"generation", card.generation}, {"state", state},
        {"code", identities.card_code(card.number, card.generation)}};
    if (!card.group.empty()) view["group"] = card.group;
    if (card.claimed_at != 0) view["claimed_at"] = card.claimed_at * 1000;
    return view;
}

}  // namespace

void api::list_cards(const net::request& asked, room_host* host, const answer& done) {
    const std::uint64_t first = number_in(asked.query, "first").value_or(1);
    if (first == 0) return done(error(400, "bad-message", asked, "first must be a card number"));
    const bool is_ticket = asked.bearer.find('.') != std::string::npos;
    host->query([done, first, is_ticket, identities = host->identities()](room_queries& room) {
        const std::vector<voting_card>& all = room.state().cards().all();
        nlohmann::json cards = nlohmann::json::array();
        for (std::uint64_t i = first - 1; i < all.size() && cards.size() < cards_per_page; ++i)
            cards.push_back(card_view(all[i], *identities));
        std::string body = nlohmann::json{{"issued", all.size()}, {"cards", std::move(cards)}}.dump();
        if (is_ticket) body = core::veiled_json(body, identities->keys().facilitator, core::to_text(random_16()));
        done(json_response(std::move(body)));
    });
}

}  // namespace sawt::hall
