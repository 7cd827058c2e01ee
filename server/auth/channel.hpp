// The encrypted channel between a page and the server, by libsodium's crypto_box. A box is a random nonce, followed by
// the encrypted and padded text. web/shared/channel.js is the page's side. Any thread.
#pragma once

#include <array>
#include <optional>
#include <string>
#include <string_view>

namespace sawt::auth {

using box_key = std::array<unsigned char, 32>;

inline constexpr std::size_t nonce_bytes = 24;
inline constexpr std::size_t padding_step = 256;
inline constexpr std::size_t box_overhead_max = 512;  // a public key, a nonce, a tag and the padding

struct key_pair {
    box_key public_key{};
    box_key secret_key{};

    static key_pair random();
    static key_pair from_seed(const box_key& seed);
};

class channel {
public:
    // Takes the other side's public key from the start of `bytes`. Nothing if there is no usable key.
    static std::optional<channel> accept(const box_key& secret_key, std::string_view& bytes);

    // The box is as long as that of a text with `spare_bytes` more.
    [[nodiscard]] std::string encrypt(std::string_view text, std::size_t spare_bytes = 0) const;

    // Nothing if the box was altered, or made for another channel.
    [[nodiscard]] std::optional<std::string> decrypt(std::string_view box) const;

private:
    channel() = default;

    box_key shared_key_{};
};

}  // namespace sawt::auth
