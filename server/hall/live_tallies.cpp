#include "server/hall/live_tallies.hpp"

#include "server/hall/session.hpp"

#include <algorithm>
#include <utility>

namespace sawt::hall {

namespace {

constexpr std::chrono::milliseconds share_period{20}, catch_up_max{100};

}  // namespace

void live_tallies::follow(std::uint32_t seat, session& who, std::string item) {
    unfollow(seat);
    if (seat >= followers_.size()) followers_.resize(std::size_t{seat} + 1);
    follower& one = followers_[seat] = {&who, std::move(item)};
    ++following_;
    const tally* news = news_for(one);
    if (news != nullptr && !send(one, *news, std::chrono::steady_clock::now())) schedule();
    one.not_before = {};  // a phone follows as it votes, and the next tally has its own ballot
}

void live_tallies::unfollow(std::uint32_t seat) {
    if (seat >= followers_.size() || followers_[seat].who == nullptr) return;
    followers_[seat] = {};
    --following_;
}

void live_tallies::put(const std::string& item, std::string subject, std::shared_ptr<const std::string> text) {
    newest_[item] = {std::move(subject), std::move(text), ++version_};
    if (!is_scheduled_ && following_ > 0) send_share(share_period);
}

void live_tallies::supersede(const std::string& subject) {
    std::erase_if(newest_, [&](const auto& one) { return one.second.subject == subject; });
}

const live_tallies::tally* live_tallies::news_for(const follower& one) const {
    if (one.who == nullptr) return nullptr;
    const auto found = newest_.find(one.item);
    return found == newest_.end() || found->second.version == one.seen ? nullptr : &found->second;
}

bool live_tallies::send(follower& to, const tally& news, net::moment now) {
    if (!to.who->offer(*news.text)) return false;
    to.who->note_broadcast();
    to.seen = news.version;
    to.not_before = now + interval_;
    return true;
}

// Goes on for as long as a follower lacks the newest tally.
void live_tallies::send_share(std::chrono::nanoseconds elapsed) {
    constexpr std::size_t followers_min = 100;  // as if there were this many, so that a small room is served at once
    const net::moment now = std::chrono::steady_clock::now();
    auto share = static_cast<std::int64_t>(std::max(following_, followers_min)) * elapsed / interval_ + 1;
    bool has_more = false;
    for (std::size_t left = followers_.size(); left > 0 && share > 0; --left) {
        cursor_ = (cursor_ + 1) % followers_.size();
        follower& one = followers_[cursor_];
        const tally* news = news_for(one);
        if (news == nullptr) continue;
        if (now >= one.not_before && send(one, *news, now))
            --share;
        else
            has_more = true;
    }
    if (has_more || share == 0) schedule();
}

void live_tallies::schedule() {
    if (std::exchange(is_scheduled_, true)) return;
    const net::moment began = std::chrono::steady_clock::now();
    timer_.expires_at(began + share_period);
    timer_.async_wait([self = shared_from_this(), began](const boost::system::error_code& cancelled) {
        self->is_scheduled_ = false;
        if (cancelled) return;
        self->send_share(std::min<std::chrono::nanoseconds>(std::chrono::steady_clock::now() - began, catch_up_max));
    });
}

}  // namespace sawt::hall
