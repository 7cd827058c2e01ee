#include "server/online/address_watch.hpp"

#include "server/net/http_head.hpp"
#include "server/online/https_client.hpp"

#include <sawt/merkle.hpp>

#include <sodium.h>

#include <utility>

namespace sawt::online {

namespace {

// Behind a certificate that is not trusted, a foreign answer may come from the venue's sign-in page or filter.
check_result result_of(const std::optional<https_answer>& got, const std::string& expected) {
    if (got && got->status == 200 && got->body == expected)
        return got->is_trusted ? check_result::reached : check_result::untrusted;
    return got && got->is_trusted ? check_result::wrong_answer : check_result::no_answer;
}

}  // namespace

std::string random_code() {
    std::array<unsigned char, 16> bytes{};
    randombytes_buf(bytes.data(), bytes.size());
    return to_hex(bytes);
}

address_watch::address_watch(const std::string& fixed_url, const std::string& earlier_url,
    std::function<void()> changed, std::function<bool()> is_in_use)
    : changed_(std::move(changed)),
      is_in_use_(std::move(is_in_use)),
      state_(fixed_url, std::chrono::steady_clock::now(), earlier_url),
      told_(state_.status(std::chrono::steady_clock::now())),
      thread_([this] { keep_checking(); }) {}

void address_watch::stop() {
    is_stopping_ = true;
    if (thread_.joinable()) thread_.join();
}

void address_watch::tell(const std::function<void(reachability&, reachability::time)>& event) {
    {
        const std::scoped_lock guard(lock_);
        const auto now = std::chrono::steady_clock::now();
        event(state_, now);
        const address_status status = state_.status(now);
        if (std::exchange(told_, status) == status) return;
    }
    changed_();
}

address_status address_watch::status() const {
    const std::scoped_lock guard(lock_);
    return told_;
}

std::optional<std::string> address_watch::answer_to(std::string_view question) const {
    const std::scoped_lock guard(lock_);
    return !question_.empty() && question == question_ ? std::optional(answer_) : std::nullopt;
}

void address_watch::keep_checking() {
    https_client client(is_stopping_);
    std::vector<std::string> checked;
    reachability::time checked_at;
    for (; !is_stopping_; std::this_thread::sleep_for(std::chrono::milliseconds(100))) {
        std::vector<std::string> due;
        const bool is_used = is_in_use_();
        tell([&](reachability& state, reachability::time now) {
            if (is_used) state.in_use(now);
            due = state.addresses_to_check(now);
            if (std::exchange(checked, due) == due && now - checked_at < state.pause_between_checks(now)) due.clear();
        });
        for (const std::string& address : due) {
            const std::string question = random_code(), answer = random_code();
            {
                const std::scoped_lock guard(lock_);
                question_ = question;
                answer_ = answer;
            }
            const std::string target = std::string(net::online_check_path).append("?question=").append(question);
            const check_result result = result_of(client.get(address, target), answer);
            if (is_stopping_) return;
            tell([&](reachability& state, reachability::time now) {
                state.checked(address, result, now);
                checked_at = now;
            });
            if (status().state == access_state::connected) break;
        }
    }
}

}  // namespace sawt::online
