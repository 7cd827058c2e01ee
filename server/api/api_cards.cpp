// The console's list of voting cards.
#include "server/api/api.hpp"

#include "server/disclosure/visible_voter.hpp"
#include "server/hall/join_sheet.hpp"

#include <nlohmann/json.hpp>

namespace sawt::hall {

namespace {

constexpr std::size_t cards_per_page = 100;
constexpr std::size_t card_url_bytes_max = 300;  // a QR code of more would be too fine to print

struct listed_card {
    voting_card card;
    std::vector<std::string> too_late;  // the open votes in which its holder cannot vote
};

listed_card listed_card_of(const workshop& state, const voting_card& card) {
    listed_card listed{card, {}};
    if (card.holder.empty() || card.earlier_holders.empty()) return listed;
    for (const auto& it : state.items())
        if (disclosure::is_card_blocked(*it, card)) listed.too_late.push_back(it->plan.id);
    return listed;
}

nlohmann::json card_view(const listed_card& listed, const core::identity& identities, const std::string& url) {
    const voting_card& card = listed.card;
    const char* const state = card.is_revoked ? "revoked" : card.holder.empty() ? "unclaimed" : "claimed";
    nlohmann::json view{{"card", card.number}, {"generation", card.generation}, {"state", state},
        {"code", identities.card_code(card.number, card.generation)}};
    if (!card.group.empty()) view["group"] = card.group;
    if (card.is_on_paper) view["on_paper"] = true;
    if (card.claimed_at != 0) view["claimed_at"] = card.claimed_at * 1000;
    if (!listed.too_late.empty()) view["too_late"] = listed.too_late;
    if (!url.empty()) view["qr"] = qr_json(url + "#card=" + view["code"].get<std::string>());
    return view;
}

}  // namespace

void api::list_cards(const net::request& asked, room_host* host, const answer& done) {
    const std::uint64_t first = number_in(asked.query, "first").value_or(1);
    if (first == 0) return done(error(400, "bad-message", asked, "first must be a card number"));
    const std::string url = net::query_value(asked.query, "url").value_or("");
    const std::uint64_t count = number_in(asked.query, "count").value_or(cards_per_page);
    if (count == 0 || count > (url.empty() ? cards_max : cards_per_page))
        return done(error(400, "bad-message", asked, "count must be from 1 to 2000, or to 100 with url"));
    if (url.size() > card_url_bytes_max) return done(error(400, "bad-message", asked, "url is too long"));
    host->query([this, done, first, count, url, identities = host->identities()](room_queries& room) {
        const std::vector<voting_card>& all = room.state().cards().all();
        std::vector<listed_card> page;
        for (std::uint64_t i = first - 1; i < all.size() && page.size() < count; ++i)
            page.push_back(listed_card_of(room.state(), all[i]));
        // Codes and QR codes take too long to make on an event loop.
        rooms_.draw_page(room.state().code(), [done, url, identities, page = std::move(page), issued = all.size()] {
            nlohmann::json cards = nlohmann::json::array();
            for (const listed_card& card : page) cards.push_back(card_view(card, *identities, url));
            done(json_response(nlohmann::json{{"issued", issued}, {"cards", std::move(cards)}}.dump()));
        });
    });
}

}  // namespace sawt::hall
