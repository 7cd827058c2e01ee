#include "server/record/state/check_in.hpp"

#include <sawt/canonical.hpp>

#include <nlohmann/json.hpp>

namespace sawt {

std::optional<check_in_changes> read_check_in(const act& command, const card_registry& cards) {
    const auto what = parse_json(command.body);
    if (!what || !what->is_object()) return std::nullopt;
    check_in_changes changes;
    for (const auto& [name, numbers] : what->items()) {
        if ((name != "in" && name != "out") || !numbers.is_array()) return std::nullopt;
        for (const nlohmann::json& number : numbers) {
            if (!number.is_number_unsigned() || number < 1 || number > cards.all().size()) return std::nullopt;
            (name == "in" ? changes.checked : changes.unchecked).push_back(number.get<std::uint32_t>());
        }
    }
    return changes;
}

std::optional<act> check_in_command(const card_registry& cards, const std::set<std::uint32_t>& checked) {
    nlohmann::json what = nlohmann::json::object();
    for (const voting_card& card : cards.all())
        if (checked.contains(card.number) != card.is_checked_in)
            what[card.is_checked_in ? "out" : "in"].push_back(card.number);
    if (what.empty()) return std::nullopt;
    act command;
    command.what = deed::check_in;
    command.body = what.dump();
    return command;
}

}  // namespace sawt
