// Reads JSON in the form that nearly all of it has that comes to Sawt by the thousand: no blanks, texts of plain ASCII,
// whole numbers. It never says that something is wrong, only that it is not plain; parse_json, which builds a value and
// takes twenty times as long, then has the word.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace sawt {

class plain_json {
public:
    explicit plain_json(std::string_view text) : at_(text.data()), end_(text.data() + text.size()) {}

    bool at_end() const { return at_ == end_; }
    std::size_t left() const { return static_cast<std::size_t>(end_ - at_); }

    // Goes past these characters if they come next.
    bool take(std::string_view exactly) {
        if (static_cast<std::size_t>(end_ - at_) < exactly.size() || std::string_view(at_, exactly.size()) != exactly)
            return false;
        at_ += exactly.size();
        return true;
    }

    // A text without its quotation marks. Nothing where it has an escape, a control character or one beyond ASCII.
    std::optional<std::string_view> text();

    // From 0 to 999,999,999,999,999.
    std::optional<std::uint64_t> whole();

    // Appends the next value in the form that canonical() gives it. False where it is not plain; `into` may then hold a
    // part of it.
    bool canonical(std::string& into) { return value(into, 0); }

private:
    bool value(std::string& into, int depth);
    bool list(std::string& into, int depth);
    bool object(std::string& into, int depth);

    const char* at_;
    const char* end_;
};

}  // namespace sawt
