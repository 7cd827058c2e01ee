#include "server/room/ballot_keys.hpp"

#include "server/core/encrypted_ballot.hpp"

#include <sawt/ballot_limits.hpp>
#include <sawt/merkle.hpp>

namespace sawt::room {

void ballot_keys::add(const core::round_id& round, const core::sealing_key& key) {
    const auto [known, is_new] = pairs_.try_emplace(round);
    if (is_new || known->second.source != key)
        known->second = {key, core::derive_box_keys(std::string(key.begin(), key.end()), "sawt ballot box")};
}

void ballot_keys::replace_all(const std::map<core::round_id, core::sealing_key>& keys) {
    std::erase_if(pairs_, [&](const auto& one) { return !keys.contains(one.first); });
    for (const auto& [round, key] : keys) add(round, key);
}

void ballot_keys::append_view(const item_state& it, std::string& members) const {
    if (it.plan.ballots != secrecy::secret || it.rounds.empty() || it.now().status != item_status::open) return;
    std::string value = "null";  // a round from a log that predates sealed ballots has no key
    if (it.now().is_sealed) {
        const auto pair = pairs_.find({it.plan.id, it.now().number});
        if (pair == pairs_.end()) return;
        value = R"({"key":")" + to_base64(pair->second.keys.public_key) + R"(","bytes":)" +
            std::to_string(core::padded_ballot_bytes(most_ballot_bytes(it.plan))) + "}";
    }
    members += (members.empty() ? "{\"" : ",\"") + it.plan.id + "/" + std::to_string(it.now().number) + "\":" + value;
}

std::string ballot_keys::view(const std::vector<std::string>& items) const {
    std::string members;
    for (const std::string& id : items)
        if (const item_state* it = state_.find(id)) append_view(*it, members);
    return members.empty() ? members : members + "}";
}

std::string ballot_keys::view() const {
    std::string members;
    for (const auto& it : state_.items()) append_view(*it, members);
    return members.empty() ? members : members + "}";
}

std::variant<std::string, refusal> ballot_keys::decrypt(core::cast& cast, const core::pseudonym& sender) const {
    refusal unreadable{reason::invalid_ballot, "not-decrypted", {}};
    const item_state* it = state_.find(cast.item);
    const vote_round* round = it == nullptr ? nullptr : it->round(cast.round);
    if (round == nullptr || !round->is_sealed || round->status != item_status::open) return unreadable;
    const auto pair = pairs_.find({cast.item, cast.round});
    const std::string box = cast.encrypted.value_or("");
    // This node or the client has yet to get the key, so the client should try again.
    if (pair == pairs_.end() || box.empty()) return refusal{reason::not_saving, "", {}};
    auto content = core::decrypt_cast(
        box, pair->second.keys, core::padded_ballot_bytes(most_ballot_bytes(it->plan)), core::to_text(sender));
    if (!content) return unreadable;
    cast.ballot = std::move(content->ballot);
    return std::move(content->secret);
}

}  // namespace sawt::room
