// What a phone tells this server alone where there is no https: who it is. By RSA-KEM (ISO/IEC 18033-2), with a key
// that is made anew at each start: RSA carries nothing but a random number, and under that the text is veiled and then
// authenticated. So no answer, nor the time it takes, depends on what RSA yields, which is what the attacks of
// Bleichenbacher and Manger live on. A seal names a number that is good once, so nobody can repeat it. Any thread.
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
    std::string card{};      // the digits of a voting card, or ""
};

// "TOKEN", "TOKEN~TABLET-KEY" or "TOKEN~TABLET-KEY~CARD": what is in a seal, and over https the bearer itself.
secret_token token_in(std::string_view text);

class letter_box {
public:
    letter_box();

    // Of the public key, in hexadecimal; its exponent is 65537.
    const std::string& modulus() const;

    // Nothing where it was not sealed for this box, and for this request (its path, a line feed, its body; "" on a
    // socket). Takes a third of a millisecond.
    std::optional<secret_token> open(std::string_view sealed, std::string_view request = {}) const;

private:
    struct key;
    std::shared_future<std::shared_ptr<const key>>
        key_;  // made beside all else: a start waits for nobody's first phone
};

}  // namespace sawt::hall
