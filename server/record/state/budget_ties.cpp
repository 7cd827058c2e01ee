#include "server/record/state/budget_ties.hpp"

#include "server/record/counting/project_budget.hpp"

#include <nlohmann/json.hpp>

#include <algorithm>
#include <numeric>

namespace sawt {

namespace {

using project_positions = std::vector<std::uint32_t>;

std::vector<rational> costs_in(const item& vote) {
    const auto given = nlohmann::json::parse(vote.params);
    return project_budget(params(&given), ballot_paper(vote.option_ids)).costs;
}

class tie_finder {
public:
    tie_finder(const item& vote, vote_round& round, const budget_ties& ties)
        : vote_(vote),
          round_(round),
          ties_(ties),
          costs_(costs_in(vote)),
          is_per_cost_(nlohmann::json::parse(vote.params).value("by", nlohmann::json()) == "votes_per_cost"),
          ballot_order_(vote.option_ids.size()) {
        std::iota(ballot_order_.begin(), ballot_order_.end(), 0U);
    }

    // The tie among the projects with the most votes, which comes before any other. Returns `ties` with it.
    budget_ties find() {
        budget_ties found{.choices = ties_.choices, .open = {}, .places = 0, .uncertain = {}};
        const outcome counted = count(ballot_order_);
        project_positions gainers, uncertain;
        for (const std::uint32_t project : ballot_order_) {
            if (std::ranges::contains(counted.winners, project) || rivals_of(project, counted).empty()) continue;
            const project_positions funded = funded_with(project, place::first);
            if (!std::ranges::contains(funded, project)) continue;
            gainers.push_back(project);
            for (const std::uint32_t winner : counted.winners)
                if (!std::ranges::contains(funded, winner)) uncertain.push_back(winner);
        }
        if (!gainers.empty()) add_first_tie(counted, gainers, std::move(uncertain), found);
        use_order(ballot_order_);
        return found;
    }

private:
    enum class place : std::uint8_t { first, last };

    // `gainers` lost, but would win in another order. `uncertain` are the winners that they would push out.
    void add_first_tie(
        const outcome& counted, const project_positions& gainers, project_positions uncertain, budget_ties& to) {
        const std::uint32_t best = std::ranges::max(gainers, {}, [&](auto one) { return counted.scores[one]; });
        const project_positions rivals = rivals_of(best, counted);
        for (const std::uint32_t rival : rivals)
            if (!std::ranges::contains(funded_with(rival, place::last), rival)) uncertain.push_back(rival);
        if (std::ranges::find_first_of(rivals, uncertain) == rivals.end()) uncertain.append_range(rivals);
        for (const std::uint32_t project : ballot_order_) {
            const bool may_lose = std::ranges::contains(uncertain, project);
            if (may_lose) to.uncertain.push_back(vote_.option_ids[project]);
            if (!(may_lose || std::ranges::contains(gainers, project)) || !are_equal(project, best, counted)) continue;
            to.open.push_back(vote_.option_ids[project]);
            to.places += may_lose ? 1 : 0;
        }
    }

    // Projects that were chosen earlier go first, and annulled ones last.
    std::size_t turn_of(std::uint32_t project) const {
        const std::string& id = vote_.option_ids[project];
        if (round_.annulled_options.contains(id)) return ties_.choices.size() + 1;
        const auto choice =
            std::ranges::find_if(ties_.choices, [&](const auto& one) { return std::ranges::contains(one.chosen, id); });
        return static_cast<std::size_t>(choice - ties_.choices.begin());
    }

    void use_order(project_positions order) {
        std::ranges::stable_sort(order, {}, [this](std::uint32_t project) { return turn_of(project); });
        round_.box->set_rule(vote_.rule->with_tie_order(order));
    }

    outcome count(project_positions order) {
        use_order(std::move(order));
        return round_.box->count();
    }

    project_positions funded_with(std::uint32_t moved, place at) {
        project_positions order = ballot_order_;
        std::erase(order, moved);
        order.insert(at == place::first ? order.begin() : order.end(), moved);
        return count(std::move(order)).winners;
    }

    bool are_equal(std::uint32_t one, std::uint32_t other, const outcome& counted) const {
        const rational votes = counted.scores[one].value_or(0), other_votes = counted.scores[other].value_or(0);
        if (turn_of(one) != turn_of(other) || turn_of(one) > ties_.choices.size()) return false;
        return is_per_cost_ ? votes * costs_[other] == other_votes * costs_[one] : votes == other_votes;
    }

    // The funded projects that are equal to this one.
    project_positions rivals_of(std::uint32_t project, const outcome& counted) const {
        project_positions rivals = counted.winners;
        std::erase_if(rivals, [&](std::uint32_t winner) { return !are_equal(winner, project, counted); });
        return rivals;
    }

    const item& vote_;
    vote_round& round_;
    const budget_ties& ties_;
    std::vector<rational> costs_;
    bool is_per_cost_;
    project_positions ballot_order_;
};

bool are_among(const std::vector<std::string>& ids, const std::vector<std::string>& all) {
    return std::ranges::all_of(ids, [&](const std::string& id) { return std::ranges::contains(all, id); });
}

}  // namespace

void update_budget_ties(const item& vote, vote_round& round) {
    if (!round.budget) return;
    budget_ties ties;
    round.box->set_rule(vote.rule);
    if (round.status == item_status::closed && !round.is_opening()) ties = tie_finder(vote, round, ties).find();
    for (const runoff_outcome& runoff : round.runoffs) {
        if (!are_among(runoff.options, ties.open) || !are_among(ties.open, runoff.options)) continue;
        ties.choices.push_back({runoff.item, runoff.adopted, ties.open, ties.places});
        ties = tie_finder(vote, round, ties).find();
    }
    if (std::ranges::find_first_of(round.tie_break, ties.open) != round.tie_break.end()) {
        ties.choices.push_back({"", round.tie_break, ties.open, ties.places});
        ties = tie_finder(vote, round, ties).find();
        // Another tie may be left, which a longer tie-break settles.
        budget_ties::choice& made = ties.choices.back();
        std::uint32_t places = ties.places;
        for (const std::string& id : vote.option_ids) {
            const bool is_chosen = std::ranges::contains(made.chosen, id),
                       is_open = std::ranges::contains(ties.open, id);
            if ((is_chosen || is_open) && !std::ranges::contains(made.among, id)) made.among.push_back(id);
            if (is_chosen && !is_open) ++places;
        }
        made.places = std::max(made.places, places);
    }
    round.budget = std::move(ties);
}

void withhold_uncertain_projects(const item& vote, const budget_ties& ties, outcome& total) {
    if (ties.uncertain.empty()) return;
    const std::vector<rational> costs = costs_in(vote);
    funding certain;
    for (const std::uint32_t project : total.winners) {
        if (std::ranges::contains(ties.uncertain, vote.option_ids[project])) continue;
        certain.bought.push_back(project);
        certain.spent += costs[project];
    }
    complete_with(total, certain, ballot_paper(vote.option_ids));
}

}  // namespace sawt
