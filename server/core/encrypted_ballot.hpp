// What phones put into sealed boxes: a secret ballot, and after the close the request for its proof. Pure.
#pragma once

#include "server/core/sealed_box.hpp"

#include <cstddef>

namespace sawt::core {

// The length to which a ballot's plaintext is padded, in a vote whose longest ballot has `ballot_bytes`.
std::size_t padded_ballot_bytes(std::size_t ballot_bytes);

struct decrypted_cast {
    std::string secret;  // takes the place of the message id, from which the ballot's code is otherwise made
    std::string ballot;  // canonical JSON
};

// Nothing unless the box holds `padded_bytes` bytes with a ballot of this participant. Without the last check, an
// eavesdropper could cast copies of someone's ballot and read it from the result.
std::optional<decrypted_cast> decrypt_cast(
    std::string_view box, const box_key_pair& keys, std::size_t padded_bytes, std::string_view participant);

struct ballot_lookup {
    std::string code;
    std::string reply_key;  // the public key to which the proof is encrypted
};

std::optional<ballot_lookup> decrypt_lookup(std::string_view box, const box_key_pair& keys);

}  // namespace sawt::core
