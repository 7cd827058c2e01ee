// What the plan asks of each partner. Each is listed once, however the case of its name was typed. Pure.
#pragma once

#include "server/export/voice.hpp"

#include <sawt/plan.hpp>

#include <string>
#include <vector>

namespace sawt::exporting {

struct partner_request {
    std::string partner;
    rational amount{};
    std::vector<rational> amounts{};  // by project
    std::vector<const plan_project*> projects{};
    std::vector<std::string> titles{};  // of those projects, between isolates

    // More titles than these are hard to read in a sentence, which then has the numbers.
    bool has_few_projects() const { return projects.size() <= 3; }
};

// Both take the plan in the voice's language, and point into it.
std::vector<partner_request> money_requests(const voice& in, const strategy_plan& plan, bool is_committed = false);
std::vector<partner_request> help_requests(const voice& in, const strategy_plan& plan);

}  // namespace sawt::exporting
