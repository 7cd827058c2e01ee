#include "server/online/reachability.hpp"

#include <algorithm>
#include <array>

namespace sawt::online {

namespace {

constexpr std::chrono::seconds connecting_time{10};

// Later output may quote what visitors have sent.
constexpr std::chrono::seconds start_up_time{30};
constexpr std::size_t candidates_max = 8;

// A failed check is repeated at once. With its time limit of 4 s, a silent cut shows after at most 13 s.
constexpr std::chrono::seconds check_interval{5};
constexpr unsigned failures_of_a_cut = 2;

std::string_view cause_of(check_result result) {
    if (result == check_result::untrusted) return "certificate";
    return result == check_result::wrong_answer ? "wrong-answer" : "no-answer";
}

}  // namespace

std::string_view to_text(access_state state) {
    constexpr std::array<std::string_view, 5> names{"off", "connecting", "connected", "down", "unconfirmed"};
    return names.at(static_cast<std::size_t>(state));
}

reachability::reachability(const std::string& fixed_url, time now, const std::string& earlier_url)
    : is_fixed_(!fixed_url.empty()), published_(is_fixed_ ? fixed_url : earlier_url), started_(now) {
    program_started(now);
}

void reachability::program_started(time now) {
    is_running_ = true;
    is_settled_ = is_up_ = false;
    started_ = now;
    first_printed_.reset();
    candidates_.clear();
    if (!published_.empty()) candidates_.push_back({published_});
}

void reachability::program_printed(const std::string& address, time now) {
    if (is_fixed_ || is_settled_ || find(address) != nullptr || candidates_.size() == candidates_max) return;
    if (!first_printed_) first_printed_ = now;
    if (now - *first_printed_ <= start_up_time) candidates_.push_back({address});
}

void reachability::program_ended(const std::string& why) {
    is_running_ = is_settled_ = is_up_ = false;
    candidates_.clear();
    failure_ = why;
}

std::vector<std::string> reachability::addresses_to_check() const {
    std::vector<std::string> newest_first;
    for (const candidate& one : candidates_) newest_first.insert(newest_first.begin(), one.address);
    return newest_first;
}

std::chrono::seconds reachability::pause_between_checks(time now) const {
    if (is_up_) return can_check_ && failed_checks_ > 0 ? std::chrono::seconds(0) : check_interval;
    return now - started_ < start_up_time ? std::chrono::seconds(1) : check_interval;
}

reachability::candidate* reachability::find(const std::string& address) {
    const auto found = std::ranges::find(candidates_, address, &candidate::address);
    return found == candidates_.end() ? nullptr : &*found;
}

void reachability::confirm(const std::string& address) {
    std::erase_if(candidates_, [&](const candidate& one) { return one.address != address; });
    if (published_.empty()) published_ = address;
    is_settled_ = is_up_ = true;
    failed_checks_ = 0;
    failure_.clear();
}

void reachability::checked(const std::string& address, check_result result) {
    candidate* const one = find(address);
    if (one == nullptr) return;  // of an earlier run
    one->result = result;
    if (result == check_result::reached || (result == check_result::untrusted && address == tested_)) {
        can_check_ = true;
        confirm(address);
    } else if (can_check_ && is_up_ && ++failed_checks_ >= failures_of_a_cut) {
        is_up_ = false;
    }
}

void reachability::tested(const std::string& address) {
    if (find(address) == nullptr) return;
    if (!is_up_) can_check_ = false;  // the phone has a way that this computer lacks
    tested_ = address;
    confirm(address);
}

// The link may have been given out for an earlier address, so it proves nothing about a new one.
void reachability::participant_arrived() {
    if (candidates_.size() == 1 && candidates_.front().address == published_ && (is_fixed_ || is_settled_))
        confirm(published_);
}

bool reachability::accept(const std::string& address) {
    if (!is_up_ || find(address) == nullptr) return false;
    published_ = address;
    return true;
}

// Greetings with links come before the address itself.
const reachability::candidate* reachability::likeliest() const {
    const candidate* best = nullptr;
    const auto rank = [](const candidate& one) {
        return one.result == check_result::wrong_answer ? 0 : one.result == check_result::no_answer ? 1 : 2;
    };
    for (const candidate& one : candidates_)
        if (best == nullptr || rank(one) >= rank(*best)) best = &one;
    return best;
}

address_status reachability::status(time now) const {
    const candidate* const best = likeliest();
    address_status told{access_state::down, "", best == nullptr ? published_ : best->address, published_, "", ""};
    const bool is_starting = !is_settled_ && now - started_ < connecting_time;
    if (is_up_ && told.address == published_) {
        told.state = access_state::connected;
    } else if (is_up_) {
        told.cause = "address-changed";
        told.new_address = told.address;
    } else if (!is_running_ || (is_starting && !failure_.empty())) {
        told.cause = "program-ended";
        told.address = published_;  // a program that keeps failing prints only its greeting
        told.message = failure_;
    } else if (is_starting) {
        told.state = access_state::connecting;
    } else if (best == nullptr) {
        told.cause = "no-address";
    } else {
        told.cause = cause_of(best->result);
        if (best->result == check_result::untrusted || (best->result == check_result::no_answer && !can_check_))
            told.state = access_state::unconfirmed;
    }
    return told;
}

}  // namespace sawt::online
