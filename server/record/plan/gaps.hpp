// What a funder may miss in the plan. Pure functions.
#pragma once

#include <sawt/plan.hpp>

namespace sawt::planning {

struct plan_gap {
    struct section {
        std::string id;        // of a subject, or "governance"
        std::string number{};  // of an objective or project
    };
    std::string_view name;
    bool is_main = false;  // a funder notices it first
    std::vector<section> sections{};
};

// Each kind once, and the main ones first.
std::vector<plan_gap> gaps_in(const strategy_plan& plan);

}  // namespace sawt::planning
