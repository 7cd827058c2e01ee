#include "server/export/content/vote_log_ballots.hpp"

#include "server/disclosure/rules.hpp"
#include "server/export/content/ballot_cells.hpp"
#include "server/export/content/log_table.hpp"
#include "server/record/counting/number.hpp"

#include <algorithm>
#include <set>
#include <tuple>

namespace sawt::exporting {

namespace {

// Budgets, committees and STAR start from sums, which their charts show, and then apply a further rule.
bool has_column_totals(const item& vote) {
    const method_traits& traits = *traits_of(vote.method);
    return is_plain_sum(vote) || traits.result == result_form::budget || traits.result == result_form::committee ||
        traits.unit == "points";
}

vote_log_figures as_log_figures(const std::vector<rational>& exact) {
    vote_log_figures figures;
    figures.reserve(exact.size());
    for (const rational& one : exact) figures.emplace_back(to_double(one));
    return figures;
}

bool sorts_before(const marks& left, const marks& right) {
    if (left.words != right.words) return left.words < right.words;
    const auto key = [](const mark& one) { return std::tuple(one.option, one.axis, -one.value); };
    return std::ranges::lexicographical_compare(left.options, right.options, {}, key, key);
}

}  // namespace

bool is_plain_sum(const item& vote) {
    const method_traits& traits = *traits_of(vote.method);
    if (traits.ballot != ballot_form::scores)
        return traits.result == result_form::sums && traits.ballot != ballot_form::pairs;
    const nlohmann::json params = parameters_in_force(vote);
    return at(params, {"rank_by"}) == "sum" && number_in(at(params, {"min_raters"})).value_or(0) == 0;
}

vote_log_ballots::vote_log_ballots(const voice& in, const chronicle& replayed, const decision& of)
    : in_(in),
      vote_(of.plan),
      round_(*replayed.state().find(of.plan.id)->round(of.round)),
      traits_(*traits_of(of.plan.method)),
      axes_(numbers_per_option(of.plan)) {
    if (!round_.is_unread()) collect(replayed);
    weigh(replayed.state(), of);
    if (has_column_totals(vote_)) add_up();
    sort();
}

void vote_log_ballots::collect(const chronicle& replayed) {
    ballots_.reserve(round_.ballots.size());
    round_.ballots.each([&](std::string_view voter, const kept_ballot& kept) {
        if (!round_.is_sealed && round_.excluded.contains(voter)) return;
        const auto [known, is_new] = readings_.try_emplace(kept.ballot);
        if (is_new) known->second = round_.is_mistyped(kept.ballot) ? reading{} : read_as_written(vote_, kept.ballot);
        const standing is = round_.box->stands(known->second, kept.group);
        group* from = is == standing::counted ? &groups_[kept.group] : nullptr;
        if (from != nullptr) ++from->counted[&known->second];
        // Listed ballots are kept by code, with a "+" and their place if an earlier one has the same code.
        const named_voter who = replayed.voter_of(kept.entry);
        std::string label =
            round_.is_sealed ? std::string(voter.substr(0, voter.find('+'))) : voter_label(in_, who.name, who.card);
        if (round_.is_sealed && !disclosure::lists_receipt_codes(vote_, round_)) label.clear();
        ballots_.push_back({is, who.name.empty() ? who.card : 0, std::move(label), &known->second, from,
            is == standing::blank && round_.is_spoiled(kept.ballot)});
    });
    for (const auto& [option, count] : round_.hands) {
        // Each abstention has a row, however it was cast.
        if (option.empty()) {
            const reading& blank = readings_.try_emplace("{}", read_as_written(vote_, "{}")).first->second;
            ballots_.insert(ballots_.end(), count, {standing::blank, 0, "", &blank, nullptr, false});
            continue;
        }
        const reading raised = vote_.rule->read({{"choice", option}});
        if (round_.box->stands(raised, "") == standing::counted) hands_[raised.says.options.front().option] = count;
    }
}

// Different weights would tell apart the small groups that the result merges. No pseudonym links a row to another
// round, so each round is judged alone.
void vote_log_ballots::weigh(const workshop& state, const decision& of) {
    const std::set<std::string, std::less<>> named = groups_named_in(state, round_);
    const auto is_merged = [&](std::string_view id) { return !id.empty() && !named.contains(id); };
    std::set<rational> merged_weights;
    for (auto& [id, one] : groups_) {
        std::uint64_t ballots = 0;
        for (const auto& [read, count] : one.counted) ballots += count;
        one.weight = of.ballot_weight(id, ballots);
        if (is_merged(id)) merged_weights.insert(one.weight);
    }
    withholds_weights_ = merged_weights.size() > 1;
    for (auto& [id, one] : groups_)
        if (!withholds_weights_ || !is_merged(id)) one.shown_weight = to_double(one.weight);
}

void vote_log_ballots::add_up() {
    totals_.resize(vote_.options.size());
    adjustment_.resize(totals_.size());
    for (const auto& [id, one] : groups_)
        for (const auto& [read, count] : one.counted) {
            const std::vector<rational> points = points_of(read->says);
            for (std::size_t i = 0; i < points.size(); ++i) {
                if (points[i] == 0) continue;
                const rational sum = points[i] * count;
                totals_[i] += sum * one.weight;
                if (!one.shown_weight) adjustment_[i] += sum * (has_subtotal() ? one.weight : rational(one.weight - 1));
            }
        }
    for (const auto& [column, count] : hands_) totals_[column] += count;
}

// Only what a row shows may decide its place. Equal anonymous ballots stand together, so that they are easy to count.
void vote_log_ballots::sort() {
    const bool is_by_label = vote_.ballots != secrecy::pseudonymous;
    std::ranges::sort(ballots_, [is_by_label](const ballot& left, const ballot& right) {
        if (left.is != right.is) return left.is < right.is;
        if (left.is_spoiled != right.is_spoiled) return right.is_spoiled;
        if (left.card != right.card) return left.card < right.card;
        if (is_by_label && left.label != right.label) return left.label < right.label;
        if (left.weight() != right.weight()) return left.weight() > right.weight();
        if (left.read != right.read) {
            if (sorts_before(left.read->says, right.read->says)) return true;
            if (sorts_before(right.read->says, left.read->says)) return false;
        }
        return left.label < right.label;
    });
}

// Only the counting rule knows what a rank is worth, so it counts that ballot alone.
std::vector<rational> vote_log_ballots::points_of(const marks& says) const {
    std::vector<rational> points(vote_.options.size());
    if (traits_.ballot != ballot_form::ranking) {
        for (const mark& one : says.options) points[one.option] = one.value;
        return points;
    }
    const auto alone = vote_.rule->open_tally();
    alone->add(says, 1);
    const weighted_tally part{"", alone.get(), 1};
    const outcome counted = vote_.rule->count({&part, 1});
    for (std::size_t i = 0; i < points.size(); ++i) points[i] = counted.scores[i].value_or(0);
    return points;
}

vote_log_figures vote_log_ballots::values_of(const marks& says) const {
    const ballot_form form = traits_.ballot;
    vote_log_figures values(vote_.options.size() * axes_);
    if (!totals_.empty() && form != ballot_form::ranking && form != ballot_form::scores)
        values.assign(values.size(), 0.0);
    for (const mark& one : says.options) {
        const auto value = static_cast<double>(one.value);
        if (form == ballot_form::pairs) {  // `axis` is the other option, and a draw is half a win for each
            const double won = one.value == 0 ? 0.5 : 1;
            values[one.option] = values[one.option].value_or(0) + won;
            values[one.axis] = values[one.axis].value_or(0) + 1 - won;
        } else if (form == ballot_form::number) {
            values.front() = value / number_hundredths;
        } else {
            values[one.option * axes_ + one.axis] = form == ballot_form::ranking ? value + 1 : value;
        }
    }
    return values;
}

vote_log_row vote_log_ballots::row_of(const ballot& one) const {
    if (one.is_spoiled) return {vote_log_row::kind::spoiled};
    if (one.from == nullptr)
        return {one.is == standing::blank ? vote_log_row::kind::abstention : vote_log_row::kind::invalid};
    // Subtracting these ballots from the totals would leave exactly those with another weight.
    if (has_subtotal() && !one.weight()) return {};
    vote_log_row row{.weight = one.weight(), .values = values_of(one.read->says)};
    if (has_text()) row.text = ballot_words(vote_, one.read->says, std::string(in_.language()));
    if (totals_.empty()) return row;
    row.counted = traits_.ballot == ballot_form::ranking ? as_log_figures(points_of(one.read->says)) : row.values;
    for (std::optional<double>& figure : row.counted)
        if (figure) *figure *= row.weight.value_or(1);
    return row;
}

bool vote_log_ballots::has_text() const {
    return traits_.ballot == ballot_form::ranking || traits_.ballot == ballot_form::pairs ||
        traits_.ballot == ballot_form::texts || traits_.result == result_form::grades;
}

vote_log_figures vote_log_ballots::totals() const { return as_log_figures(totals_); }

void vote_log_ballots::each_row(const std::function<void(const vote_log_row&)>& visit) const {
    vote_log_row row;
    for (std::size_t i = 0; i < ballots_.size(); ++i) {
        const ballot& one = ballots_[i];
        const bool is_repeat = i > 0 && one.read == ballots_[i - 1].read && one.is == ballots_[i - 1].is &&
            one.weight() == ballots_[i - 1].weight();
        if (!is_repeat) row = row_of(one);
        row.number = i + 1;
        row.label = one.label;
        visit(row);
    }
    if (!hands_.empty()) {
        vote_log_figures raised(totals_.size(), 0.0);
        for (const auto& [column, count] : hands_) raised[column] = count;
        visit({.is = vote_log_row::kind::hands, .weight = 1.0, .values = raised, .counted = raised});
    }
    if (withholds_weights_ && !totals_.empty()) {
        const vote_log_figures added = as_log_figures(adjustment_);
        visit({.is = vote_log_row::kind::adjustment, .values = added, .counted = added});
    }
}

}  // namespace sawt::exporting
