#include "server/auth/letter_box.hpp"

#include "server/core/identity.hpp"
#include "server/core/input_limits.hpp"
#include "server/core/shown_key.hpp"

#include <sawt/merkle.hpp>

#include <openssl/bn.h>
#include <openssl/core_names.h>
#include <openssl/evp.h>
#include <openssl/rsa.h>

#include <algorithm>
#include <array>
#include <stdexcept>

namespace sawt::hall {

namespace {

constexpr std::size_t key_bytes = 256;

std::string next_part(std::string_view& text) {
    std::string part(text.substr(0, text.find('~')));
    text.remove_prefix(std::min(part.size() + 1, text.size()));
    return part;
}

// In hexadecimal, of one length whatever it is. Nothing only where anybody can see that it is no number below the
// modulus.
std::optional<std::string> secret_in(const std::string& capsule, EVP_PKEY* pair) {
    std::array<unsigned char, key_bytes> closed{}, opened{};
    BIGNUM* number = nullptr;
    const bool is_number = !capsule.empty() && capsule.size() <= 2 * key_bytes &&
        BN_hex2bn(&number, capsule.c_str()) == static_cast<int>(capsule.size()) &&
        BN_bn2binpad(number, closed.data(), closed.size()) == static_cast<int>(closed.size());
    BN_free(number);
    if (!is_number) return std::nullopt;
    std::size_t bytes = opened.size();
    EVP_PKEY_CTX* const with = EVP_PKEY_CTX_new(pair, nullptr);
    const bool fits = with != nullptr && EVP_PKEY_decrypt_init(with) == 1 &&
        EVP_PKEY_CTX_set_rsa_padding(with, RSA_NO_PADDING) == 1 &&
        EVP_PKEY_decrypt(with, opened.data(), &bytes, closed.data(), closed.size()) == 1 && bytes == opened.size();
    EVP_PKEY_CTX_free(with);
    return fits ? std::optional(to_hex(opened)) : std::nullopt;
}

}  // namespace

secret_token token_in(std::string_view text) { return {{}, next_part(text), next_part(text), next_part(text)}; }

struct letter_box::key {
    EVP_PKEY* pair = EVP_RSA_gen(key_bytes * 8);
    std::string modulus;

    key() {
        BIGNUM* number = nullptr;
        if (pair == nullptr || EVP_PKEY_get_bn_param(pair, OSSL_PKEY_PARAM_RSA_N, &number) != 1)
            throw std::runtime_error("cannot generate the key that encrypts voter tokens");
        char* const text = BN_bn2hex(number);
        modulus = text;
        OPENSSL_free(text);
        BN_free(number);
    }
    key(const key&) = delete;
    key& operator=(const key&) = delete;
    ~key() { EVP_PKEY_free(pair); }
};

letter_box::letter_box() : key_(std::async(std::launch::async, [] { return std::make_shared<const key>(); }).share()) {}

const std::string& letter_box::modulus() const { return key_.get()->modulus; }

std::optional<secret_token> letter_box::open(std::string_view sealed, std::string_view request) const {
    if (sealed.size() > core::sealed_token_bytes_max) return std::nullopt;
    const std::string answer = next_part(sealed);
    const std::string answered = std::string("seal\n").append(sealed).append("\n").append(request);
    std::string number = next_part(sealed);
    const auto secret = secret_in(next_part(sealed), key_.get()->pair);
    if (!secret || !core::same_key(answer, core::answer_to(answered, *secret))) return std::nullopt;
    const auto text = core::unveiled(sealed, *secret, "veil");
    if (!text) return std::nullopt;
    secret_token told = token_in(*text);
    told.number = std::move(number);
    return told;
}

}  // namespace sawt::hall
