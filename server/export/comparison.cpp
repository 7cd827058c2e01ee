#include "server/export/comparison.hpp"

#include "server/core/views.hpp"

#include <sawt/plan.hpp>

#include <nlohmann/json.hpp>

namespace sawt::exporting {

std::string comparison_json(const workshop& of) {
    nlohmann::json all{{"entries", of.last()}, {"created", of.created_at()}, {"voters", of.voters()},
        {"workshop", core::workshop_view(of, core::role::organiser)}, {"tallies", nlohmann::json::array()},
        {"plan", to_json(plan_of(of), false)}};
    for (const auto& it : of.items())
        for (const vote_round& round : it->rounds)
            all["tallies"].push_back(nlohmann::json::parse(core::tally_view(
                of, *it, round, core::role::organiser, core::counting_at_once(of), core::extent::document)));
    return all.dump();
}

}  // namespace sawt::exporting
