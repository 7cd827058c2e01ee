#include "server/downloads/roster_store.hpp"

#include <sawt/canonical.hpp>
#include <sawt/cards.hpp>
#include <sawt/merkle.hpp>

#include <nlohmann/json.hpp>
#include <sodium.h>

namespace sawt::hall {

namespace {

using roster_bytes = std::vector<std::uint8_t>;

constexpr std::size_t roster_tag_bytes = crypto_aead_xchacha20poly1305_ietf_ABYTES;

// A key encrypts exactly one message, so the nonce can be constant.
constexpr std::array<std::uint8_t, crypto_aead_xchacha20poly1305_ietf_NPUBBYTES> roster_nonce{};

std::string encrypt_roster(const std::string& text, const roster_bytes& key) {
    const roster_bytes plain(text.begin(), text.end());
    roster_bytes cipher(plain.size() + roster_tag_bytes);
    crypto_aead_xchacha20poly1305_ietf_encrypt(
        cipher.data(), nullptr, plain.data(), plain.size(), nullptr, 0, nullptr, roster_nonce.data(), key.data());
    return {cipher.begin(), cipher.end()};
}

std::optional<std::string> decrypt_roster(const std::string& bytes, const nlohmann::json& secrets) {
    const auto key = from_base64(secrets.value("roster_key", ""));
    if (!key || key->size() != crypto_aead_xchacha20poly1305_ietf_KEYBYTES || bytes.size() < roster_tag_bytes)
        return std::nullopt;
    const roster_bytes cipher(bytes.begin(), bytes.end());
    roster_bytes plain(cipher.size() - roster_tag_bytes);
    if (crypto_aead_xchacha20poly1305_ietf_decrypt(plain.data(), nullptr, nullptr, cipher.data(), cipher.size(),
            nullptr, 0, roster_nonce.data(), key->data()) != 0)
        return std::nullopt;
    return std::string(plain.begin(), plain.end());
}

// Nothing unless the members of the list, where present, have their types.
std::optional<nlohmann::json> parse_roster_secrets(const std::string& text) {
    auto secrets = parse_json(text);
    if (!secrets || !secrets->is_object()) return std::nullopt;
    const bool fits = secrets->value("roster_key", nlohmann::json("")).is_string() &&
        secrets->value("roster_edition", nlohmann::json(0U)).is_number_unsigned();
    return fits ? secrets : std::nullopt;
}

}  // namespace

boost::system::result<roster> read_roster(const log::blob_store& from, const std::string& code) {
    const auto damaged = make_error_code(boost::system::errc::illegal_byte_sequence);
    const auto state = from.get_blob(code, roster_blob);
    if (!state) return state.error();
    const auto secrets = parse_roster_secrets(state->secrets);
    if (!secrets) return damaged;
    roster found{secrets->value("roster_edition", std::uint64_t{0}), {}};
    const std::optional<std::string>& bytes = state->bytes;
    if (!bytes) return found;
    const auto text = decrypt_roster(*bytes, *secrets);
    if (!text) return damaged;
    found.rows = std::get<0>(exporting::read_roster_rows(nlohmann::json::parse(*text), cards_max));
    return found;
}

boost::system::result<std::uint64_t> save_roster(log::blob_store& to, const std::string& code, const roster& edited) {
    if (sodium_init() < 0) return make_error_code(boost::system::errc::io_error);
    roster_bytes key(crypto_aead_xchacha20poly1305_ietf_KEYBYTES);
    crypto_aead_xchacha20poly1305_ietf_keygen(key.data());
    std::optional<std::string> cipher;
    if (!edited.rows.empty()) cipher = encrypt_roster(exporting::roster_json(edited.rows).dump(), key);

    boost::system::result<std::uint64_t> saved = make_error_code(boost::system::errc::illegal_byte_sequence);
    const auto changed = to.change_blob(code, roster_blob, [&](log::blob_state& state) {
        auto secrets = parse_roster_secrets(state.secrets);
        if (!secrets) return;
        const auto edition = secrets->value("roster_edition", std::uint64_t{0});
        const bool erases_damage = !cipher && state.bytes && !decrypt_roster(*state.bytes, *secrets);
        saved = edition == edited.edition || erases_damage ? edition + 1 : 0;
        if (*saved == 0) return;
        (*secrets)["roster_edition"] = *saved;
        secrets->erase("roster_key");
        if (cipher) (*secrets)["roster_key"] = to_base64(key);
        state = {secrets->dump(), cipher};
    });
    if (!changed) return changed.error();
    return saved;
}

}  // namespace sawt::hall
