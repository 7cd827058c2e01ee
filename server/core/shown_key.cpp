#include "server/core/shown_key.hpp"

#include "server/core/identity.hpp"

#include <sawt/merkle.hpp>

#include <openssl/evp.h>
#include <openssl/hmac.h>

namespace sawt::core {

namespace {

hash hmac_of(std::string_view text, std::string_view key) {
    hash mac{};
    unsigned int bytes = 0;
    HMAC(EVP_sha256(), key.data(), static_cast<int>(key.size()), reinterpret_cast<const unsigned char*>(text.data()),
        text.size(), mac.data(), &bytes);
    return mac;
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

}  // namespace sawt::core
