#include "server/core/shown_key.hpp"

#include "server/core/identity.hpp"
#include "server/core/input_limits.hpp"

#include <sawt/merkle.hpp>

#include <openssl/evp.h>
#include <openssl/hmac.h>

#include <span>

namespace sawt::core {

namespace {

hash hmac_of(std::string_view text, std::string_view key) {
    hash mac{};
    unsigned int bytes = 0;
    HMAC(EVP_sha256(), key.data(), static_cast<int>(key.size()), reinterpret_cast<const unsigned char*>(text.data()),
        text.size(), mac.data(), &bytes);
    return mac;
}

// Changed once it is veiled, and changed again it is the text.
std::string changed(std::string_view text, std::string_view key, std::string_view number) {
    std::string other(text);
    hash stream{};
    for (std::size_t at = 0; at < other.size(); ++at) {
        if (at % stream.size() == 0)
            stream = hmac_of(std::string(number) + "\n" + std::to_string(at / stream.size()), key);
        other[at] = static_cast<char>(other[at] ^ stream[at % stream.size()]);
    }
    return other;
}

}  // namespace

std::string answer_to(std::string_view text, std::string_view key) {
    const hash mac = hmac_of(text, key);
    return to_base64url({reinterpret_cast<const char*>(mac.data()), mac.size()});
}

bool shown_key::is(std::string_view real) const {
    if (real.empty()) return false;
    if (answer.empty()) return same_key(key, real);
    return !asked.empty() && same_key(answer, answer_to(asked, real));
}

std::string asked_of(std::string_view number, role who, std::string_view workshop) {
    if (number.empty()) return {};
    return std::string(number).append(1, '\n').append(to_text(who)).append(1, '\n').append(workshop);
}

std::string veiled(std::string_view text, std::string_view key, std::string_view number) {
    const std::string other = changed(text, key, number);
    return to_base64(std::span(reinterpret_cast<const std::uint8_t*>(other.data()), other.size()));
}

std::optional<std::string> unveiled(std::string_view base64, std::string_view key, std::string_view number) {
    if (number.size() > nonce_bytes_max) return std::nullopt;  // it is hashed again for every 32 bytes
    const auto bytes = from_base64(base64);
    if (!bytes) return std::nullopt;
    return changed({reinterpret_cast<const char*>(bytes->data()), bytes->size()}, key, number);
}

std::string veiled_json(std::string_view text, std::string_view key, std::string_view number) {
    return R"({"number":")" + std::string(number) + R"(","veiled":")" + veiled(text, key, number) + "\"}";
}

}  // namespace sawt::core
