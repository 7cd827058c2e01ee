// A map by digest that keeps the order in which things came. They mostly go in that order too, by the hundred thousand
// a second: so they lie side by side, and the first is found without a search. One owner at a time.
#pragma once

#include <sawt/entry.hpp>
#include <sawt/detail/place_index.hpp>

#include <deque>

namespace sawt::room {

template <class Value> class keyed_queue {
public:
    bool empty() const { return slots_.empty(); }
    const Value& front() const { return slots_.front().value; }

    // Under a key that is neither empty nor there yet.
    Value& add(const once_digest& key, Value value) {
        index_.add(key.low, gone_ + slots_.size(), hash_at());
        slots_.push_back({key, std::move(value)});
        return slots_.back().value;
    }

    Value* find(const once_digest& key) {
        const auto at = place_of(key);
        return at ? &slots_[*at - gone_].value : nullptr;
    }

    std::optional<Value> take(const once_digest& key) {
        const auto at = place_of(key);
        if (!at) return std::nullopt;
        index_.take_out(key.low, *at, hash_at());
        slot& found = slots_[*at - gone_];
        std::optional<Value> taken(std::move(found.value));
        found.key = {};
        for (; !slots_.empty() && slots_.front().key.empty(); ++gone_) slots_.pop_front();
        return taken;
    }

private:
    struct slot {
        once_digest key;  // empty once it is taken
        Value value;
    };

    std::optional<std::uint64_t> place_of(const once_digest& key) const {
        if (!slots_.empty() && slots_.front().key == key) return gone_;
        return index_.find(key.low, [&](std::uint64_t at) { return slots_[at - gone_].key == key; });
    }
    auto hash_at() const {
        return [this](std::uint64_t at) { return slots_[at - gone_].key.low; };
    }

    std::deque<slot> slots_;
    std::uint64_t gone_ = 0;  // before the first of them
    place_index index_;
};

}  // namespace sawt::room
