// Six digits are soon guessed by whoever may try them all. So a question about a code that nobody at the asker's
// address has entered yet costs: an address has some of them at once, and then one a second, whether the codes are
// right or wrong. The code that a hall is in already costs nothing, so the hall does not suffer from one who guesses
// there, and nobody from somebody who mistypes.
#pragma once

#include "server/net/client_address.hpp"

#include <chrono>
#include <mutex>
#include <string>
#include <unordered_map>
#include <vector>

namespace sawt::hall {

class code_guard {
public:
    using moment = std::chrono::steady_clock::time_point;

    static constexpr int at_once = 60;  // chosen: a hall behind one address that mistypes all together
    static constexpr auto each = std::chrono::seconds(1);

    // Whether a question about this code is answered. `is_right`: there is such a workshop. Any thread.
    bool may_ask(const net::client_address& from, const std::string& code, bool is_right, moment now);

private:
    struct asker {
        moment paid{};  // when the last of its questions is paid for
        std::vector<std::string> entered;
    };

    void forget_old(moment now);

    std::mutex lock_;
    std::unordered_map<net::client_address, asker, net::address_hash> askers_;  // guarded by lock_
};

}  // namespace sawt::hall
