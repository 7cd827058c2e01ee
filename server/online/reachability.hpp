// Decides which public address to use and whether it works, from the tunnel program's output, this server's own checks
// and the phones that arrive. Pure: time comes in.
#pragma once

#include <chrono>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace sawt::online {

enum class access_state : std::uint8_t { off, connecting, connected, down, unconfirmed };
std::string_view to_text(access_state state);

enum class check_result : std::uint8_t {
    reached,
    untrusted,     // reached, but this computer does not trust the certificate
    wrong_answer,  // another site, a redirect, or the tunnel service's error page
    no_answer,
};

struct address_status {
    access_state state = access_state::off;
    std::string_view cause;   // of `down` and `unconfirmed`, as the HTTP API names it
    std::string address;      // the one to test; "" until it is known
    std::string published;    // the one in participants' links; "" until one has worked, unless the user gave it
    std::string new_address;  // works, and waits for the user to replace the published one
    std::string message;      // why the program ended
    std::vector<std::string> choices{};  // several addresses lead here, and the user must choose
    friend bool operator==(const address_status&, const address_status&) = default;
};

class reachability {
public:
    using time = std::chrono::steady_clock::time_point;

    // Without `fixed_url`, the address comes from the program's output, and replaces `earlier_url` only when accepted.
    reachability(const std::string& fixed_url, time now, const std::string& earlier_url = "");

    void program_started(time now);
    void program_printed(const std::string& address, time now);
    void program_ended(const std::string& why);

    std::vector<std::string> addresses_to_check(time now) const;
    std::chrono::seconds pause_between_checks(time now) const;
    void checked(const std::string& address, check_result result, time now);

    // Someone would notice a cut now. Otherwise checks are rare, because tunnel services count requests.
    void in_use(time now) { used_ = now; }

    // The printed address has led elsewhere for a while. Only a new run of the program can give another.
    bool needs_restart(time now) const;

    // Someone opened the test link of this address, or a participant's link.
    void tested(const std::string& address);
    void participant_arrived();

    // False unless it is the `new_address` or one of the `choices`.
    bool accept(const std::string& address);

    address_status status(time now) const;

private:
    struct candidate {
        std::string address;
        time first_check{};
        check_result result = check_result::no_answer;
        bool is_ruled_out = false;  // it has failed since another address led here
    };

    void choose_among_candidates(candidate& checked);
    std::vector<std::string> reached_addresses() const;

    void confirm(const std::string& address);
    candidate* find(const std::string& address);
    const candidate* likeliest() const;

    bool is_fixed_;
    std::string published_;
    std::vector<candidate> candidates_;  // of this run of the program, oldest first; only one once it is settled
    std::string tested_;                 // the address that a phone has tested
    std::string failure_;                // of the program, until an address works again
    time started_;
    time used_;
    std::optional<time> first_printed_;
    std::optional<time> wrong_since_;  // of the settled address
    unsigned failed_checks_ = 0;
    bool is_published_known_;  // false while only the data folder says so
    bool is_running_ = true;
    bool is_settled_ = false;
    bool is_up_ = false;
    bool can_check_ = false;  // a check has reached this server, so one that fails means a cut
};

}  // namespace sawt::online
