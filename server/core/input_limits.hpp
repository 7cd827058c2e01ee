// Byte limits on what clients send, checked before anything is normalised or hashed.
#pragma once

#include <cstddef>

namespace sawt::core {

inline constexpr std::size_t nonce_bytes_max = 256;               // the server's own have 80
inline constexpr std::size_t sealed_token_bytes_max = 2048;       // an RSA capsule, a nonce and a token need about 800
inline constexpr std::size_t question_bytes_max = 4000;           // as typed; 280 characters remain after cleaning
inline constexpr std::size_t normalised_idea_bytes_max = 11'000;  // normalising can make 1,000 bytes this long

inline constexpr std::size_t padded_ballot_bytes_max = 48'000;     // so that its box fits into one message
inline constexpr std::size_t encrypted_ballot_bytes_max = 64'064;  // that box in base64
inline constexpr std::size_t encrypted_lookup_bytes_max = 256;     // a code and a key need 160

}  // namespace sawt::core
