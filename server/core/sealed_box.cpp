#include "server/core/sealed_box.hpp"

#include <sawt/merkle.hpp>

#include <sodium.h>

#include <vector>

namespace sawt::core {

namespace {

const unsigned char* box_bytes(std::string_view text) { return reinterpret_cast<const unsigned char*>(text.data()); }

}  // namespace

box_key_pair derive_box_keys(std::string_view secret, std::string_view purpose) {
    std::array<unsigned char, crypto_auth_hmacsha256_BYTES> seed{};
    static_assert(seed.size() == crypto_box_SEEDBYTES);
    crypto_auth_hmacsha256_state mac;
    crypto_auth_hmacsha256_init(&mac, box_bytes(secret), secret.size());
    crypto_auth_hmacsha256_update(&mac, box_bytes(purpose), purpose.size());
    crypto_auth_hmacsha256_final(&mac, seed.data());
    box_key_pair keys;
    crypto_box_seed_keypair(keys.public_key.data(), keys.secret_key.data(), seed.data());
    return keys;
}

std::optional<std::string> open_box(std::string_view box, const box_key_pair& keys) {
    const auto bytes = from_base64(box);
    if (!bytes || bytes->size() < crypto_box_SEALBYTES) return std::nullopt;
    std::string text(bytes->size() - crypto_box_SEALBYTES, '\0');
    if (crypto_box_seal_open(reinterpret_cast<unsigned char*>(text.data()), bytes->data(), bytes->size(),
            keys.public_key.data(), keys.secret_key.data()) != 0)
        return std::nullopt;
    return text;
}

std::optional<std::string> seal_box(std::string_view text, std::string_view public_key) {
    const auto key = from_base64(public_key);
    if (!key || key->size() != crypto_box_PUBLICKEYBYTES || sodium_init() < 0) return std::nullopt;
    std::vector<std::uint8_t> box(text.size() + crypto_box_SEALBYTES);
    if (crypto_box_seal(box.data(), box_bytes(text), text.size(), key->data()) != 0) return std::nullopt;
    return to_base64(box);
}

}  // namespace sawt::core
