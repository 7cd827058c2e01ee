#include "server/formats/round_file.hpp"

#include "server/record/state/meeting_rules.hpp"
#include "server/record/state/raised_hands.hpp"
#include "server/formats/reading.hpp"

#include <algorithm>

namespace sawt::formats {

namespace {

using nlohmann::json;

bool holds_form(const ballot_format& format, ballot_form form) {
    return format.forms.find(" " + std::string(to_text(form)) + " ") != std::string_view::npos;
}

ballot_kind kind_of(ballot_form form) {
    if (form == ballot_form::approval || form == ballot_form::budget) return ballot_kind::approvals;
    return form == ballot_form::choice || form == ballot_form::ranking ? ballot_kind::ranking : ballot_kind::points;
}

std::vector<preference> preferences_of(const marks& ballot, ballot_form form) {
    ballot_line line;
    const bool has_points = kind_of(form) == ballot_kind::points;
    for (const mark& one : ballot.options)
        line.preferences.push_back(
            {one.option, form == ballot_form::ranking ? static_cast<std::uint32_t>(one.value) : 0,
                has_points ? std::optional(one.value) : std::nullopt});
    if (has_points) rank_by_points(line);
    std::ranges::stable_sort(line.preferences, {}, &preference::tier);
    return std::move(line.preferences);
}

class round_writer {
public:
    round_writer(const workshop& state, const item& vote, const vote_round& round)
        : state_(state), vote_(vote), round_(round), form_(traits_of(vote.method)->ballot) {}

    written_file write(const ballot_format& format, std::string_view language) {
        collect_ballots();
        const auto ballots = merged_ballots();
        return format.write(describe(language), ballots);
    }

private:
    void collect_ballots() {
        const auto add = [&](const json& ballot, std::string_view group, std::uint64_t n) {
            const reading read = vote_.rule->read(ballot);
            if (round_.box->stands(read, group) == standing::counted)
                by_group_[std::string(group)][preferences_of(read.says, form_)] += n;
        };
        round_.ballots.each([&](std::string_view voter, const kept_ballot& kept) {
            if (round_.is_sealed || !round_.excluded.contains(voter))
                add(json::parse(kept.ballot, nullptr, false), kept.group, 1);
        });
        for (const auto& [option, count] : round_.hands) add(ballot_of_hand(option), "", count);
    }

    rational ballot_weight_in(const std::string& group) const {
        const auto found = vote_.weighting.weights.find(group);
        if (found == vote_.weighting.weights.end()) return 1;
        if (vote_.weighting.how == group_weighting::mode::multiplier) return found->second;
        std::uint64_t counted = 0;
        for (const auto& [preferences, n] : by_group_.at(group)) counted += n;
        return found->second / counted;
    }

    // A ballot of weight 3 becomes three ballots, which every program can count. The commonest come first.
    std::vector<ballot_line> merged_ballots() {
        std::map<std::vector<preference>, std::uint64_t> merged;
        std::set<rational> weights;
        rational total;
        for (const auto& [group, ballots] : by_group_) {
            const rational weight = *weights.insert(ballot_weight_in(group)).first;
            if (denominator(weight) != 1)
                throw file_problem{"the format holds whole ballots, but group weights make some count as a fraction"};
            for (const auto& [preferences, n] : ballots) {
                if ((total += weight * n) > ballots_max) throw file_problem{"the group weights are too large"};
                if (weight != 0) merged[preferences] += static_cast<std::uint64_t>(numerator(weight)) * n;
            }
        }
        if (weights.size() > 1 && !round_.box->cut_by_group(state_.groups_in(vote_), state_.order_in(round_)))
            throw file_problem{"the weights of the ballots would show how a small group voted"};
        is_weighted_ = std::ranges::any_of(weights, [](const rational& weight) { return weight != 1; });
        std::vector<ballot_line> lines;
        lines.reserve(merged.size());
        for (const auto& [preferences, n] : merged) lines.push_back({.n = n, .preferences = preferences});
        std::ranges::stable_sort(lines, std::greater<>(), &ballot_line::n);
        return lines;
    }

    election describe(std::string_view language) const {
        election made;
        made.title = vote_.title.in(language);
        made.kind = kind_of(form_);
        for (const option& one : vote_.options) made.candidates.push_back({one.id, std::string(one.text.in(language))});
        describe_rule(made);
        const turnout cast = round_.box->cast();
        made.blank = cast.empty;
        made.invalid = cast.invalid;
        if (is_weighted_)
            made.notes.push_back("each of the " + std::to_string(cast.counted()) +
                " counted ballots is listed as often as its group's weight, so turnout cannot be read from this file");
        if (!round_.annulled.empty()) made.notes.emplace_back("this round was annulled, and its result does not stand");
        for (const auto& [option, reason] : round_.annulled_options)
            made.notes.push_back("the option \"" + option + "\" was annulled; it is counted but cannot be adopted");
        return made;
    }

    // Defaults are written out, since those of a format may differ.
    void describe_rule(election& made) const {
        made.method = vote_.method;
        json in_force = parameters_in_force(vote_in_round(vote_, round_));
        if (const auto eligible = round_.box->entitled().eligible) in_force["eligible"] = *eligible;
        for (const auto& [name, value] : in_force.items()) {
            const bool is_turnout = name == "eligible" || name.starts_with("quorum");
            if (value.is_null() || name.starts_with("group_") || (is_turnout && is_weighted_)) continue;
            // A ballot file does not have those present.
            if (name.starts_with("quorum") && round_.box->entitled().quorum_counts_present) continue;
            if (name == "low" || name == "high") continue;  // labels, which no count needs
            const bool is_shared = is_turnout || name == "seats" || name == "budget" || name == "costs";
            (is_shared ? made.shared_params : made.method_params)[name] = value;
        }
        if (form_ != ballot_form::scores) return;
        const bool has_grades = in_force.contains("grades");
        made.scale_min = has_grades ? 0 : in_force["min"].get<std::int64_t>();
        made.scale_max =
            has_grades ? static_cast<std::int64_t>(in_force["grades"].size()) - 1 : in_force["max"].get<std::int64_t>();
    }

    const workshop& state_;
    const item& vote_;
    const vote_round& round_;
    ballot_form form_;
    std::map<std::string, std::map<std::vector<preference>, std::uint64_t>> by_group_;
    bool is_weighted_ = false;
};

const vote_round& default_round(const item_state& vote) {
    if (const vote_round* official = vote.standing()) return *official;
    const bool is_waiting = vote.now().status != item_status::closed && vote.rounds.size() > 1;
    return is_waiting ? vote.rounds[vote.rounds.size() - 2] : vote.now();
}

export_refusal unknown_vote(const workshop& state, const std::string& id) {
    std::string votes;
    for (const auto& one : state.items())
        if (!one->rounds.empty()) votes.append(votes.empty() ? "; the votes are " : ", ").append(one->plan.id);
    return {export_refusal::kind::unknown_item, "there is no vote " + excerpt(id) + votes};
}

export_refusal wrong_format(const item& vote, const ballot_format& format) {
    std::string fitting;
    for (const ballot_format& other : ballot_formats())
        if (holds_form(other, traits_of(vote.method)->ballot))
            fitting.append(fitting.empty() ? "" : " or ").append(other.name);
    return {export_refusal::kind::does_not_fit,
        std::string(format.name) + " cannot hold the ballots of the method \"" + vote.method + "\"; " +
            (fitting.empty() ? "only the log has them" : "use " + fitting)};
}

}  // namespace

std::variant<written_file, export_refusal> write_round(
    const workshop& state, const round_choice& choice, const ballot_format& format) {
    using enum export_refusal::kind;
    const item_state* vote = state.find(choice.item);
    if (vote == nullptr || vote->rounds.empty()) return unknown_vote(state, choice.item);
    const vote_round* round = choice.round == 0 ? &default_round(*vote) : vote->round(choice.round);
    if (round == nullptr)
        return export_refusal{unknown_item, "the vote's last round is " + std::to_string(vote->rounds.size())};
    if (!holds_form(format, traits_of(vote->plan.method)->ballot)) return wrong_format(vote->plan, format);
    if (round->status != item_status::closed || round->is_opening())
        return export_refusal{not_closed, "round " + std::to_string(round->number) + " is not closed"};
    if (round->was_annulled_unread)
        return export_refusal{withheld, "this secret round was annulled while open, so its ballots were never opened"};
    if (round->withheld_under != 0)
        return export_refusal{withheld,
            "this secret vote had fewer than " + std::to_string(round->withheld_under) +
                " voters, so its ballots were never opened"};
    const auto& languages = state.plan().languages;
    const bool is_offered = languages.empty() || std::ranges::find(languages, choice.language) != languages.end();
    try {
        return round_writer(state, vote->plan, *round).write(format, is_offered ? choice.language : languages.front());
    } catch (file_problem& problem) {
        return export_refusal{does_not_fit, std::move(problem.text)};
    }
}

}  // namespace sawt::formats
