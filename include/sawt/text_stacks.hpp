// Which texts of a round mean the same. An overlay: people say so, after the count, and no ballot, result or check code
// changes by it.
#pragma once

#include <optional>
#include <set>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace sawt {

// What makes a list of texts a topic.
struct topic_label {
    std::string id;
    std::string title{};     // the organisers' wording; "" while the first idea is the title
    std::string category{};  // "" if it follows the first idea
};

class text_stacks {
public:
    // Lists of texts; the first of each speaks for it. In the order in which they were begun. None is empty, and only
    // `move` leaves a list of one. A text stays in its list when its author withdraws it.
    const std::vector<std::vector<std::string>>& all() const { return all_; }

    // The texts, and all that lie with them already, become one stack, in which the first of them speaks. Doing it
    // again changes nothing. Texts are different from each other, at least two.
    void merge(std::span<const std::string> texts);

    // The text stands alone again.
    void part(std::string_view text);

    // One label for each list, in the same order.
    const std::vector<topic_label>& labels() const { return labels_; }

    // Whether `move` or `set_title` was ever called.
    bool is_sorted() const { return is_sorted_; }

    // The position of a list.
    std::optional<std::size_t> find_topic(std::string_view id) const;
    std::optional<std::size_t> find_text(std::string_view text) const;

    // Takes different texts out of their lists, and appends them to the topic `to.id`, which is created if necessary.
    // With an empty id they stay unsorted. A list that becomes empty is dropped.
    void move(std::vector<std::string> texts, const topic_label& to);

    void set_title(std::size_t position, std::string title);
    void set_category(std::size_t position, std::string category);

private:
    void drop(std::size_t position);

    std::vector<std::vector<std::string>> all_;
    std::set<std::string, std::less<>> ever_merged_;  // only these need to be searched for
    std::vector<topic_label> labels_;
    std::set<std::string, std::less<>> used_ids_;
    std::size_t last_merge_number_ = 0;
    bool is_sorted_ = false;
};

}  // namespace sawt
