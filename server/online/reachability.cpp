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

// ngrok's free plan allows 20,000 requests a month.
constexpr std::chrono::seconds use_lasts{15}, idle_interval{300}, idle_interval_when_down{180};

// A tunnel's name may exist only seconds after it is printed, and resolvers remember a failed lookup for half an hour.
constexpr std::chrono::seconds name_delay{20};
constexpr std::chrono::seconds wrong_answers_before_restart{30};

// Whether the host of "https://HOST:PORT" is looked up in the DNS.
bool needs_lookup(std::string_view address) {
    std::string_view host = address.substr(address.find("//") + 2);
    if (host.starts_with('[')) return false;
    host = host.substr(0, host.find(':'));
    return host != "localhost" && host.find_first_not_of("0123456789.") != std::string_view::npos;
}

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
    : is_fixed_(!fixed_url.empty()),
      published_(is_fixed_ ? fixed_url : earlier_url),
      started_(now),
      used_(now),
      is_published_known_(is_fixed_) {
    program_started(now);
}

void reachability::program_started(time now) {
    is_running_ = true;
    is_settled_ = is_up_ = false;
    started_ = now;
    first_printed_.reset();
    wrong_since_.reset();
    candidates_.clear();
    if (is_published_known_) candidates_.push_back({published_});
}

void reachability::program_printed(const std::string& address, time now) {
    if (is_fixed_ || is_settled_ || find(address) != nullptr || candidates_.size() == candidates_max) return;
    if (!first_printed_) first_printed_ = now;
    if (now - *first_printed_ <= start_up_time)
        candidates_.push_back({address, needs_lookup(address) ? now + name_delay : now});
}

void reachability::program_ended(const std::string& why) {
    is_running_ = is_settled_ = is_up_ = false;
    candidates_.clear();
    failure_ = why;
}

std::vector<std::string> reachability::addresses_to_check(time now) const {
    std::vector<std::string> newest_first;
    for (const candidate& one : candidates_)
        if (one.first_check <= now) newest_first.insert(newest_first.begin(), one.address);
    return newest_first;
}

std::chrono::seconds reachability::pause_between_checks(time now) const {
    const bool is_idle = now - used_ > use_lasts;
    if (is_up_ && can_check_ && failed_checks_ > 0) return std::chrono::seconds(0);
    if (is_up_) return is_idle ? idle_interval : check_interval;
    if (now - started_ < start_up_time) return std::chrono::seconds(1);
    return is_idle && now - started_ > idle_interval_when_down ? idle_interval_when_down : check_interval;
}

bool reachability::needs_restart(time now) const {
    return !is_fixed_ && is_settled_ && can_check_ && !is_up_ && wrong_since_ &&
        now - *wrong_since_ >= wrong_answers_before_restart;
}

reachability::candidate* reachability::find(const std::string& address) {
    const auto found = std::ranges::find(candidates_, address, &candidate::address);
    return found == candidates_.end() ? nullptr : &*found;
}

void reachability::confirm(const std::string& address) {
    std::erase_if(candidates_, [&](const candidate& one) { return one.address != address; });
    if (published_.empty()) published_ = address;
    is_published_known_ = is_published_known_ || published_ == address;
    is_settled_ = is_up_ = true;
    wrong_since_.reset();
    failed_checks_ = 0;
    failure_.clear();
}

std::vector<std::string> reachability::reached_addresses() const {
    std::vector<std::string> all;
    for (const candidate& one : candidates_)
        if (one.result == check_result::reached) all.push_back(one.address);
    return all;
}

// Any site can forward to the tunnel, so an address is taken only if each of the others fails afterwards.
void reachability::choose_among_candidates(candidate& checked) {
    const std::vector<std::string> reached = reached_addresses();
    checked.is_ruled_out = !reached.empty() && checked.result != check_result::reached;
    if (reached.empty())
        for (candidate& one : candidates_) one.is_ruled_out = false;
    if (reached.size() != 1 || std::ranges::count(candidates_, false, &candidate::is_ruled_out) > 1) return;
    can_check_ = true;
    confirm(reached.front());
}

void reachability::checked(const std::string& address, check_result result, time now) {
    candidate* const one = find(address);
    if (one == nullptr) return;  // of an earlier run
    one->result = result;
    wrong_since_ = result == check_result::wrong_answer ? wrong_since_.value_or(now) : std::optional<time>();
    const bool is_known = is_settled_ || (is_published_known_ && address == published_);
    if ((result == check_result::reached && is_known) || (result == check_result::untrusted && address == tested_)) {
        can_check_ = true;
        confirm(address);
    } else if (!is_settled_) {
        choose_among_candidates(*one);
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
    const candidate* const one = find(address);
    if (one == nullptr || !(is_up_ || one->result == check_result::reached)) return false;
    can_check_ = can_check_ || one->result == check_result::reached;
    published_ = address;
    confirm(address);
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
    const auto is_awaited = [&](const candidate& one) {
        return now - one.first_check < connecting_time && needs_lookup(one.address) && one.first_check != time{};
    };
    const std::vector<std::string> reached = reached_addresses();
    const bool is_starting = !is_settled_ &&
        (now - started_ < connecting_time || !reached.empty() || std::ranges::any_of(candidates_, is_awaited));
    if (is_up_ && told.address == published_) {
        told.state = access_state::connected;
    } else if (is_up_) {
        told.cause = "address-changed";
        told.new_address = told.address;
    } else if (reached.size() > 1) {
        told.cause = "several-addresses";
        told.address = published_;
        told.choices = reached;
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
