#include <sawt/merkle.hpp>

// The calls that take a digest by its name cost twice what hashing an entry does, in looking it up and in working
// memory from the heap.
#define OPENSSL_SUPPRESS_DEPRECATED
#include <openssl/evp.h>
#include <openssl/sha.h>
#include <sodium.h>

#include <algorithm>
#include <bit>

namespace sawt {

namespace {

// Hashes the pieces one after the other.
template <class... Piece> hash sha256_of(const Piece&... pieces) {
    SHA256_CTX working;
    SHA256_Init(&working);
    (SHA256_Update(&working, pieces.data(), pieces.size()), ...);
    hash digest;
    SHA256_Final(digest.data(), &working);
    return digest;
}

constexpr std::array<std::uint8_t, 1> leaf_prefix{0x00};
constexpr std::array<std::uint8_t, 1> node_prefix{0x01};

}  // namespace

hash sha256(std::string_view bytes) { return sha256_of(bytes); }

hash sha256(std::initializer_list<std::string_view> parts) {
    SHA256_CTX working;
    SHA256_Init(&working);
    for (const std::string_view part : parts) SHA256_Update(&working, part.data(), part.size());
    hash digest;
    SHA256_Final(digest.data(), &working);
    return digest;
}

hash leaf_hash(std::string_view entry) { return sha256_of(leaf_prefix, entry); }

hash node_hash(const hash& left, const hash& right) { return sha256_of(node_prefix, left, right); }

// Adding a leaf is adding one to a binary number: each 1 bit at the low end carries, which joins two subtrees of one
// size.
void merkle_frontier::add(const hash& leaf) {
    hash joined = leaf;
    for (int carries = std::countr_one(size_); carries > 0; --carries) {
        joined = node_hash(peaks_.back(), joined);
        peaks_.pop_back();
    }
    peaks_.push_back(joined);
    ++size_;
}

// RFC 6962 splits at the largest power of two, so the peaks hang together from the smallest: a + (b + (c + d)).
hash merkle_frontier::root() const {
    if (peaks_.empty()) return sha256({});
    hash joined = peaks_.back();
    for (auto peak = peaks_.rbegin() + 1; peak != peaks_.rend(); ++peak) joined = node_hash(*peak, joined);
    return joined;
}

std::string short_code(const hash& of) {
    constexpr std::string_view digits = "0123456789ABCDEFGHJKMNPQRSTVWXYZ";
    std::uint64_t bits = 0;
    for (std::size_t i = 0; i < 5; ++i) bits = bits << 8 | of[i];
    std::string code(9, '-');
    for (std::size_t i = 0; i < 8; ++i) code[i + i / 4] = digits[bits >> (35 - 5 * i) & 31];
    return code;
}

std::string to_base64(std::span<const std::uint8_t> bytes) {
    std::string text;
    append_base64(text, bytes);
    return text;
}

// Every sealed ballot passes through here, and libsodium's constant-time coder takes several times as long as
// OpenSSL's.
void append_base64(std::string& into, std::span<const std::uint8_t> bytes) {
    const std::size_t before = into.size();
    into.resize(before + (bytes.size() + 2) / 3 * 4);  // its terminator takes the one that OpenSSL writes
    EVP_EncodeBlock(reinterpret_cast<unsigned char*>(&into[before]), bytes.data(), static_cast<int>(bytes.size()));
}

// Only the one text that to_base64 gives for the bytes.
std::optional<std::vector<std::uint8_t>> from_base64(std::string_view text) {
    std::vector<std::uint8_t> bytes(text.size() + 1);  // never a null pointer
    const int size = EVP_DecodeBlock(
        bytes.data(), reinterpret_cast<const unsigned char*>(text.data()), static_cast<int>(text.size()));
    const int padding = text.ends_with("==") ? 2 : text.ends_with('=') ? 1 : 0;  // OpenSSL decodes it as zeros
    if (size < padding) return std::nullopt;
    bytes.resize(static_cast<std::size_t>(size - padding));
    if (to_base64(bytes) != text) return std::nullopt;
    return bytes;
}

std::string to_hex(std::span<const std::uint8_t> bytes) {
    std::string text(bytes.size() * 2 + 1, '\0');
    sodium_bin2hex(text.data(), text.size(), bytes.data(), bytes.size());
    text.pop_back();
    return text;
}

}  // namespace sawt
