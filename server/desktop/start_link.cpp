#include "server/desktop/start_link.hpp"

#include "server/core/identity.hpp"
#include "server/log/data_folder.hpp"

#include <sodium.h>

#include <fstream>
#include <utility>

namespace sawt::desktop {

std::string start_link::publish(const std::string& base_url) {
    const std::scoped_lock guard(lock_);
    base_url_ = base_url;
    return renew();
}

std::string start_link::renew() {
    std::string random(16, '\0');
    randombytes_buf(random.data(), random.size());
    token_ = core::to_base64url(random);
    std::string link = base_url_ + "/api/app/open?token=" + token_;
    const std::string page = R"(<!doctype html><meta charset="utf-8"><title>Sawt</title>)"
                             R"(<meta http-equiv="refresh" content="0;url=)" +
        link + R"("><a href=")" + link + R"(">Sawt</a>)";
    // If this fails, a second start cannot open the start page, and says so.
    if (log::write_private_file(redirect_page(), page) || log::write_private_file(file_, link + "\n")) withdraw();
    return link;
}

void start_link::withdraw() const {
    std::error_code ignored;
    std::filesystem::remove(file_, ignored);
    std::filesystem::remove(redirect_page(), ignored);
}

std::string start_link::read() const {
    std::ifstream file(file_, std::ios::binary);
    std::string link;
    std::getline(file, link);
    return link.starts_with("http://127.0.0.1:") ? link : std::string{};
}

bool start_link::redeem(std::string_view token, std::chrono::steady_clock::time_point now) {
    // Someone who double-clicks twice gets two tabs with the same link.
    constexpr std::chrono::seconds grace{10};
    const std::scoped_lock guard(lock_);
    if (token.empty()) return false;
    if (now < used_until_ && core::same_key(token, used_token_)) return true;
    if (!core::same_key(token, token_)) return false;
    used_token_ = token_;
    used_until_ = now + grace;
    renew();
    return true;
}

}  // namespace sawt::desktop
