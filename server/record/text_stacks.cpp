#include <sawt/text_stacks.hpp>

#include <algorithm>
#include <iterator>

namespace sawt {

namespace {

bool holds(const std::vector<std::string>& stack, std::string_view text) {
    return std::find(stack.begin(), stack.end(), text) != stack.end();
}

}  // namespace

void text_stacks::merge(std::span<const std::string> texts) {
    std::vector<std::string> together;
    const auto take = [&](const std::string& text) {
        if (!holds(together, text)) together.push_back(text);
    };
    auto place = all_.end();
    for (const std::string& text : texts) {
        take(text);
        if (ever_merged_.insert(text).second) continue;
        const auto old = std::find_if(all_.begin(), all_.end(), [&](const auto& stack) { return holds(stack, text); });
        if (old == all_.end()) continue;
        std::for_each(old->begin(), old->end(), take);
        if (place == all_.end()) {
            place = old;
        } else if (old != place) {
            const auto at = std::distance(all_.begin(), place) - (old < place ? 1 : 0);
            all_.erase(old);
            place = all_.begin() + at;
        }
    }
    if (place == all_.end())
        all_.push_back(std::move(together));
    else
        *place = std::move(together);
}

void text_stacks::part(std::string_view text) {
    for (auto& stack : all_) std::erase(stack, text);
    std::erase_if(all_, [](const auto& stack) { return stack.size() < 2; });
}

}  // namespace sawt
