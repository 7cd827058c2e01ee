#include "server/hall/letter_box.hpp"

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

constexpr std::size_t divisor_bytes = 24;

// What is left of one number when it is divided by another, in decimal; "" where it cannot be. Who knows neither
// divisor nor rest finds no second body that leaves the same, and the phone's page needs no hash function for it.
std::string rest_of(std::string_view body, std::string_view divisor) {
    const auto number_of = [](std::string_view bytes) {
        return std::unique_ptr<BIGNUM, decltype(&BN_free)>(
            BN_bin2bn(reinterpret_cast<const unsigned char*>(bytes.data()), static_cast<int>(bytes.size()), nullptr),
            BN_free);
    };
    const auto whole = number_of(body), by = number_of(divisor), rest = number_of("");
    const std::unique_ptr<BN_CTX, decltype(&BN_CTX_free)> room(BN_CTX_new(), BN_CTX_free);
    if (!whole || !by || !rest || !room || BN_is_zero(by.get()) ||
        BN_div(nullptr, rest.get(), whole.get(), by.get(), room.get()) != 1)
        return {};
    char* const digits = BN_bn2dec(rest.get());
    std::string text = digits == nullptr ? "" : digits;
    OPENSSL_free(digits);
    return text;
}

// "NUMBER TOKEN TABLET-KEY REST" and a line feed; random bytes follow, the last of which are the divisor.
std::optional<secret_token> read_letter(std::string_view letter, std::string_view body) {
    std::string_view text = letter.substr(0, letter.find('\n'));
    const auto word = [&] {
        std::string next(text.substr(0, text.find(' ')));
        text.remove_prefix(std::min(next.size() + 1, text.size()));
        return next;
    };
    secret_token told{word(), word(), word()};
    if (!body.empty() && (text.empty() || text != rest_of(body, letter.substr(letter.size() - divisor_bytes))))
        return std::nullopt;
    return told;
}

}  // namespace

struct letter_box::key {
    EVP_PKEY* pair = EVP_RSA_gen(key_bytes * 8);
    std::string modulus;

    key() {
        BIGNUM* number = nullptr;
        if (pair == nullptr || EVP_PKEY_get_bn_param(pair, OSSL_PKEY_PARAM_RSA_N, &number) != 1)
            throw std::runtime_error("no key could be made for what phones tell this server alone");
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

std::optional<secret_token> letter_box::open(std::string_view sealed, std::string_view body) const {
    std::array<unsigned char, key_bytes> closed{}, opened{};
    BIGNUM* number = nullptr;
    const bool is_number = sealed.size() <= 2 * key_bytes &&
        BN_hex2bn(&number, std::string(sealed).c_str()) == static_cast<int>(sealed.size()) && number != nullptr &&
        BN_bn2binpad(number, closed.data(), closed.size()) == static_cast<int>(closed.size());
    BN_free(number);
    if (!is_number || sealed.empty()) return std::nullopt;
    std::size_t bytes = opened.size();
    EVP_PKEY_CTX* const with = EVP_PKEY_CTX_new(key_.get()->pair, nullptr);
    const bool fits = with != nullptr && EVP_PKEY_decrypt_init(with) == 1 &&
        EVP_PKEY_CTX_set_rsa_padding(with, RSA_NO_PADDING) == 1 &&
        EVP_PKEY_decrypt(with, opened.data(), &bytes, closed.data(), closed.size()) == 1 && bytes == opened.size();
    EVP_PKEY_CTX_free(with);
    if (!fits || opened.front() != 0) return std::nullopt;  // the text is one byte shorter than the modulus
    return read_letter({reinterpret_cast<const char*>(opened.data()) + 1, opened.size() - 1}, body);
}

}  // namespace sawt::hall
