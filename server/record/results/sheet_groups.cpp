// A result by stakeholder group, in one figure for each option.
#include "sheet_reading.hpp"

#include <algorithm>

namespace sawt {

using nlohmann::json;

namespace {

double part(const rational& value, const rational& whole) {
    if (whole <= 0) return 0;
    return std::clamp(to_double(value / whole), 0.0, 1.0);
}

// The place in the group's own ranking; those that tie share it.
std::vector<group_figure> group_places(const sheet_reading& in, const std::vector<std::string>& options) {
    std::vector<group_figure> figures(options.size());
    std::size_t place = 1;
    for (const auto& tier : in.tiers()) {
        for (const std::string& id : tier) {
            const auto at = std::find(options.begin(), options.end(), id);
            if (at != options.end())
                figures[static_cast<std::size_t>(at - options.begin())] = {
                    rational(place), part(rational(options.size() - place + 1), rational(options.size()))};
        }
        place += tier.size();
    }
    return figures;
}

group_figure figure_of(const sheet_reading& in, const std::string& option) {
    const rating_scale& scale = in.scale();
    const auto on_scale = [&](const std::optional<rational>& value) {
        if (!value) return group_figure{};
        return group_figure{*value, part(*value - scale.low, rational(scale.high - scale.low))};
    };
    switch (in.form()) {
        case result_form::ratings: return on_scale(in.number({"stats", option, "mean"}));
        case result_form::estimates: return on_scale(in.number({"stats", option, "median"}));
        case result_form::histogram: return {in.score_cell(option)};  // a median has no scale to fill
        case result_form::grades: return {in.grade(option), part(in.score(option).value_or(0), rational(scale.high))};
        case result_form::budget: {
            const rational votes = in.score(option).value_or(0);
            return {votes, part(votes, in.number({"turnout", "counted"}).value_or(0))};
        }
        default: break;
    }
    const rational base = in.number({"base", "value"}).value_or(0);
    const rational share = base > 0 ? rational(in.score(option).value_or(0) / base) : rational(0);
    return {sheet_share{share}, part(share, 1)};
}

}  // namespace

bool group_figures_are_places(const item& vote) {
    const method_traits* traits = traits_of(vote.method);
    if (traits == nullptr || traits->has_shares) return false;
    switch (traits->result) {
        case result_form::ratings:
        case result_form::estimates:
        case result_form::grades:
        case result_form::histogram:
        case result_form::budget: return false;
        default: return true;
    }
}

std::vector<group_figure> group_figures(const item& vote, const json& result) {
    const sheet_reading in(vote, result);
    if (in.number({"turnout", "counted"}).value_or(0) == 0) return std::vector<group_figure>(vote.option_ids.size());
    if (group_figures_are_places(vote)) return group_places(in, vote.option_ids);
    std::vector<group_figure> figures;
    for (const std::string& option : vote.option_ids) figures.push_back(figure_of(in, option));
    return figures;
}

}  // namespace sawt
