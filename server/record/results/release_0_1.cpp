// Functions that release 0.1.0 published and Sawt itself no longer calls. Their results must not change.
#include <sawt/ballot_box.hpp>
#include <sawt/languages.hpp>

#include <algorithm>

namespace sawt {

namespace {

// plural_of gives `zero` for 0 in every language, whereas CLDR has that category only in Arabic.
plural plural_in(std::string_view code, const decimal& shown, plural for_zero) {
    const plural found = plural_of(shown, find_language(code).value_or(language{}));
    return found == plural::zero ? for_zero : found;
}

}  // namespace

plural arabic_plural(const decimal& shown) {
    return shown.part.empty() ? plural_in("ar", shown, plural::zero) : plural::other;
}

plural english_plural(const decimal& shown) { return plural_in("en", shown, plural::other); }

plural french_plural(const decimal& shown) { return plural_in("fr", shown, plural::one); }

std::vector<bool> groups_to_merge(std::span<const std::uint64_t> ballots, std::uint64_t limit) {
    std::vector<std::size_t> by_size;
    for (std::size_t group = 0; group < ballots.size(); ++group)
        if (ballots[group] > 0) by_size.push_back(group);
    std::stable_sort(by_size.begin(), by_size.end(),
        [&](std::size_t left, std::size_t right) { return ballots[left] < ballots[right]; });

    std::vector<bool> merge(ballots.size(), false);
    std::size_t groups = 0;
    std::uint64_t together = 0;
    for (const std::size_t group : by_size) {
        const bool is_needed = groups > 0 && (groups == 1 || together < limit);
        if (ballots[group] >= limit && !is_needed) break;
        merge[group] = true;
        ++groups;
        together += ballots[group];
    }
    return merge;
}

}  // namespace sawt
