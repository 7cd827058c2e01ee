// Which texts of a round mean the same. An overlay: people say so, after the count, and no ballot, result or check code
// changes by it.
#pragma once

#include <set>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace sawt {

class text_stacks {
public:
    // Lists of two and more texts; the first of each speaks for it. In the order in which they were begun.
    const std::vector<std::vector<std::string>>& all() const { return all_; }

    // The texts, and all that lie with them already, become one stack, in which the first of them speaks. Doing it
    // again changes nothing. Texts are different from each other, at least two.
    void merge(std::span<const std::string> texts);

    // The text stands alone again.
    void part(std::string_view text);

private:
    std::vector<std::vector<std::string>> all_;
    std::set<std::string, std::less<>> ever_merged_;  // only these need to be searched for
};

}  // namespace sawt
