#include "range_purses.hpp"

#include <algorithm>
#include <cmath>
#include <limits>

namespace sawt {

namespace {

// One operation, or the conversion of a whole number, errs by less than this part of its result; sums of k positive
// products by less than k + 2 times it.
constexpr double rounding = 0x1p-51;

constexpr double below(double value, double errors = 4) { return value * (1 - errors * rounding); }
constexpr double above(double value, double errors = 4) { return value * (1 + errors * rounding); }

}  // namespace

range_purses::range_purses(const shares_problem& of, const whole_number& least, const whole_number& most)
    : of_(of), offers_(of.costs.size()) {
    // 10^90, far enough from both ends of the floats that no product of three leaves them.
    static const whole_number too_large = boost::multiprecision::pow(whole_number(10), 90);
    const auto float_of = [this](const whole_number& value) {
        if (value >= too_large) is_usable_ = false;
        return is_usable_ ? value.convert_to<double>() : 0;
    };
    const auto floats_of = [&](const std::vector<whole_number>& values) {
        std::vector<double> floats;
        floats.reserve(values.size());
        for (const whole_number& value : values) floats.push_back(float_of(value));
        return floats;
    };
    weights_ = floats_of(of.weights);
    votes_ = floats_of(of.votes);
    costs_ = floats_of(of.costs);
    utilities_ = floats_of(of.utilities);
    purses_.assign(weights_.size(), {below(float_of(least)), above(float_of(most))});
    if (!is_usable_) return;
    for (const std::uint32_t project : of.priced) {
        const double even = costs_[project] / votes_[project];
        set_offer(project, {below(even), above(even)}, true);
    }
}

void range_purses::resume(const std::vector<offered>& wider, std::span<const std::uint32_t> bought) {
    offers_ = wider;
    for (const std::uint32_t project : bought) {
        offer(project, std::nullopt);  // narrows the wider range's offer, or leaves it as it was
        pay(project);
    }
}

void range_purses::set_offer(std::uint32_t project, range each, bool is_even) {
    offers_[project] = {
        each, {below(each.least / utilities_[project]), above(each.most / utilities_[project])}, is_even};
}

offer_order range_purses::offer(std::uint32_t project, std::optional<std::uint32_t> best) {
    const double even = costs_[project] / votes_[project];
    const range all = gather_wallets(project);
    const auto supporters = of_.supporters(project);
    const auto can_pay_evenly = [&](const wallet& one) { return one.per_point.least >= above(even, 8); };
    if (wallets_.size() == supporters.size() && std::all_of(wallets_.begin(), wallets_.end(), can_pay_evenly)) {
        set_offer(project, {below(even), above(even)}, true);
        return offer_order::greater;
    }
    const double errors = static_cast<double>(supporters.size()) + 12;
    if (above(all.most, errors) < below(costs_[project])) return offer_order::less;
    // The more supporters have, the less each pays. Money only shrinks, so the last offer is a good first guess.
    const double least = least_payment(costs_[project], offers_[project].each.least, errors);
    if (best && below(least / utilities_[project]) > offers_[*best].rate.most) {
        set_offer(project, {least, std::numeric_limits<double>::infinity()}, false);
        return offer_order::greater;
    }
    if (below(all.least, errors) < above(costs_[project])) return offer_order::unsure;
    set_offer(project, {least, most_payment(costs_[project], least, errors)}, false);
    return offer_order::greater;
}

range_purses::range range_purses::gather_wallets(std::uint32_t project) {
    wallets_.clear();
    range all;
    for (const auto& [ballot, points] : of_.supporters(project)) {
        const range& purse = purses_[ballot];
        if (purse.most == 0) continue;
        all.least += weights_[ballot] * purse.least;
        all.most += weights_[ballot] * purse.most;
        if (points == 1)
            wallets_.push_back({purse, weights_[ballot]});
        else
            wallets_.push_back({{below(purse.least / points), above(purse.most / points)}, weights_[ballot] * points});
    }
    return all;
}

range_purses::split range_purses::split_at(double price, double range::*end) const {
    split found;
    for (const wallet& one : wallets_) {
        // Without a branch, since which supporters are poor cannot be predicted.
        const double poor_votes = one.votes * static_cast<double>(one.per_point.*end < price);
        found.given += poor_votes * (one.per_point.*end);
        found.by += one.votes - poor_votes;
    }
    return found;
}

// Whoever has less than an equal part gives all. Whichever voters are taken to do so, the others' part is never more
// than the payment: a voter's min(money, payment) is at most either of the two. `bound` is known to be no more.
double range_purses::least_payment(double cost, double bound, double errors) const {
    for (double each = bound;;) {
        const auto [given, by] = split_at(each, &range::most);
        if (by == 0) return bound;
        bound = std::max(bound, below((below(cost) - above(given, errors)) / above(by, errors)));
        const double next = (cost - given) / by;
        if (!(next > each)) return bound;
        each = next;
    }
}

// The same from above, where the guess must be proved: at a payment that is enough, the supporters give the cost or
// more.
double range_purses::most_payment(double cost, double least, double errors) const {
    double guess = 0;
    for (double each = least;;) {
        const auto [given, by] = split_at(each, &range::least);
        if (by == 0) break;
        guess = above((above(cost) - below(given, 3 * errors)) / below(by, 3 * errors));
        const double next = (cost - given) / by;
        if (!(next > each)) break;
        each = next;
    }
    double sum = 0, richest = 0;
    for (const wallet& one : wallets_) {
        sum += one.votes * std::min(one.per_point.least, guess);
        richest = std::max(richest, one.per_point.least);
    }
    // Giving all that one has is always enough: they can afford the project.
    return below(sum, errors) >= above(cost) ? std::min(guess, above(richest, 8)) : above(richest, 8);
}

offer_order range_purses::compare(std::uint32_t left, std::uint32_t right) const {
    const offered& of_left = offers_[left];
    const offered& of_right = offers_[right];
    if (of_left.is_even && of_right.is_even) return order_of(of_.even_place[left], of_.even_place[right]);
    if (of_left.rate.most < of_right.rate.least) return offer_order::less;
    if (of_left.rate.least > of_right.rate.most) return offer_order::greater;
    return compare_close(left, right);
}

// Once purses are empty, projects often tie exactly, which no range can show. A rate is
// (cost - what the poor give) / (votes of the others) / utility, so it can be compared without the amounts if the poor
// give nothing, or if the same ballots give all they have towards the same cost.
offer_order range_purses::compare_close(std::uint32_t left, std::uint32_t right) const {
    const auto of_left = payers_of(left), of_right = payers_of(right);
    if (!of_left || !of_right || of_left->giving_all != of_right->giving_all) return offer_order::unsure;
    const bool is_same_cost = of_.costs[left] == of_.costs[right];
    if (!is_same_cost && !of_left->giving_all.empty()) return offer_order::unsure;
    if (is_same_cost || of_.by_cost) return order_of(of_right->full_votes, of_left->full_votes);
    return order_of<whole_number>(of_.costs[left] * of_right->full_votes, of_.costs[right] * of_left->full_votes);
}

std::optional<range_purses::payers> range_purses::payers_of(std::uint32_t project) const {
    if (votes_[project] >= 0x1p53) return std::nullopt;  // sums of weights would be rounded
    const range each = offers_[project].each;
    payers found;
    for (const auto& [ballot, points] : of_.supporters(project)) {
        const range& purse = purses_[ballot];
        if (purse.most == 0) continue;
        if (purse.least >= above(each.most * points))
            found.full_votes += static_cast<std::int64_t>(weights_[ballot]) * points;
        else if (purse.most < below(each.least * points))
            found.giving_all.push_back(ballot);
        else
            return std::nullopt;
    }
    return found.full_votes > 0 ? std::optional(std::move(found)) : std::nullopt;
}

bool range_purses::is_dearer(std::uint32_t left, std::uint32_t right) const {
    if (offers_[left].is_even && offers_[right].is_even) return of_.even_place[left] > of_.even_place[right];
    return offers_[left].rate.least > offers_[right].rate.most;
}

void range_purses::pay(std::uint32_t project) {
    const range each = offers_[project].each;
    for (const auto& [ballot, points] : of_.supporters(project)) {
        range& purse = purses_[ballot];
        purse = {std::max(0.0, below(purse.least - above(each.most * points))),
            std::max(0.0, above(purse.most - below(each.least * points)))};
    }
}

}  // namespace sawt
