// Names an objective or a project as a subject of the register.
#include <sawt/plan.hpp>

#include "server/record/plan/released_commands.hpp"

namespace sawt {

std::string content_target(const plan_objective& of) {
    // The option of a theme that no vote adopted is "table-" and an id, which may be too long for one id.
    return of.item.empty() && of.option.starts_with("table-")
        ? "objective/_table/" + of.option.substr(6)
        : "objective/" + (of.item.empty() ? "_" : of.item) + "/" + of.option;
}

std::string content_target(const plan_project& of) {
    if (!of.subject.empty()) return planning::released_target(of.subject);
    return "project/" + of.item + "/" + std::to_string(of.round) + "/" + of.id;
}

}  // namespace sawt
