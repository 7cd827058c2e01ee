// libsodium's sealed boxes (X25519 and XSalsa20-Poly1305), with keys and boxes in base64 as they are in messages.
// No state, any thread. Only seal_box uses randomness, which libsodium draws itself.
#pragma once

#include <array>
#include <optional>
#include <string>
#include <string_view>

namespace sawt::core {

struct box_key_pair {
    std::array<unsigned char, 32> public_key{};
    std::array<unsigned char, 32> secret_key{};
};

// The same pair for the same `secret` and `purpose`, so that every node has it, also after a restart.
box_key_pair derive_box_keys(std::string_view secret, std::string_view purpose);

// Nothing if `box` is not base64, was made for another key, or was altered.
std::optional<std::string> open_box(std::string_view box, const box_key_pair& keys);

// Nothing if `public_key` is not a usable key.
std::optional<std::string> seal_box(std::string_view text, std::string_view public_key);

}  // namespace sawt::core
