// What a phone tells this server alone where there is no https: who it is. The text is sealed by RSA with a key that is
// made anew at each start, and holds a number that is good once, so whoever listens can neither read nor repeat it. Any
// thread.
#pragma once

#include "server/core/message.hpp"

#include <future>
#include <memory>
#include <optional>
#include <string>
#include <string_view>

namespace sawt::hall {

struct secret_token {
    std::string number;      // that was answered
    std::string token;       // of the voter
    std::string tablet_key;  // "" but on the tablet that goes round
};

class letter_box {
public:
    letter_box();

    // Of the public key, in hexadecimal; its exponent is 65537.
    const std::string& modulus() const;

    // Nothing where it was not sealed for this box, and for this body of a request. Takes a third of a millisecond.
    std::optional<secret_token> open(std::string_view sealed, std::string_view body = {}) const;

private:
    struct key;
    std::shared_future<std::shared_ptr<const key>>
        key_;  // made beside all else: a start waits for nobody's first phone
};

}  // namespace sawt::hall
