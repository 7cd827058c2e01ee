#include "server/auth/encrypted_request.hpp"

#include <sawt/merkle.hpp>

#include <vector>

namespace sawt::auth {

std::optional<decrypted_request> decrypt_request(const box_key& secret_key, const encrypted_request& request) {
    const auto decoded = from_base64(request.authorization).value_or(std::vector<std::uint8_t>{});
    const std::string bytes(decoded.begin(), decoded.end());
    std::string_view box = bytes;
    const auto client = channel::accept(secret_key, box);
    const auto head = client ? client->decrypt(box) : std::nullopt;
    if (!head) return std::nullopt;

    // The body's nonce ties the body to this head.
    const std::string_view nonce = request.body.substr(0, nonce_bytes);
    std::string number = head->substr(0, head->find('\n'));
    const std::string expected = number + '\n' + std::string(request.method) + '\n' + std::string(request.target) +
        '\n' + to_base64(std::vector<std::uint8_t>(nonce.begin(), nonce.end())) + '\n';
    if (!head->starts_with(expected)) return std::nullopt;
    auto body = request.body.empty() ? std::optional(std::string()) : client->decrypt(request.body);
    if (!body) return std::nullopt;
    return decrypted_request{*client, std::move(number), head->substr(expected.size()), *std::move(body)};
}

}  // namespace sawt::auth
