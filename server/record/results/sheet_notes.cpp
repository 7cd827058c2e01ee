// The words that keep a result from being misread: a motion's headline, the direction of ratings, and why an order is
// not that of the bars.
#include "sheet_reading.hpp"

#include "server/record/counting/majority_rule.hpp"

#include <algorithm>

namespace sawt {

namespace {

struct rating_sides {
    rational low, middle, high;
};

// With the organiser's own labels, the ends of a scale no longer mean "disagree" and "agree".
bool is_agreement_scale(const sheet_reading& in) {
    return in.unit() == "agreement" && text_of(in.rule({"low"})).empty() && text_of(in.rule({"high"})).empty();
}

// Agreement begins beside the middle of its scale. A rating is high or low only outside the middle fifth.
rating_sides sides_of(const sheet_reading& in, std::string_view option, bool asks_agreement) {
    const rating_scale& scale = in.scale();
    const rational centre(scale.low + scale.high, 2), margin(asks_agreement ? 0 : scale.high - scale.low, 10);
    rating_sides sides;
    for (const auto& [value, weight] : in.ratings(option)) {
        const rational offset = value - centre;
        (offset > margin ? sides.high : offset < -margin ? sides.low : sides.middle) += weight;
    }
    return sides;
}

bool is_outranked_by_shorter_bar(const std::vector<sheet_line>& lines, bool or_equal) {
    const rational* shortest = nullptr;  // of the better ranks
    for (std::size_t from = 0, to = 0; from < lines.size(); from = to) {
        const rational* next = shortest;
        for (; to < lines.size() && lines[to].place == lines[from].place; ++to) {
            const auto* value = std::get_if<rational>(&lines[to].value);
            if (value == nullptr) continue;
            if (shortest != nullptr && (*value > *shortest || (or_equal && *value == *shortest))) return true;
            if (next == nullptr || *value < *next) next = value;
        }
        shortest = next;
    }
    return false;
}

std::string_view budget_note(const sheet_reading& in, const std::vector<sheet_line>& lines) {
    std::optional<rational> least_funded;
    rational most_unfunded;
    for (const sheet_line& line : lines) {
        const rational votes = in.score(line.id).value_or(0);
        if (in.turn_of(line.id))
            least_funded = std::min(least_funded.value_or(votes), votes);
        else
            most_unfunded = std::max(most_unfunded, votes);
    }
    if (!least_funded || most_unfunded < *least_funded) return {};
    if (in.rule_is("completion", "add1") || in.rule_is("completion", "add1_greedy")) return "order_raised_shares";
    if (in.vote().method == "pb_mes") return "order_equal_shares";
    return in.rule_is("by", "votes_per_cost") ? "order_per_cost" : "order_budget";
}

std::string_view rating_note(const sheet_reading& in, const std::vector<sheet_line>& lines) {
    const bool shows_median = in.form() == result_form::estimates, by_median = in.rule_is("rank_by", "median");
    if (in.rule_is("rank_by", "sum")) return is_outranked_by_shorter_bar(lines, true) ? "order_sum" : "";
    if (shows_median == by_median) return is_outranked_by_shorter_bar(lines, false) ? "order_raters" : "";
    if (!is_outranked_by_shorter_bar(lines, true)) return {};
    return by_median ? "order_median" : "order_mean";
}

// A selection adopts its best option even if the room dislikes them all.
bool is_leader_disliked(const sheet_reading& in, const std::vector<sheet_line>& lines) {
    const bool is_rated = in.form() == result_form::ratings || in.form() == result_form::grades;
    if (!is_rated || lines.empty() || !decides(in.vote())) return false;
    const auto [low, middle, high] = sides_of(in, lines.front().id, is_agreement_scale(in));
    return low > middle + high;
}

}  // namespace

std::optional<sheet_words> rating_direction(const sheet_reading& in, std::string_view option) {
    const bool agrees = is_agreement_scale(in);
    const auto [low, middle, high] = sides_of(in, option, agrees);
    const rational all = low + middle + high;
    if (all == 0) return std::nullopt;
    if (high == all) return sheet_words{agrees ? "all_agree" : "all_high"};
    if (low == all) return sheet_words{agrees ? "all_disagree" : "all_low"};
    if (3 * low > all && 3 * high > all) return sheet_words{"divided"};
    if (2 * high > all) return sheet_words{agrees ? "most_agree" : "most_high"};
    if (2 * low > all) return sheet_words{agrees ? "most_disagree" : "most_low"};
    if (2 * middle > all) return sheet_words{agrees ? "most_neutral" : "most_middle"};
    return sheet_words{"mixed"};
}

std::vector<sheet_words> order_notes(const sheet_reading& in, const std::vector<sheet_line>& lines) {
    std::string_view key;
    switch (in.form()) {
        case result_form::budget: key = budget_note(in, lines); break;
        case result_form::ratings:
        case result_form::estimates: key = rating_note(in, lines); break;
        case result_form::rounds:
            if (is_outranked_by_shorter_bar(lines, false)) key = in.has_runoff() ? "order_runoff" : "order_transfers";
            break;
        case result_form::committee:
            if (is_outranked_by_shorter_bar(lines, false)) key = "order_proportional";
            break;
        case result_form::duels:
            if (is_outranked_by_shorter_bar(lines, true)) key = in.unit() == "duels" ? "order_net" : "order_strength";
            break;
        default: break;
    }
    std::vector<sheet_words> notes;
    if (is_leader_disliked(in, lines)) notes.push_back({"leader_disliked"});
    if (!key.empty()) notes.push_back({key});
    return notes;
}

std::vector<sheet_words> motion_headline(const sheet_reading& in, const verdict& decided) {
    const item& vote = in.vote();
    const std::string& against = vote.option_ids[vote.option_ids.front() == vote.in_favour ? 1 : 0];
    const bool is_approved = decided.adopts(vote.in_favour);
    const auto in_favour = in.score(vote.in_favour).value_or(0);
    const auto opposed = in.score(against).value_or(0);
    const sheet_words outcome{is_approved ? "motion_approved" : "motion_rejected"};
    const majority_base base = majority_in(vote.params).base;
    if ((is_approved && base == majority_base::cast) || !decided.needed)
        return {outcome, {"motion_votes", {{"n", in_favour}, {"against", opposed}}}};
    if (base != majority_base::cast)
        return {outcome,
            {base == majority_base::present ? "motion_short_present" : "motion_short_members",
                {{"n", in_favour}, {"against", opposed}, {"needed", *decided.needed}, {"of", decided.of.value_or(0)}}}};
    return {outcome, {"motion_short", {{"n", in_favour}, {"against", opposed}, {"needed", *decided.needed}}}};
}

}  // namespace sawt
