#include <sawt/merkle.hpp>

// The calls that take a digest by its name cost twice what hashing an entry does, in looking it up and in working
// memory from the heap.
#define OPENSSL_SUPPRESS_DEPRECATED
#include <openssl/sha.h>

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

constexpr std::string_view base64_digits = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/";

constexpr std::array<std::uint8_t, 256> base64_values = [] {
    std::array<std::uint8_t, 256> values{};
    values.fill(0xFF);  // no digit
    for (std::size_t i = 0; i < base64_digits.size(); ++i)
        values[static_cast<std::uint8_t>(base64_digits[i])] = static_cast<std::uint8_t>(i);
    return values;
}();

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

void append_base64(std::string& into, std::span<const std::uint8_t> bytes) {
    const std::size_t before = into.size();
    into.resize(before + (bytes.size() + 2) / 3 * 4, '=');
    char* to = into.data() + before;
    const auto put = [&to](std::uint32_t triple, int digits) {
        for (int i = 0; i < digits; ++i) *to++ = base64_digits[triple >> (18 - 6 * i) & 63];
    };
    std::size_t at = 0;
    for (; at + 3 <= bytes.size(); at += 3)
        put(std::uint32_t{bytes[at]} << 16 | std::uint32_t{bytes[at + 1]} << 8 | bytes[at + 2], 4);
    if (bytes.size() - at == 1) put(std::uint32_t{bytes[at]} << 16, 2);
    if (bytes.size() - at == 2) put(std::uint32_t{bytes[at]} << 16 | std::uint32_t{bytes[at + 1]} << 8, 3);
}

std::optional<std::vector<std::uint8_t>> from_base64(std::string_view text) {
    if (text.size() % 4 != 0) return std::nullopt;
    const std::size_t padding = text.ends_with("==") ? 2 : text.ends_with('=') ? 1 : 0;
    std::vector<std::uint8_t> bytes;
    bytes.reserve(text.size() / 4 * 3);
    std::uint32_t bits = 0;
    for (std::size_t at = 0; at < text.size(); ++at) {
        const std::uint8_t digit =
            at < text.size() - padding ? base64_values[static_cast<std::uint8_t>(text[at])] : std::uint8_t{0};
        if (digit > 63) return std::nullopt;
        bits = bits << 6 | digit;
        if (at % 4 != 3) continue;
        for (const int shift : {16, 8, 0}) bytes.push_back(static_cast<std::uint8_t>(bits >> shift));
    }
    for (std::size_t i = 0; i < padding; ++i) {
        if (bytes.back() != 0) return std::nullopt;  // bits that no byte has room for
        bytes.pop_back();
    }
    return bytes;
}

std::string to_hex(std::span<const std::uint8_t> bytes) {
    constexpr std::string_view digits = "0123456789abcdef";
    std::string text;
    text.reserve(bytes.size() * 2);
    for (const std::uint8_t byte : bytes) {
        text += digits[byte >> 4];
        text += digits[byte & 15];
    }
    return text;
}

}  // namespace sawt
