// Shortens a list of items, whose settings mostly repeat. web/desk/shell/item_deltas.js restores it. Pure.
#pragma once

#include <nlohmann/json.hpp>

#include <map>
#include <string>

namespace sawt::core {

// An item omits what it shares with the first item of the same method and members, and gives that one's index as
// `base`.
inline void omit_repeated_members(nlohmann::json& items) {
    std::map<std::string, std::size_t> first_by_shape;
    for (std::size_t index = 0; index < items.size(); ++index) {
        auto& members = items[index].get_ref<nlohmann::json::object_t&>();
        std::string shape = items[index].value("method", "");
        for (const auto& member : members) shape.append(" ").append(member.first);
        const std::size_t base = first_by_shape.try_emplace(shape, index).first->second;
        if (base == index) continue;
        std::erase_if(members, [&](const auto& member) { return items[base].at(member.first) == member.second; });
        members["base"] = base;
    }
}

}  // namespace sawt::core
