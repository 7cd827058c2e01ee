// Quadratic voting (Lalley and Weyl 2018; with 100 credits in the Colorado House in 2019): v votes on an option, a
// whole number, cost v² of a voter's credits. Votes against, where `negative` allows them, cost the same. The tally
// adds votes, never credits.
#include "additive.hpp"
#include "methods.hpp"

namespace sawt {

namespace {

using nlohmann::json;

constexpr std::uint64_t credits_max =
    1'000'000'000'000;  // a million votes on one option; squares stay in a machine word

class quadratic final : public additive_rule {
public:
    explicit quadratic(const rule_spec& spec) : additive_rule(spec) {
        const params rules(spec.params);
        const auto credits = rules.whole("credits", 1, credits_max);
        if (!credits) params::refuse("credits", "is missing: how many credits each voter has, a whole number from 1");
        credits_ = static_cast<std::int64_t>(*credits);
        negative_ = rules.yes_or_no("negative", false);
    }

    reading read(const json& ballot) const override {
        return read_points(ballot, credits_, false, [this](std::int64_t votes, std::int64_t& left) -> std::string_view {
            if (votes < 0 && !negative_) return reasons::out_of_range;
            // Nobody has credits for more votes than credits, and what is under them has a square that fits.
            if (votes > votes_max || votes < -votes_max || votes * votes > left) return reasons::too_many;
            left -= votes * votes;
            return {};
        });
    }

private:
    static constexpr std::int64_t votes_max = 1'000'000;  // the root of credits_max
    static_assert(votes_max * votes_max == credits_max);

    std::int64_t credits_ = 0;
    bool negative_ = false;
};

}  // namespace

std::shared_ptr<const counting_rule> make_quadratic(const rule_spec& spec) { return std::make_shared<quadratic>(spec); }

}  // namespace sawt
