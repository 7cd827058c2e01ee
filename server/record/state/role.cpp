#include <sawt/role.hpp>

#include "server/record/state/command_refusal.hpp"
#include "server/record/state/legacy_roles.hpp"
#include "server/record/state/role_command.hpp"

#include <sawt/categories.hpp>
#include <sawt/plan.hpp>
#include <sawt/verdict.hpp>
#include <sawt/reasons.hpp>

#include <algorithm>
#include <array>

namespace sawt {

namespace {

constexpr std::array<std::string_view, 14> role_names{"poll", "aside", "swot", "volunteers", "motion", "decision",
    "election", "priorities", "projects", "funding", "reasons", "vision", "profile", "evaluation"};

bool has_swot_categories(const item& vote) {
    constexpr std::array<std::string_view, 4> quadrants{"strengths", "weaknesses", "opportunities", "threats"};
    const std::vector<category> all = categories_of(vote);
    return all.size() == quadrants.size() && std::all_of(all.begin(), all.end(), [&](const category& one) {
        return std::find(quadrants.begin(), quadrants.end(), one.id) != quadrants.end();
    });
}

bool is_declared_motion(const item& vote) { return !vote.in_favour.empty() && !vote.is_implied_motion; }

bool could_be_motion(const item& vote) {
    return vote.method == "plurality" && vote.options.size() == 2 && decides(vote) && !vote.runoff_of;
}

}  // namespace

std::string_view to_text(item_role role) { return role_names.at(static_cast<std::size_t>(role)); }

std::optional<item_role> role_named(std::string_view name) {
    const auto* const found = std::find(role_names.begin(), role_names.end(), name);
    if (found == role_names.end()) return std::nullopt;
    return static_cast<item_role>(found - role_names.begin());
}

item_role role_of(const workshop& state, const item_state& vote) {
    const item_state* tied = vote.plan.runoff_of ? state.find(vote.plan.runoff_of->item) : nullptr;
    const item_state& source = tied != nullptr ? *tied : vote;
    if (!source.plan.role && asks_for_number(source.plan)) return item_role::poll;
    return source.plan.role ? *source.plan.role : legacy::assumed_role(state, source);
}

std::string_view role_mismatch(const item& vote, item_role role) {
    const std::string_view unless_poll = decides(vote) ? R"(needs "decides": false)" : "",
                           unless_decision = decides(vote) ? "" : R"(needs "decides": true)";
    if (is_declared_motion(vote)) return role == item_role::motion ? "" : R"(must be "motion" with "in_favour")";
    if (reasons_request_of(vote)) return role != item_role::reasons ? R"(must be "reasons")" : unless_poll;
    const bool has_options =
        !is_by_tables(vote) && !asks_for_number(vote) && (!vote.options.empty() || awaits_options(vote));
    switch (role) {
        case item_role::poll:
        case item_role::evaluation:
        case item_role::aside: return unless_poll;
        case item_role::swot:
            return has_swot_categories(vote) ? ""
                                             : "needs the categories strengths, weaknesses, opportunities and threats";
        case item_role::reasons: return R"(needs the parameter "reasons")";
        case item_role::motion: return vote.in_favour.empty() ? R"(needs "in_favour")" : "";
        case item_role::decision:
        case item_role::election: return unless_decision;
        case item_role::funding: return !is_budget(vote) ? "needs a budget method" : unless_decision;
        case item_role::profile:
            if (vote.method != "plurality" || vote.ballots != secrecy::secret) return "needs a secret single choice";
            return unless_poll;
        case item_role::vision:
            if (!decides(vote)) return unless_decision;
            break;
        case item_role::volunteers:
        case item_role::priorities:
        case item_role::projects: break;
    }
    return has_options ? "" : "needs a vote on options";
}

std::vector<item_role> possible_roles(const item& vote) {
    std::vector<item_role> all;
    if (vote.runoff_of || is_by_tables(vote) || asks_for_reasons(vote)) return all;
    for (std::size_t i = 0; i < role_names.size(); ++i) {
        const auto role = static_cast<item_role>(i);
        if (role == item_role::motion ? could_be_motion(vote) : role_mismatch(vote, role).empty()) all.push_back(role);
    }
    return all;
}

std::optional<refusal> check_role_command(const act& command, const item& vote) {
    const auto role = role_named(command.role.value_or(""));
    const std::vector<item_role> possible = possible_roles(vote);
    if (!role || std::find(possible.begin(), possible.end(), *role) == possible.end())
        return refuse_command("role-mismatch", "role must be one that fits the way the vote is counted");
    if (*role != item_role::motion) return std::nullopt;
    const std::string in_favour = command.option.value_or(vote.in_favour);
    const bool fits = is_declared_motion(vote)
        ? in_favour == vote.in_favour
        : std::find(vote.option_ids.begin(), vote.option_ids.end(), in_favour) != vote.option_ids.end();
    if (fits) return std::nullopt;
    return refuse_command("no-such-option", "option must be the one that approves the motion");
}

void workshop::apply_role(const act& command, item_state& it, applied& into) {
    item& vote = it.plan;
    vote.role = role_named(command.role.value_or(""));
    vote.priorities.reset();
    for (const auto& other : items_) {
        if (!other->plan.runoff_of || other->plan.runoff_of->item != vote.id) continue;
        other->plan.role = vote.role == item_role::election ? item_role::election : item_role::decision;
        other->plan.priorities.reset();
        into.items.push_back(other->plan.id);
    }
    if (is_declared_motion(vote)) return;
    vote.is_implied_motion = vote.role == item_role::motion;
    vote.in_favour = vote.is_implied_motion ? command.option.value_or(vote.in_favour) : "";
}

}  // namespace sawt
