#include "server/export/content/comparison.hpp"

#include "server/core/views.hpp"

#include <sawt/plan.hpp>

#include <nlohmann/json.hpp>

namespace sawt::exporting {

std::string comparison_json(const workshop& of) {
    const core::visible_workshop visible(of, disclosure::audience::organiser);
    nlohmann::json all{{"entries", of.last()}, {"created", of.created_at()}, {"voters", attendance_of(of).people},
        {"workshop", core::workshop_view(visible)}, {"tallies", nlohmann::json::array()},
        {"plan", to_json(visible.plan(), false)}};
    for (const core::visible_round& round : visible.current_rounds(core::item_scope::all))
        all["tallies"].push_back(
            nlohmann::json::parse(core::tally_view(round, disclosure::counting_at_once(of), core::extent::document)));
    return all.dump();
}

}  // namespace sawt::exporting
