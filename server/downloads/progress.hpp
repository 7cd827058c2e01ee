// The progress of exports, in whole percent.
#pragma once

#include <atomic>
#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <mutex>
#include <optional>
#include <string>

namespace sawt::hall {

// Turns the entries that an export has handled into a percentage that only rises. One owner.
class progress_meter {
public:
    // `report` is called with each new percentage, and may be empty.
    explicit progress_meter(std::function<void(int)> report) : report_(std::move(report)) {}

    // The next `entries` calls of step() lead from the current percentage to `until`. Further calls change nothing.
    void begin_pass(std::uint64_t entries, int until);
    void step();
    void finish() { advance(100); }

private:
    void advance(int percent);

    std::function<void(int)> report_;
    std::uint64_t entries_ = 0, done_ = 0;
    int from_ = 0, until_ = 0, percent_ = 0;
};

// The exports that are waiting or running on this node, by an id that the client chose. Any thread.
class progress_board {
public:
    using percent = std::atomic<int>;

    // The export is listed for as long as the result is kept.
    std::shared_ptr<percent> add(const std::string& id);
    std::optional<int> find(const std::string& id) const;

private:
    mutable std::mutex lock_;
    std::map<std::string, std::weak_ptr<percent>> exports_;
};

}  // namespace sawt::hall
