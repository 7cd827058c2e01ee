// Secret votes: how a ballot is sealed while its round is open, and how all are opened at the close. Each round has a
// key of its own, which is destroyed then; from that moment on nobody can find out whose ballot was whose, with the log
// and the server's whole data folder in hand. Pure: keys and nonces come in.
#pragma once

#include "server/core/identity.hpp"

#include <sawt/workshop.hpp>

#include <array>
#include <string>
#include <vector>

namespace sawt::core {

using sealing_nonce = std::array<unsigned char, 24>;

// Encrypted (XChaCha20-Poly1305) together with the message's id, for its item, round and voter alone. The text is as
// long as that of the longest ballot that `vote` may have, so its length says nothing. `once` stands for the id.
ballot_sealed seal(
    const item& vote, const ballot_cast& cast, std::string once, const sealing_key& key, const sealing_nonce& nonce);

// What a closed round has sealed, without the voters that were left out: in the order of their codes, which say nothing
// of who voted when. The same each time. A text that the key does not open becomes an invalid ballot, not a missing
// one.
std::vector<ballot_opened> unseal(const item_state& of, const vote_round& round, const sealing_key& key);

}  // namespace sawt::core
