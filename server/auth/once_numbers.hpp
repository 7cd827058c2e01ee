// Numbers that a request answers with a key, each good for one request within a minute. Nothing is kept of those that
// are given out: a number says when it was made, and a MAC that it was made here. Only used ones are remembered, until
// they are too old. Any thread.
#pragma once

#include <array>
#include <cstdint>
#include <deque>
#include <mutex>
#include <set>
#include <string>
#include <string_view>
#include <utility>

namespace sawt::core {

class once_numbers {
public:
    static constexpr std::int64_t good_ms = 60'000;

    // Whoever has the same secret takes the same numbers, each once.
    explicit once_numbers(std::string secret) : secret_(std::move(secret)) {}

    // "1795507200000.RANDOM.MAC"
    std::string make(const std::array<unsigned char, 16>& random, std::int64_t now_ms) const;

    // Ours, and young enough.
    bool is_good(std::string_view number, std::int64_t now_ms) const;

    // False where it was used before.
    bool use(const std::string& number, std::int64_t now_ms);

private:
    std::string secret_;
    std::mutex lock_;
    std::set<std::string, std::less<>> used_;
    std::deque<std::pair<std::int64_t, std::string>> oldest_;  // of the used ones, by when they were
};

}  // namespace sawt::core
