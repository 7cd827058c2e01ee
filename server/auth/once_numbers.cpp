#include "server/auth/once_numbers.hpp"

#include "server/core/identity.hpp"
#include "server/core/input_limits.hpp"
#include "server/core/shown_key.hpp"

#include <charconv>

namespace sawt::core {

std::string once_numbers::make(const std::array<unsigned char, 16>& random, std::int64_t now_ms) const {
    const std::string number = std::to_string(now_ms) + "." + to_text(random);
    return number + "." + answer_to(number, secret_);
}

bool once_numbers::is_good(std::string_view number, std::int64_t now_ms) const {
    const auto cut = number.rfind('.');
    if (cut == std::string_view::npos || number.size() > nonce_bytes_max) return false;
    const std::string_view made = number.substr(0, cut);
    if (!same_key(number.substr(cut + 1), answer_to(made, secret_))) return false;
    std::int64_t at_ms = 0;
    std::from_chars(made.data(), made.data() + made.size(), at_ms);
    return now_ms - at_ms < good_ms;
}

bool once_numbers::use(const std::string& number, std::int64_t now_ms) {
    const std::lock_guard guard(lock_);
    for (; !oldest_.empty() && now_ms - oldest_.front().first >= good_ms; oldest_.pop_front())
        used_.erase(oldest_.front().second);
    if (!used_.insert(number).second) return false;
    oldest_.emplace_back(now_ms, number);
    return true;
}

}  // namespace sawt::core
