#include "server/auth/channel.hpp"

#include <sodium.h>

#include <span>

namespace sawt::auth {

namespace {

static_assert(sizeof(box_key) == crypto_box_PUBLICKEYBYTES && nonce_bytes == crypto_box_NONCEBYTES);

constexpr std::size_t header_bytes = nonce_bytes + crypto_box_MACBYTES;
constexpr char padding_mark = '\x80';  // followed by zeros, as in ISO/IEC 7816-4

// NOLINTBEGIN(cppcoreguidelines-pro-type-reinterpret-cast): libsodium takes unsigned bytes
const unsigned char* to_read(std::string_view bytes) { return reinterpret_cast<const unsigned char*>(bytes.data()); }
unsigned char* to_write(std::span<char> bytes) { return reinterpret_cast<unsigned char*>(bytes.data()); }
// NOLINTEND(cppcoreguidelines-pro-type-reinterpret-cast)

}  // namespace

key_pair key_pair::random() {
    key_pair keys;
    crypto_box_keypair(keys.public_key.data(), keys.secret_key.data());
    return keys;
}

key_pair key_pair::from_seed(const box_key& seed) {
    key_pair keys;
    crypto_box_seed_keypair(keys.public_key.data(), keys.secret_key.data(), seed.data());
    return keys;
}

std::optional<channel> channel::accept(const box_key& secret_key, std::string_view& bytes) {
    channel made;
    if (bytes.size() < sizeof(box_key) ||
        crypto_box_beforenm(made.shared_key_.data(), to_read(bytes), secret_key.data()) != 0)
        return std::nullopt;
    bytes.remove_prefix(sizeof(box_key));
    return made;
}

std::string channel::encrypt(std::string_view text, std::size_t spare_bytes) const {
    std::string box(header_bytes + ((text.size() + spare_bytes) / padding_step + 1) * padding_step, '\0');
    const std::span<char> all(box), padded = all.subspan(header_bytes);
    padded[text.copy(padded.data(), text.size())] = padding_mark;
    randombytes_buf(box.data(), nonce_bytes);
    crypto_box_easy_afternm(
        to_write(all.subspan(nonce_bytes)), to_write(padded), padded.size(), to_read(box), shared_key_.data());
    return box;
}

std::optional<std::string> channel::decrypt(std::string_view box) const {
    if (box.size() <= header_bytes) return std::nullopt;
    const std::string_view encrypted = box.substr(nonce_bytes);
    std::string text(box.size() - header_bytes, '\0');
    if (crypto_box_open_easy_afternm(
            to_write(text), to_read(encrypted), encrypted.size(), to_read(box), shared_key_.data()) != 0)
        return std::nullopt;
    const std::size_t end = text.find_last_not_of('\0');
    if (end == std::string::npos || text[end] != padding_mark) return std::nullopt;
    text.resize(end);
    return text;
}

}  // namespace sawt::auth
