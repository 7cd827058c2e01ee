// How the desk gives its workshop other keys. The page makes them, and veils them with a secret that it and this server
// agree on (X25519): a key is changed because somebody saw it, and who has it and listens learns nothing of the new
// ones. Any thread.
#pragma once

#include "server/core/identity.hpp"

#include <array>
#include <optional>
#include <string>
#include <string_view>

namespace sawt::hall {

class key_exchange {
public:
    explicit key_exchange(const std::array<unsigned char, 32>& secret);

    // In base 64, for everybody.
    const std::string& public_key() const { return public_text_; }

    // {"public":"…","number":"…","veiled":"…"}, as PROTOCOL.md has it; nothing where it holds no three keys.
    std::optional<core::page_keys> read(std::string_view body) const;

private:
    std::array<unsigned char, 32> secret_{};
    std::string public_text_;
};

}  // namespace sawt::hall
