// How the ballots of anonymous and secret votes are sealed while their round is open, and listed at the close. Each
// round has a key of its own. Once that is destroyed, nobody can find out whose ballot was whose, even with the log and
// the server's whole data folder. Pure: keys and nonces come in.
#pragma once

#include "server/core/identity.hpp"

#include <sawt/workshop.hpp>

#include <array>
#include <memory>
#include <string>
#include <vector>

namespace sawt::core {

using sealing_nonce = std::array<unsigned char, 24>;

// Encrypted (XChaCha20-Poly1305) together with the message's id, for its item, round and voter alone. The text is as
// long as that of the longest ballot that `vote` may have, so its length says nothing. `once` stands for the id.
ballot_sealed seal(
    const item& vote, const ballot_cast& cast, std::string once, const sealing_key& key, const sealing_nonce& nonce);

struct decrypted_ballot {
    std::string id;
    std::string ballot;  // canonical JSON
};

// A text that the key does not open becomes an invalid ballot, not a missing one.
decrypted_ballot decrypt(
    const round_id& round, std::string_view voter, std::string_view sealed, const sealing_key& key);

// What a closed round has sealed, without the voters that were left out. It can be listed on any thread.
struct sealed_copy {
    round_id round;
    sealing_key key{};
    entry_number close = 0;                         // see ballot_opened
    kept_ballots ballots{};                         // by voter, each with the label of its group
    std::shared_ptr<const sealed_copy> previous{};  // the round that this one is compared with, if it has its key
};

// `keys` must have the round's key.
std::shared_ptr<const sealed_copy> copy_sealed(const item_state& of, const vote_round& round, const round_keys& keys);

// The ballots in the order of their codes, which say nothing of who voted when. The same each time.
std::vector<ballot_opened> unseal(const sealed_copy& sealed);

}  // namespace sawt::core
