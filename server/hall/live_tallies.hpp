// Sends the live tallies of open votes to the phones of one core that ask for them with `follow`. Each gets only the
// newest, at most once per interval. The sends are spread over that interval, so that receipts do not queue behind a
// burst on the venue's Wi-Fi. Only that core touches it.
#pragma once

#include "server/net/core.hpp"

#include <chrono>
#include <cstdint>
#include <map>
#include <memory>
#include <string>
#include <vector>

namespace sawt::hall {

class session;

// Owned through a shared_ptr, which a pending timer shares.
class live_tallies : public std::enable_shared_from_this<live_tallies> {
public:
    explicit live_tallies(boost::asio::io_context& core) : timer_(core) {}

    void set_interval(std::chrono::milliseconds interval) { interval_ = interval; }

    // Zero while nobody follows a vote.
    std::chrono::milliseconds interval() const { return following_ == 0 ? std::chrono::milliseconds{} : interval_; }

    // Sends the newest tally of `item` at once. `seat` is a small number that stays with the session until `unfollow`.
    void follow(std::uint32_t seat, session& who, std::string item);
    void unfollow(std::uint32_t seat);

    // `text` has no WebSocket frame.
    void put(const std::string& item, std::string subject, std::shared_ptr<const std::string> text);

    // All phones are sent a newer tally with this subject, which may show less than the one kept here.
    void supersede(const std::string& subject);

private:
    struct tally {
        std::string subject;
        std::shared_ptr<const std::string> text;
        std::uint32_t version;
    };
    struct follower {
        session* who = nullptr;
        std::string item;
        std::uint32_t seen = 0;  // the version that it has
        net::moment not_before{};
    };

    const tally* news_for(const follower& one) const;
    bool send(follower& to, const tally& news, net::moment now);
    void send_share(std::chrono::nanoseconds elapsed);
    void schedule();

    std::map<std::string, tally> newest_;  // by item
    std::vector<follower> followers_;      // by seat
    std::size_t following_ = 0;
    std::size_t cursor_ = 0;
    std::uint32_t version_ = 0;
    std::chrono::milliseconds interval_{1000};
    net::core_timer timer_;
    bool is_scheduled_ = false;
};

}  // namespace sawt::hall
