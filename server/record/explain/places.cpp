// Who has the places, ties for the last of them, and the gaps between them: told alike for every method that ranks.
#include "telling.hpp"

#include <algorithm>

namespace sawt {

namespace {

// Above this many places the first and the last say more than a list.
constexpr std::size_t places_listed_max = 3;

// A ballot with fewer options than seats cannot fill them all.
std::size_t fillable_places(const facts& f) {
    const std::size_t listed = f.what().option_ids.size();
    return listed == 0 ? f.seats() : std::min(f.seats(), listed);
}

argument places_of(const facts& f) { return {"seats", rational(fillable_places(f))}; }

// Tens of thousands of words can be tied, so sentences are made only for the members that a list can name.
template <class Describe>
enumeration list_of_options(std::span<const std::uint32_t> options, enumeration::joint by, Describe describe) {
    const std::size_t described = std::min(options.size(), enumeration::listed_max);
    enumeration list{by, {}, options.size() - described};
    for (const std::uint32_t option : options.first(described)) list.of.push_back(describe(option));
    return list;
}

void tell_several(const facts& f, telling& t, const place_words& words) {
    const auto& winners = f.total().winners;
    const argument list{"list", list_of_options(winners, enumeration::joint::all, words.member)};
    const argument chosen{"n", rational(winners.size())};
    if (winners.size() > f.seats()) {
        t.decided.push_back({say::seats_more, {places_of(f), chosen, list}});
    } else if (winners.size() < fillable_places(f)) {
        t.decided.push_back({say::seats_fewer, {places_of(f), chosen, list}});
    } else if (winners.size() > places_listed_max && words.has_scores && f.score(winners.front()) &&
        f.score(winners.back())) {
        t.decided.push_back({say::seats_range,
            {places_of(f), {"a", f.name(winners.front())}, {"x", *f.score(winners.front())},
                {"b", f.name(winners.back())}, {"y", *f.score(winners.back())}},
            words.unit});
    } else {
        t.decided.push_back({say::seats_list, {places_of(f), list}});
    }
}

std::optional<rational> gap_after(const facts& f, std::size_t place) {
    const auto better = f.score(f.order()[place]), worse = f.score(f.order()[place + 1]);
    if (!better || !worse) return std::nullopt;
    return rational(abs(*better - *worse));
}

}  // namespace

sentence named(const facts& f, std::uint32_t option) { return {say::name, {{"name", f.name(option)}}}; }

sentence with_weight(const local_text& name, const rational& weight, say as) {
    if (denominator(rational(weight * 100)) == 1) return {as, {{"name", name}, {"x", weight}}};
    return {as == say::name_times ? say::name_times_fraction : say::name_value_fraction,
        {{"name", name}, {"p", rational(numerator(weight))}, {"q", rational(denominator(weight))}}};
}

enumeration names_of(const facts& f, std::span<const std::uint32_t> options, enumeration::joint by) {
    return list_of_options(options, by, [&f](std::uint32_t option) { return named(f, option); });
}

std::optional<place_boundary> boundary_of(const facts& f) {
    const auto& winners = f.total().winners;
    const std::size_t in = winners.size();
    if (in == 0 || in >= f.order().size() || f.are_level(in - 1, in)) return std::nullopt;
    // Winners are a beginning of the ranking wherever places are ranked; where they are not there is no boundary to
    // speak of.
    for (std::size_t place = 0; place < in; ++place)
        if (std::find(winners.begin(), winners.end(), f.order()[place]) == winners.end()) return std::nullopt;
    return place_boundary{in - 1, f.order()[in - 1], f.order()[in]};
}

void tell_places_rule(const facts& f, telling& t) {
    if (fillable_places(f) > 1) t.how.push_back({say::places, {places_of(f)}});
}

void tell_places(const facts& f, telling& t, const place_words& words) {
    const auto& winners = f.total().winners;
    if (winners.empty()) {
        t.decided.push_back({say::nobody});
    } else if (fillable_places(f) > 1) {
        tell_several(f, t, words);
    } else if (winners.size() == 1) {
        t.decided.push_back(words.first(winners.front()));
    } else {
        t.decided.push_back({say::first_shared, {{"names", names_of(f, winners)}}});
        if (words.has_scores && f.score(winners.front()))
            t.decided.push_back({words.each, {{"x", *f.score(winners.front())}}, words.unit});
    }
}

void tell_tie(const facts& f, telling& t, const place_words& words) {
    const auto& winners = f.total().winners;
    if (winners.empty()) return;
    const auto& tied = f.total().tied;
    if (!tied || tied->options.empty()) {
        t.tie.push_back({say::tie_none});
        return;
    }
    const argument names{"names", names_of(f, tied->options)};
    if (f.seats() == 1)
        t.tie.push_back({say::tie_first, {names}});
    else
        t.tie.push_back({say::tie_last, {names, {"seats", rational(tied->seats)}}});
    // One place that all tied share has told its score already.
    const bool is_open = winners.size() > f.seats();
    if (words.has_scores && (f.seats() > 1 || !is_open))
        if (const auto score = f.score(tied->options.front()))
            t.tie.push_back({words.each, {{"x", *score}}, words.unit});
    if (is_open) {
        t.tie.push_back({say::tie_kept});
        return;
    }
    std::vector<std::uint32_t> chosen;
    for (const std::uint32_t option : tied->options)
        if (std::find(winners.begin(), winners.end(), option) != winners.end()) chosen.push_back(option);
    t.tie.push_back({say::tie_by_order, {{"chosen", names_of(f, chosen)}}});
}

void tell_gaps(const facts& f, telling& t, std::string_view unit) {
    if (f.total().winners.size() > f.seats()) return;  // a tie that is still open has no winners to lead
    if (const auto at = boundary_of(f)) {
        const argument a{"a", f.name(at->in)}, b{"b", f.name(at->out)};
        if (const auto gap = gap_after(f, at->last_in)) {
            if (f.seats() == 1 && at->last_in == 0)
                t.margin.push_back({say::lead, {a, b, {"gap", *gap}}, unit});
            else
                t.margin.push_back({say::boundary,
                    {{"i", rational(at->last_in + 1)}, {"j", rational(at->last_in + 2)}, {"gap", *gap}, a, b}, unit});
        }
    }
}

void tell_by_score(const facts& f, telling& t, const place_words& words, std::string_view gap_unit) {
    tell_places(f, t, words);
    tell_tie(f, t, words);
    tell_gaps(f, t, gap_unit);
}

}  // namespace sawt
