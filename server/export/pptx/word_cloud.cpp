#include "server/export/pptx/word_cloud.hpp"

#include "server/export/text_length.hpp"

#include <algorithm>
#include <cmath>
#include <optional>

namespace sawt::exporting::pptx {

namespace {

using word_rows = std::vector<std::vector<sized_word>>;

constexpr double mm_per_point = 25.4 / 72;
constexpr double character_ems = 0.6, gap_ems = 1, line_ems = 1.25;
constexpr int largest_points = 88, smallest_points = 14;

double width_mm(const content::cloud_word& word, int points) {
    const double text = (static_cast<double>(width_of(word.text)) * character_ems + gap_ems) * points;
    const double count = static_cast<double>(width_of(word.count_text) + 1) * character_ems * cloud_count_points;
    return (text + count) * mm_per_point;
}

// Alternates between the two ends, so that what came first ends up in the middle.
template <class Entry> void add_outside(std::vector<Entry>& to, Entry entry) {
    to.insert(to.size() % 2 == 0 ? to.begin() : to.end(), std::move(entry));
}

// Nothing if the words do not fit. `spread` is the share of the box's width that the middle row may take.
std::optional<word_rows> try_rows(
    std::span<const content::cloud_word> words, const box& in, int top_points, double spread) {
    const auto width = static_cast<double>(in.width - 6), height = static_cast<double>(in.height - 4);
    const int bottom_points = std::max(smallest_points, top_points / 4);
    const auto points_of = [&](const content::cloud_word& word) {
        const double share = words.front().count > 0 ? word.count / words.front().count : 1;
        return std::max(bottom_points, static_cast<int>(std::lround(top_points * std::pow(share, 0.6))));
    };
    word_rows rows;
    double used_height = 0;
    for (std::size_t next = 0; next < words.size();) {
        // Rows get shorter towards the top and the bottom, as in an ellipse.
        const double distance = used_height / height, room = width * spread * std::sqrt(1 - 0.8 * distance * distance);
        const int row_points = points_of(words[next]);
        used_height += row_points * line_ems * mm_per_point;
        if (used_height > height || width_mm(words[next], row_points) > width) return std::nullopt;
        std::vector<sized_word> row;
        for (double used = 0; next < words.size(); ++next) {
            used += width_mm(words[next], points_of(words[next]));
            if (used > room && !row.empty()) break;
            add_outside(row, {next, points_of(words[next])});
        }
        add_outside(rows, std::move(row));
    }
    return rows;
}

}  // namespace

word_rows cloud_rows(std::span<const content::cloud_word> words, const box& in) {
    constexpr int least_top_points = 36;  // below this, words are left out before sizes become hard to tell apart
    for (std::size_t count = words.size(); count > 0; --count) {
        const bool are_alike = words[count - 1].count == words.front().count;
        for (int top = largest_points; top >= (are_alike ? smallest_points : least_top_points); top -= 4)
            for (const double spread : {0.6, 0.8, 1.0})
                if (auto rows = try_rows(words.first(count), in, top, spread)) return *std::move(rows);
    }
    return {};
}

}  // namespace sawt::exporting::pptx
