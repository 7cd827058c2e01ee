// Which entry was the first with its key (once_key), in a log whose entries come with the numbers 1, 2, 3, …: the fold
// answers repeats by it, and so do the logs. A million entries take some 33 MB. One owner at a time.
#pragma once

#include <sawt/entry.hpp>
#include <sawt/detail/place_index.hpp>

#include <deque>
#include <optional>

namespace sawt {

class first_entries {
public:
    std::uint64_t size() const { return digests_.size(); }

    std::optional<entry_number> find(const once_digest& once) const {
        if (once.empty()) return std::nullopt;
        const auto place = index_.find(once.low, [&](std::uint64_t at) { return digests_[at] == once; });
        return place ? std::optional<entry_number>(*place + 1) : std::nullopt;
    }

    void expect(const once_digest& once) const { index_.expect(once.low); }

    // The next entry. One that repeats an earlier key comes with none.
    void add(const once_digest& once) {
        digests_.push_back(once);
        if (once.empty()) return;
        try {
            index_.add(once.low, digests_.size() - 1, [this](std::uint64_t at) { return digests_[at].low; });
        } catch (...) {
            digests_.pop_back();
            throw;
        }
    }

    // The newest entry never was.
    void take_back() {
        if (!digests_.back().empty())
            index_.take_out(
                digests_.back().low, digests_.size() - 1, [this](std::uint64_t at) { return digests_[at].low; });
        digests_.pop_back();
    }

private:
    std::deque<once_digest> digests_;  // of entry n at n - 1
    place_index index_;                // by digest: places in digests_
};

}  // namespace sawt
