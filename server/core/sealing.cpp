#include "server/core/sealing.hpp"

#include <sawt/ballot_limits.hpp>
#include <sawt/merkle.hpp>

#include <sodium.h>

#include <algorithm>
#include <span>
#include <tuple>
#include <unordered_map>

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

struct listed_ballot {
    std::string code;
    decrypted_ballot says;
    std::string_view label;    // of its group
    std::uint64_t before = 0;  // see ballot_opened
    std::string_view voter;    // for the next round of a Delphi vote; it is never logged

    // Ballots that differ only in their voters are interchangeable.
    auto order() const { return std::tie(code, says.id, says.ballot, label, before, voter); }
};

std::vector<listed_ballot> sorted_ballots(const sealed_copy& sealed) {
    std::unordered_map<std::string_view, std::uint64_t> previous_places;
    if (sealed.previous)
        for (const listed_ballot& one : sorted_ballots(*sealed.previous))
            previous_places.emplace(one.voter, previous_places.size() + 1);
    std::vector<listed_ballot> all;
    all.reserve(sealed.ballots.size());
    sealed.ballots.each([&](std::string_view voter, const kept_ballot& kept) {
        decrypted_ballot says = decrypt(sealed.round, voter, kept.ballot, sealed.key);
        const auto before = previous_places.find(voter);
        all.push_back({code_of(says.id), std::move(says), kept.group,
            before == previous_places.end() ? 0 : before->second, voter});
    });
    std::ranges::sort(all, {}, &listed_ballot::order);
    return all;
}

// Made of the list and the place alone, so it says nothing of the voter, and is the same when a close is finished after
// a crash.
std::string salt_at(entry_number close, std::uint64_t place, const sealing_key& key) {
    std::array<unsigned char, 16> salt{};
    crypto_kdf_derive_from_key(salt.data(), salt.size(), close << 32U | place, "sawtsalt", key.data());
    return to_text(salt);
}

}  // namespace

ballot_sealed seal(
    const item& vote, const ballot_cast& cast, std::string once, const sealing_key& key, const sealing_nonce& nonce) {
    std::string text = cast.id + behind_id + cast.ballot;
    text.resize(std::max(text.size(), id_bytes_max + 1 + most_ballot_bytes(vote)), padding);
    const std::string bound = bound_to(cast.item, cast.round, cast.voter);
    std::vector<std::uint8_t> sealed(nonce.size() + text.size() + crypto_aead_xchacha20poly1305_ietf_ABYTES);
    std::ranges::copy(nonce, sealed.begin());
    crypto_aead_xchacha20poly1305_ietf_encrypt(sealed.data() + nonce.size(), nullptr, start_of(text), text.size(),
        start_of(bound), bound.size(), nullptr, nonce.data(), key.data());
    return {std::move(once), cast.item, cast.round, cast.voter, cast.channel, to_base64(sealed), cast.group};
}

decrypted_ballot decrypt(
    const round_id& round, std::string_view voter, std::string_view sealed, const sealing_key& key) {
    std::string bound = bound_to(round.first, round.second, voter);
    const auto bytes = from_base64(sealed);
    constexpr std::size_t more = sizeof(sealing_nonce) + crypto_aead_xchacha20poly1305_ietf_ABYTES;
    if (!bytes || bytes->size() < more) return {std::move(bound), "null"};
    std::string text(bytes->size() - more, padding);
    const auto cipher = std::span(*bytes).subspan(sizeof(sealing_nonce));
    if (crypto_aead_xchacha20poly1305_ietf_decrypt(reinterpret_cast<unsigned char*>(text.data()), nullptr, nullptr,
            cipher.data(), cipher.size(), start_of(bound), bound.size(), bytes->data(), key.data()) != 0)
        return {std::move(bound), "null"};
    const std::size_t ballot = text.find(behind_id) + 1;
    return {text.substr(0, ballot - 1), text.substr(ballot, text.find(padding, ballot) - ballot)};
}

std::shared_ptr<const sealed_copy> copy_sealed(const item_state& of, const vote_round& round, const round_keys& keys) {
    const round_id id{of.plan.id, round.number};
    sealed_copy copy{id, keys.at(id), round.list_close()};
    round.sealed.each([&](std::string_view voter, const kept_ballot& kept) {
        if (round.excluded.contains(voter)) return;
        const ballot_list& list = round.list;
        copy.ballots.put(
            voter, {0, "", kept.ballot, list.is_concealed(kept) ? merged_groups_label : list.label_of(kept.group)});
    });
    const vote_round* previous = round.shifts ? of.round(round.number - 1) : nullptr;
    if (previous != nullptr && !previous->is_final && keys.contains({of.plan.id, previous->number}))
        copy.previous = copy_sealed(of, *previous, keys);
    return std::make_shared<const sealed_copy>(std::move(copy));
}

std::vector<ballot_opened> unseal(const sealed_copy& sealed) {
    std::vector<ballot_opened> opened;
    opened.reserve(sealed.ballots.size());
    for (listed_ballot& one : sorted_ballots(sealed)) {
        const std::uint64_t place = opened.size() + 1;
        opened.push_back(
            {sealed.round.first, sealed.round.second, place, std::move(one.code), std::move(one.says.ballot),
                salt_at(sealed.close, place, sealed.key), std::string(one.label), sealed.close, one.before});
    }
    return opened;
}

}  // namespace sawt::core
