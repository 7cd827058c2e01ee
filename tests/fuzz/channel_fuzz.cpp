// The readers of the encrypted channel. A fuzzer cannot forge a box, so its input is used both as what arrives and as
// the content of a genuine box. Nothing forged or altered may be accepted, and everything genuine must be.
#include "server/auth/encrypted_request.hpp"

#include <sawt/merkle.hpp>

#include <cstdint>
#include <cstdlib>
#include <span>
#include <vector>

namespace {

using namespace sawt::auth;

void require(bool holds) {
    if (!holds) std::abort();
}

std::string base64_of(std::string_view bytes) {
    return sawt::to_base64(std::vector<std::uint8_t>(bytes.begin(), bytes.end()));
}

std::string public_bytes(const key_pair& keys) { return {keys.public_key.begin(), keys.public_key.end()}; }

channel connect(const key_pair& own, const key_pair& other) {
    const std::string key = public_bytes(other);
    std::string_view bytes = key;
    return channel::accept(own.secret_key, bytes).value();
}

std::string altered(std::string box, std::size_t position) {
    box[position % box.size()] ^= 1;
    return box;
}

void check_socket(const key_pair& server, const channel& at_page, const channel& at_server, std::string_view input) {
    std::string_view first_frame = input;
    if (const auto stranger = channel::accept(server.secret_key, first_frame)) require(!stranger->decrypt(first_frame));
    require(!at_server.decrypt(input));

    const std::string box = at_page.encrypt(input);
    require(at_server.decrypt(box) == input);
    require(!at_server.decrypt(altered(box, input.size())));
    require(!at_server.decrypt(std::string_view(box).substr(0, input.size())));
    require(at_page.encrypt("", input.size()).size() == box.size());
}

void check_request(const key_pair& server, const key_pair& page, const channel& at_page, std::string_view input) {
    const auto authorization = [&](std::string_view head) {
        return base64_of(public_bytes(page) + at_page.encrypt(head));
    };
    require(!decrypt_request(server.secret_key, {input, "GET", "/", input}));
    require(!decrypt_request(server.secret_key, {base64_of(input), "GET", "/", ""}));
    if (const auto read = decrypt_request(server.secret_key, {authorization(input), "GET", "/", ""}))
        require(read->number + "\nGET\n/\n\n" + read->credential == input);

    const std::string body = at_page.encrypt(input);
    const std::string genuine =
        authorization("1\nPOST\n/a?b\n" + base64_of(body.substr(0, nonce_bytes)) + "\n" + std::string(input));
    const auto read = decrypt_request(server.secret_key, {genuine, "POST", "/a?b", body});
    require(read && read->number == "1" && read->credential == input && read->body == input);
    for (const std::string& other : {altered(body, input.size()), at_page.encrypt(input), std::string()})
        require(!decrypt_request(server.secret_key, {genuine, "POST", "/a?b", other}));
    require(!decrypt_request(server.secret_key, {genuine, "GET", "/a?b", body}));
    require(!decrypt_request(server.secret_key, {genuine, "POST", "/a", body}));
}

}  // namespace

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
    static const key_pair server = key_pair::from_seed({1}), page = key_pair::from_seed({2});
    static const channel at_page = connect(page, server), at_server = connect(server, page);
    const std::span bytes(data, size);
    const std::string input(bytes.begin(), bytes.end());
    check_socket(server, at_page, at_server, input);
    check_request(server, page, at_page, input);
    return 0;
}
