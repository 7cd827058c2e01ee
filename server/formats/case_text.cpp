#include "server/formats/case_text.hpp"

#include "server/formats/election.hpp"

#include <sawt/canonical.hpp>

#include <array>
#include <span>

namespace sawt::formats {

namespace {

constexpr json_limits case_limits{.bytes_max = file_bytes_max, .depth_max = 16};
constexpr std::size_t batch_bytes = std::size_t{64} * 1024;

// Follows the brackets and strings of the text without checking it. The parser sees every byte later.
class batch_finder {
public:
    explicit batch_finder(std::string_view text) : text_(text) {}

    std::vector<case_text::batch> find() && {
        for (; at_ < text_.size(); ++at_) {
            const char c = text_[at_];
            if (c == '"') skip_string();
            if (c == '[' || c == '{') open(c);
            if (c == ']' || c == '}') close();
            if (c == ',') separate();
        }
        if (current_) end_batch(text_.size());
        return std::move(batches_);
    }

private:
    void skip_string() {
        const std::size_t begin = ++at_;
        for (; at_ < text_.size() && text_[at_] != '"'; ++at_)
            if (text_[at_] == '\\') ++at_;
        if (depth_ < last_string_.size()) last_string_[depth_] = text_.substr(begin, at_ - begin);
    }

    void open(char bracket) {
        const bool is_ballots =
            bracket == '[' && !current_ && depth_ < last_string_.size() && last_string_[depth_] == "ballots";
        if (is_ballots && depth_ == 1) current_ = {"ballots", at_ + 1, 0, 2};
        if (is_ballots && depth_ == 3 && last_string_[1] == "rounds")
            current_ = {"rounds[" + std::to_string(round_) + "].ballots", at_ + 1, 0, 4};
        if (depth_ == 1) round_ = 0;
        if (++depth_ < last_string_.size()) last_string_[depth_] = {};
    }

    void close() {
        if (current_ && depth_ == current_->depth) {
            end_batch(at_);
            current_.reset();
        }
        if (depth_ > 0) --depth_;
    }

    // A batch ends only between two objects, so that a stray comma stays inside one and is reported.
    void separate() {
        if (depth_ == 2) ++round_;
        if (!current_ || depth_ != current_->depth || at_ - current_->begin < batch_bytes) return;
        const auto before = text_.find_last_not_of(" \t\n", at_ - 1), after = text_.find_first_not_of(" \t\n", at_ + 1);
        if (text_[before] != '}' || after == std::string_view::npos || text_[after] != '{') return;
        end_batch(at_);
        current_->begin = at_ + 1;
    }

    void end_batch(std::size_t end) {
        current_->end = end;
        if (end > current_->begin) batches_.push_back(*current_);
    }

    std::string_view text_;
    std::size_t at_ = 0, depth_ = 0, round_ = 0;
    std::array<std::string_view, 4> last_string_;  // by depth; before a bracket, it is the member's name
    std::optional<case_text::batch> current_;
    std::vector<case_text::batch> batches_;
};

}  // namespace

case_text::case_text(std::string text) : text_(std::move(text)), batches_(batch_finder(text_).find()) {}

nlohmann::json case_text::parse_head() {
    std::string head;
    std::size_t from = 0;
    for (const batch& part : batches_) {
        head.append(text_, from, part.begin - from);
        from = end_with_comma(part);
    }
    auto parsed = parse_json(batches_.empty() ? text_ : head.append(text_, from), case_limits);
    if (!parsed) fail_at_first_error();
    return *std::move(parsed);
}

std::optional<nlohmann::json> case_text::parse(batch& part) const {
    const std::string list = std::string("[").append(text_, part.begin, part.end - part.begin).append("]");
    auto parsed = parse_json(list, {.bytes_max = file_bytes_max, .depth_max = case_limits.depth_max + 1 - part.depth});
    part.is_valid = parsed.has_value();
    return parsed;
}

void case_text::each_ballot(const std::string& path, const ballot_visitor& visit) {
    std::size_t place = 0;
    for (batch& part : batches_) {
        if (part.path != path) continue;
        const auto ballots = parse(part);
        if (!ballots) fail_at_first_error();
        for (const nlohmann::json& ballot : *ballots) visit(ballot, place++);
    }
}

void case_text::check_unread_ballots() {
    for (batch& part : batches_)
        if (!part.is_valid && !parse(part)) fail_at_first_error();
}

// Replaces the first batches with their line ends and, on their last line, one space for each character.
void case_text::blank_batches(std::size_t count) {
    std::size_t read = 0, written = 0;
    for (const batch& part : std::span(batches_).first(count)) {
        while (read < part.begin) text_[written++] = text_[read++];
        std::size_t line_begin = written;
        for (const std::size_t end = end_with_comma(part); read < end; ++read) {
            if (text_[read] == '\n') {
                text_[line_begin] = '\n';
                written = ++line_begin;
            } else if ((static_cast<std::uint8_t>(text_[read]) & 0xC0U) != 0x80U) {
                text_[written++] = ' ';
            }
        }
    }
    text_.erase(written, read - written);
}

// With the valid batches blanked, the parser finds the error at its true place without building their values. The last
// of them stays, because a message may quote the text before the error.
void case_text::fail_at_first_error() {
    std::size_t valid = 0;
    while (valid < batches_.size() && (batches_[valid].is_valid || parse(batches_[valid]))) ++valid;
    blank_batches(valid == 0 ? 0 : valid - 1);
    const auto first = text_.find_first_not_of(" \t\n");
    const bool is_object = first != std::string::npos && text_[first] == '{';
    throw file_problem{"not a case file: " + parse_problem(text_, case_limits) +
        (is_object ? "" : "; for a BLT, PrefLib, Pabulib or ABIF file, give --format")};
}

}  // namespace sawt::formats
