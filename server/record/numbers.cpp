#include <sawt/numbers.hpp>

#include <algorithm>
#include <set>
#include <tuple>

namespace sawt {

namespace {

using whole_number = boost::multiprecision::cpp_int;

// Half up, away from zero for negative values.
decimal rounded(const rational& value, unsigned places) {
    whole_number unit = 1;
    for (unsigned i = 0; i < places; ++i) unit *= 10;
    const rational size = abs(value);
    const whole_number scaled = (2 * numerator(size) * unit + denominator(size)) / (2 * denominator(size));
    decimal shown;
    shown.whole = whole_number(scaled / unit).str();
    shown.part = whole_number(scaled % unit).str();
    shown.part.insert(0, places > shown.part.size() ? places - shown.part.size() : 0, '0');
    if (places == 0) shown.part.clear();
    while (shown.part.ends_with('0')) shown.part.pop_back();
    shown.negative = value < 0 && scaled > 0;
    return shown;
}

// A share in per cent, rounded.
rational percent_label(const rational& share, unsigned places) {
    whole_number unit = 1;
    for (unsigned i = 0; i < places; ++i) unit *= 10;
    const rational scaled = abs(share) * 100 * unit + rational(1, 2);
    const whole_number steps = numerator(scaled) / denominator(scaled);
    return {share < 0 ? whole_number(-steps) : steps, unit};
}

// Every number that people give or count is far coarser than this.
constexpr unsigned places_max = 24;

}  // namespace

decimal to_decimal(const rational& value) {
    unsigned places = 2;
    if (value != 0)
        for (rational grown = abs(value) * 100; grown < 1 && places < places_max; grown *= 10) ++places;
    return rounded(value, places > 2 ? places + 1 : places);
}

decimal to_decimal(const rational& value, unsigned places) { return rounded(value, places); }

unsigned decimals_to_distinguish(std::vector<rational> values) {
    constexpr unsigned fewest = 2, most = 6;
    if (std::all_of(values.begin(), values.end(), [](const rational& value) { return denominator(value) == 1; }))
        return fewest;
    values.emplace_back(0);
    const auto labels_with = [&](unsigned places) {
        std::set<std::tuple<bool, std::string, std::string>> labels;
        for (const rational& value : values) {
            const decimal shown = rounded(value, places);
            labels.emplace(shown.negative, shown.whole, shown.part);
        }
        return labels.size();
    };
    const std::size_t wanted = labels_with(most);
    unsigned places = fewest;
    while (places < most && labels_with(places) < wanted) ++places;
    return places;
}

unsigned percent_decimals(const percent_context& context) {
    constexpr unsigned most = 4;
    const std::set<rational> shares(context.others.begin(), context.others.end());
    const auto is_clear = [&](unsigned places) {
        std::set<rational> labels;
        for (const rational& share : shares) {
            const rational label = percent_label(share, places) / 100;
            const auto& limit = context.threshold;
            if (limit && share != *limit && (label == *limit || (label > *limit) != (share > *limit))) return false;
            if (share == limit && label != share && places == 0) return false;  // two thirds are 66.7%
            labels.insert(label);
        }
        return labels.size() == shares.size();
    };
    unsigned places = 0;
    while (places < most && !is_clear(places)) ++places;
    return places;
}

decimal to_percent(const rational& share, const percent_context& context) {
    const rational percent = share * 100;
    for (unsigned places = percent_decimals(context); places < places_max; ++places) {
        decimal shown = rounded(percent_label(share, places), places);
        const bool is_landmark =
            shown.part.empty() && (shown.whole == "0" || shown.whole == "50" || shown.whole == "100");
        if (!is_landmark || percent == 0 || percent == 50 || percent == 100) return shown;
    }
    return rounded(percent, places_max);
}

decimal to_percent(const rational& share) { return to_percent(share, {}); }

std::vector<decimal> to_percents(
    std::span<const std::optional<rational>> scores, const rational& base, const std::optional<rational>& threshold) {
    std::vector<rational> shares;
    rational total, sum;
    bool is_honest = true;
    for (const auto& score : scores) {
        const rational& share = shares.emplace_back(base > 0 && score ? rational(*score / base) : rational());
        const rational label = percent_label(share, 0);
        total += share;
        sum += label;
        is_honest = is_honest && (label != 0 || share == 0) && (label != 100 || share == 1);
    }
    const unsigned least = (total != 1 || sum == 100) && is_honest ? 0 : 1;
    const unsigned places = std::max(least, percent_decimals({shares, threshold}));
    std::vector<decimal> shown;
    for (const rational& share : shares) {
        shown.push_back(rounded(percent_label(share, places), places));
        shown.back().part.resize(places, '0');
    }
    return shown;
}

std::vector<decimal> to_percents(std::span<const std::optional<rational>> scores, const rational& base) {
    return to_percents(scores, base, std::nullopt);
}

std::string in_digits(std::string_view text, const number_style& style) {
    const std::string_view zero = style.arabic_indic ? "\u0660" : style.zero;
    if (zero.empty()) return std::string(text);
    std::string other;
    for (const char c : text) {
        if (c < '0' || c > '9') {
            other += c;
        } else {
            other += zero;  // ten digits differ only in the last byte of their UTF-8
            other.back() = static_cast<char>(other.back() + (c - '0'));
        }
    }
    return other;
}

std::string written(const decimal& number, const number_style& style) {
    std::string text;
    for (std::size_t i = 0; i < number.whole.size(); ++i) {
        const std::size_t left = number.whole.size() - i;
        const bool starts_group = style.is_lakh ? left > 1 && left % 2 == 1 : left % 3 == 0;
        if (i > 0 && starts_group && (style.groups_four_digits || number.whole.size() > 4)) text += style.thousands;
        text += number.whole[i];
    }
    if (!number.part.empty()) text.append(style.point).append(number.part);
    text = in_digits(text, style);
    // The isolate keeps the sign on the left of its number within right-to-left text.
    return number.negative ? "\u2066\u2212" + text + "\u2069" : text;
}

}  // namespace sawt
