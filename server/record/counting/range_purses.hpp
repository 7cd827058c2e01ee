// The money of all voters while projects are bought by Equal Shares, as ranges of floating-point numbers that hold the
// exact amounts for certain: every rounding widens them. It buys for a whole range of first shares at once. A decision
// is made only where the ranges leave no doubt, so that floats never decide anything; otherwise the answer is
// `unsure`, and exact_purses must be asked.
#pragma once

#include "exact_purses.hpp"

namespace sawt {

class range_purses {
public:
    struct range {
        double least = 0;
        double most = 0;
    };

    struct offered {
        range each;  // what a supporter who has enough pays for each point
        range rate;  // divided by the utility
        bool is_even = true;
    };

    // Everybody has between `least` and `most` for each unit of weight: the shares of a row of steps.
    range_purses(const shares_problem& of, const whole_number& least, const whole_number& most);

    // False if a number is beyond the floats. No other function may then be called.
    bool is_usable() const { return is_usable_; }

    // Repeats purchases that were certain for a wider range, and takes over its offers, which are bounds from below
    // here too.
    void resume(const std::vector<offered>& wider, std::span<const std::uint32_t> bought);
    const std::vector<offered>& offers() const { return offers_; }

    // The same questions as in exact_purses, for all shares of the range together. `compare` needs offers that were
    // made since the last payment. A project that is surely dearer than `best` is offered without an upper bound, and
    // without asking whether it is surely affordable.
    offer_order offer(std::uint32_t project, std::optional<std::uint32_t> best);
    offer_order compare(std::uint32_t left, std::uint32_t right) const;
    bool is_dearer(std::uint32_t left, std::uint32_t right) const;
    double hint(std::uint32_t project) const { return offers_[project].rate.least; }
    void pay(std::uint32_t project);

private:
    // A supporter who has money. One who gives a project k points acts like k voters with a k-th of the money each.
    struct wallet {
        range per_point;
        double votes = 0;
    };

    // At some price: what those give who have less, and the votes of the others.
    struct split {
        double given = 0;
        double by = 0;
    };

    // Who would pay for a project at its current offer, apart from those who have nothing.
    struct payers {
        std::vector<std::uint32_t> giving_all;  // ballots that have less than the price
        std::int64_t full_votes = 0;            // of the others
    };

    offer_order compare_close(std::uint32_t left, std::uint32_t right) const;
    std::optional<payers> payers_of(std::uint32_t project) const;  // nothing where the ranges leave a doubt
    void set_offer(std::uint32_t project, range each, bool is_even);
    range gather_wallets(std::uint32_t project);  // returns what they hold together
    split split_at(double price, double range::*end) const;
    double least_payment(double cost, double bound, double errors) const;
    double most_payment(double cost, double least, double errors) const;

    const shares_problem& of_;
    std::vector<double> weights_;  // of each ballot
    std::vector<double> votes_;    // of each project
    std::vector<double> costs_;
    std::vector<double> utilities_;
    std::vector<range> purses_;    // of each ballot, for each unit of its weight
    std::vector<offered> offers_;  // of each project
    std::vector<wallet> wallets_;  // of the project being offered
    bool is_usable_ = true;        // all numbers are within the floats' range
};

}  // namespace sawt
