#include "server/core/sealing.hpp"

#include <sawt/ballot_limits.hpp>
#include <sawt/merkle.hpp>

#include <sodium.h>

#include <algorithm>
#include <span>
#include <tuple>

namespace sawt::core {

namespace {

constexpr std::size_t id_bytes_max = 64;

// What the key is asked to seal stands as the id, a line feed, the ballot, and zeros up to the length of all.
constexpr char behind_id = '\n', padding = '\0';

const unsigned char* start_of(const std::string& text) { return reinterpret_cast<const unsigned char*>(text.data()); }

// So that no text can be put in another's place.
std::string bound_to(const std::string& item, round_number round, std::string_view voter) {
    return item + "\n" + std::to_string(round) + "\n" + std::string(voter);
}

struct said {
    std::string code, id, ballot;
};

said read_sealed(const std::string& bound, const kept_ballot& kept, const sealing_key& key) {
    const said unreadable{code_of(bound), bound, "null"};
    const auto sealed = from_base64(kept.ballot);
    constexpr std::size_t more = sizeof(sealing_nonce) + crypto_aead_xchacha20poly1305_ietf_ABYTES;
    if (!sealed || sealed->size() < more) return unreadable;
    std::string text(sealed->size() - more, padding);
    const auto cipher = std::span(*sealed).subspan(sizeof(sealing_nonce));
    if (crypto_aead_xchacha20poly1305_ietf_decrypt(reinterpret_cast<unsigned char*>(text.data()), nullptr, nullptr,
            cipher.data(), cipher.size(), start_of(bound), bound.size(), sealed->data(), key.data()) != 0)
        return unreadable;
    const std::size_t ballot = text.find(behind_id) + 1;
    std::string id = text.substr(0, ballot - 1);
    return {code_of(id), std::move(id), text.substr(ballot, text.find(padding, ballot) - ballot)};
}

// Made of the place alone, so it says nothing of the voter, and is the same when a close is finished after a crash.
std::string salt_at(std::size_t place, const sealing_key& key) {
    std::array<unsigned char, 16> salt{};
    crypto_kdf_derive_from_key(salt.data(), salt.size(), place, "sawtsalt", key.data());
    return to_text(salt);
}

}  // namespace

ballot_sealed seal(
    const item& vote, const ballot_cast& cast, std::string once, const sealing_key& key, const sealing_nonce& nonce) {
    std::string text = cast.id + behind_id + cast.ballot;
    text.resize(std::max(text.size(), id_bytes_max + 1 + most_ballot_bytes(vote)), padding);
    const std::string bound = bound_to(cast.item, cast.round, cast.voter);
    std::vector<std::uint8_t> sealed(nonce.begin(), nonce.end());
    sealed.resize(nonce.size() + text.size() + crypto_aead_xchacha20poly1305_ietf_ABYTES);
    crypto_aead_xchacha20poly1305_ietf_encrypt(sealed.data() + nonce.size(), nullptr, start_of(text), text.size(),
        start_of(bound), bound.size(), nullptr, nonce.data(), key.data());
    return {std::move(once), cast.item, cast.round, cast.voter, cast.channel, to_base64(sealed)};
}

std::vector<ballot_opened> unseal(const item_state& of, const vote_round& round, const sealing_key& key) {
    std::vector<said> all;
    round.sealed.each([&](std::string_view voter, const kept_ballot& kept) {
        if (!round.excluded.contains(voter))
            all.push_back(read_sealed(bound_to(of.plan.id, round.number, voter), kept, key));
    });
    std::sort(all.begin(), all.end(), [](const said& a, const said& b) {
        return std::tie(a.code, a.id, a.ballot) < std::tie(b.code, b.id, b.ballot);
    });
    std::vector<ballot_opened> opened;
    for (said& one : all)
        opened.push_back({of.plan.id, round.number, opened.size() + 1, std::move(one.code), std::move(one.ballot),
            salt_at(opened.size() + 1, key)});
    return opened;
}

}  // namespace sawt::core
