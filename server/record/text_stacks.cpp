#include <sawt/text_stacks.hpp>

#include <algorithm>
#include <iterator>
#include <utility>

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
            drop(static_cast<std::size_t>(old - all_.begin()));
            place = all_.begin() + at;
        }
    }
    if (place != all_.end()) {
        *place = std::move(together);
        return;
    }
    std::string id;
    while (id.empty() || !used_ids_.insert(id).second) id = std::to_string(++last_merge_number_);
    all_.push_back(std::move(together));
    labels_.push_back({std::move(id)});
}

void text_stacks::part(std::string_view text) {
    if (const auto position = find_text(text)) {
        std::erase(all_[*position], text);
        if (all_[*position].size() < (labels_[*position].title.empty() ? 2U : 1U)) drop(*position);
    }
}

std::optional<std::size_t> text_stacks::find_topic(std::string_view id) const {
    for (std::size_t i = 0; i < labels_.size(); ++i)
        if (labels_[i].id == id) return i;
    return std::nullopt;
}

std::optional<std::size_t> text_stacks::find_text(std::string_view text) const {
    if (!ever_merged_.contains(text)) return std::nullopt;
    for (std::size_t i = 0; i < all_.size(); ++i)
        if (holds(all_[i], text)) return i;
    return std::nullopt;
}

void text_stacks::move(std::vector<std::string> texts, const topic_label& to) {
    is_sorted_ = true;
    const std::set<std::string_view> moved(texts.begin(), texts.end());
    if (std::any_of(texts.begin(), texts.end(), [&](const std::string& text) { return ever_merged_.contains(text); }))
        for (std::size_t i = all_.size(); i-- > 0;) {
            std::erase_if(all_[i], [&](const std::string& text) { return moved.contains(text); });
            if (all_[i].empty()) drop(i);
        }
    if (to.id.empty() || texts.empty()) return;
    ever_merged_.insert(texts.begin(), texts.end());
    if (const auto position = find_topic(to.id)) {
        all_[*position].insert(all_[*position].end(), texts.begin(), texts.end());
        return;
    }
    used_ids_.insert(to.id);
    all_.push_back(std::move(texts));
    labels_.push_back(to);
}

void text_stacks::set_title(std::size_t position, std::string title) {
    is_sorted_ = true;
    labels_[position].title = std::move(title);
}

void text_stacks::set_category(std::size_t position, std::string category) {
    labels_[position].category = std::move(category);
}

void text_stacks::drop(std::size_t position) {
    all_.erase(all_.begin() + static_cast<std::ptrdiff_t>(position));
    labels_.erase(labels_.begin() + static_cast<std::ptrdiff_t>(position));
}

}  // namespace sawt
