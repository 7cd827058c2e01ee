#include "server/core/encrypted_ballot.hpp"

#include "server/core/input_limits.hpp"
#include "server/core/json_member.hpp"

#include <sawt/agenda.hpp>
#include <sawt/canonical.hpp>

#include <nlohmann/json.hpp>

#include <algorithm>

namespace sawt::core {

std::size_t padded_ballot_bytes(std::size_t ballot_bytes) {
    constexpr std::size_t envelope_bytes = 128;  // the names of the members, a pseudonym and a secret of 64 characters
    return std::min(ballot_bytes + envelope_bytes, padded_ballot_bytes_max);
}

std::optional<decrypted_cast> decrypt_cast(
    std::string_view box, const box_key_pair& keys, std::size_t padded_bytes, std::string_view participant) {
    constexpr std::size_t secret_bytes_min = 16;
    const auto text = open_box(box, keys);
    if (!text || text->size() != padded_bytes) return std::nullopt;
    const auto content = parse_json(*text);
    if (!content || !content->is_object() || string_member(*content, "voter") != participant) return std::nullopt;
    std::string secret = string_member(*content, "secret");
    const auto ballot = content->find("ballot");
    if (secret.size() < secret_bytes_min || !is_id(secret) || ballot == content->end() || !ballot->is_object())
        return std::nullopt;
    auto canonical_ballot = canonical(*ballot);
    if (!canonical_ballot) return std::nullopt;
    return decrypted_cast{std::move(secret), *std::move(canonical_ballot)};
}

std::optional<ballot_lookup> decrypt_lookup(std::string_view box, const box_key_pair& keys) {
    const auto text = box.size() > encrypted_lookup_bytes_max ? std::nullopt : open_box(box, keys);
    if (!text) return std::nullopt;
    const auto content = parse_json(*text);
    if (!content || !content->is_object()) return std::nullopt;
    return ballot_lookup{string_member(*content, "code"), string_member(*content, "key")};
}

}  // namespace sawt::core
