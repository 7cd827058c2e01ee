#include "budget_ballot.hpp"

#include "approval_ballot.hpp"
#include "ranking_ballot.hpp"

namespace sawt {

namespace {

// Sums over a ballot stay in a machine word, and every value is exact as a float.
constexpr std::int64_t project_points_max = 1'000'000'000;

reading read_project_points(const ballot_paper& paper, const nlohmann::json& ballot) {
    if (!ballot.is_object()) return invalid_ballot(reasons::wrong_shape);
    const auto points = ballot.find("points");
    if (points == ballot.end()) return blank_ballot();
    if (!points->is_object()) return invalid_ballot(reasons::wrong_shape);
    std::vector<mark> given;
    for (const auto& [id, value] : points->get_ref<const nlohmann::json::object_t&>()) {
        const auto option = paper.find(id);
        if (!option) return invalid_ballot(reasons::unknown_option);
        const auto number = whole_value(value);
        if (!number) return invalid_ballot(reasons::not_whole);
        if (*number < 0 || *number > project_points_max) return invalid_ballot(reasons::out_of_range);
        if (*number != 0) given.push_back({.option = *option, .value = *number});
    }
    return given.empty() ? blank_ballot() : counted_ballot(std::move(given));
}

}  // namespace

budget_ballot::budget_ballot(const params& rules, const ballot_paper& paper) {
    const auto name = rules.one_of("ballot", {"approve", "points", "ranking"});
    if (name == "points") form_ = form::points;
    if (name != "ranking") return;
    form_ = form::ranking;
    first_rank_points_ =
        static_cast<std::int64_t>(rules.whole("max_ranked", 1, project_points_max).value_or(paper.size()));
}

reading budget_ballot::read(const ballot_paper& paper, const nlohmann::json& ballot) const {
    if (form_ == form::points) return read_project_points(paper, ballot);
    return form_ == form::ranking ? read_ranks(paper, ballot) : read_approvals(paper, ballot);
}

reading budget_ballot::read_ranks(const ballot_paper& paper, const nlohmann::json& ballot) const {
    static const nlohmann::json no_equal_ranks{{"strict", true}};
    static const ranking_ballot strict{params(&no_equal_ranks)};
    reading read = strict.read(paper, ballot);
    if (static_cast<std::int64_t>(read.says.options.size()) > first_rank_points_)
        return invalid_ballot(reasons::too_many);
    for (mark& ranked : read.says.options) ranked.value = first_rank_points_ - ranked.value;
    return read;
}

bool is_case_only_parameter(std::string_view method, std::string_view name) {
    const method_traits* traits = traits_of(method);
    return traits != nullptr && traits->ballot == ballot_form::budget && (name == "ballot" || name == "max_ranked");
}

}  // namespace sawt
