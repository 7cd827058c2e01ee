// The key pairs to which phones encrypt the ballots of open secret rounds. Each is derived from its round's key, so it
// is the same on every node and after a restart, and is destroyed with that key. Pure; the room's thread.
#pragma once

#include "server/core/identity.hpp"
#include "server/core/sealed_box.hpp"

#include <sawt/workshop.hpp>

namespace sawt::room {

class ballot_keys {
public:
    explicit ballot_keys(const workshop& state) : state_(state) {}

    void add(const core::round_id& round, const core::sealing_key& key);
    void remove(const core::round_id& round) { pairs_.erase(round); }
    void replace_all(const std::map<core::round_id, core::sealing_key>& keys);

    // The `ballot_keys` member of a message about these items, or about all; "" if none has an open secret round.
    std::string view(const std::vector<std::string>& items) const;
    std::string view() const;

    // Puts the decrypted ballot into `cast`, which must be encrypted, and returns the secret that came with it.
    std::variant<std::string, refusal> decrypt(core::cast& cast, const core::pseudonym& sender) const;

private:
    struct derived_pair {
        core::sealing_key source{};
        core::box_key_pair keys;
    };

    void append_view(const item_state& it, std::string& members) const;

    const workshop& state_;
    std::map<core::round_id, derived_pair> pairs_;
};

}  // namespace sawt::room
