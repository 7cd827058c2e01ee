// Which state of the plan a download shows. The HTTP API and `sawt export` share these rules. Pure.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace sawt::hall {

// The default is the current plan.
struct plan_choice {
    bool as_adopted = false;  // the first approved version, or else the current plan without progress
    std::uint32_t version = 0, report = 0;
    std::string day{}, from{};  // the last and first day of a report that is not issued, as "2028-03-15"
};

// `format` is a name that `sawt export --format` takes.
bool has_plan_versions(std::string_view format);

// Why the choice is not valid for that format. `prefix` goes before each option's name, as "--" does.
std::optional<std::string> plan_choice_problem(
    const plan_choice& choice, std::string_view format, const std::string& prefix);

// Says that the chosen version or report does not exist.
std::string unknown_plan_text(const plan_choice& choice);

}  // namespace sawt::hall
