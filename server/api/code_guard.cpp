#include "server/api/code_guard.hpp"

#include <algorithm>

namespace sawt::hall {

namespace {
constexpr std::size_t entered_max = 32;      // of one address, the newest
constexpr std::size_t askers_max = 100'000;  // some ten megabytes
}  // namespace

bool code_guard::may_ask(const net::client_address& from, const std::string& code, bool is_right, moment now) {
    const std::lock_guard guard(lock_);
    if (askers_.size() >= askers_max) forget_old(now);
    asker& who = askers_[net::network_of(from)];
    if (is_right && std::find(who.entered.begin(), who.entered.end(), code) != who.entered.end()) return true;
    const moment paid = std::max(who.paid, now) + each;
    if (paid > now + at_once * each) return false;
    who.paid = paid;
    if (!is_right) return true;
    if (who.entered.size() == entered_max) who.entered.erase(who.entered.begin());
    who.entered.push_back(code);
    return true;
}

// Who owes nothing more begins anew; where that helps little, somebody asks from everywhere at once, and all do.
void code_guard::forget_old(moment now) {
    std::erase_if(askers_, [&](const auto& one) { return one.second.paid <= now; });
    if (askers_.size() > askers_max / 2) askers_.clear();
}

}  // namespace sawt::hall
