#include "server/auth/key_exchange.hpp"

#include <sawt/canonical.hpp>
#include <sawt/merkle.hpp>

#include <nlohmann/json.hpp>
#include <sodium.h>

namespace sawt::hall {

namespace {

std::string text_in(const nlohmann::json& object, const char* name) {
    const auto found = object.find(name);
    return found != object.end() && found->is_string() ? found->get<std::string>() : std::string{};
}

// As the server makes them: 128 bits in base64url.
bool is_page_key(std::string_view text) {
    std::array<unsigned char, 16> bytes{};
    core::from_base64url(text, bytes);
    return core::to_text(bytes) == text;
}

}  // namespace

key_exchange::key_exchange(const std::array<unsigned char, 32>& secret) : secret_(secret) {
    std::array<unsigned char, crypto_scalarmult_BYTES> open{};
    crypto_scalarmult_base(open.data(), secret_.data());
    public_text_ = to_base64(open);
}

std::optional<core::page_keys> key_exchange::read(std::string_view body) const {
    const auto said = parse_json(body);
    if (!said || !said->is_object()) return std::nullopt;
    const auto theirs = from_base64(text_in(*said, "public"));
    std::array<unsigned char, crypto_scalarmult_BYTES> shared{};
    if (!theirs || theirs->size() != shared.size() ||
        crypto_scalarmult(shared.data(), secret_.data(), theirs->data()) != 0)
        return std::nullopt;
    const std::string key = core::to_base64url({reinterpret_cast<const char*>(shared.data()), shared.size()});
    const auto text = core::unveiled(text_in(*said, "veiled"), key, text_in(*said, "number"));
    const auto told = text ? parse_json(*text) : std::nullopt;
    if (!told || !told->is_object()) return std::nullopt;
    core::page_keys fresh{text_in(*told, "facilitator"), text_in(*told, "stage"), text_in(*told, "organiser")};
    const bool differ =
        fresh.facilitator != fresh.stage && fresh.stage != fresh.organiser && fresh.organiser != fresh.facilitator;
    if (!differ || !is_page_key(fresh.facilitator) || !is_page_key(fresh.stage) || !is_page_key(fresh.organiser))
        return std::nullopt;
    return fresh;
}

}  // namespace sawt::hall
