// Reads a member of JSON that may have any shape.
#pragma once

#include <nlohmann/json.hpp>

#include <string>

namespace sawt::core {

// "" if the object has no such string.
inline std::string string_member(const nlohmann::json& object, const char* name) {
    const auto found = object.find(name);
    return found != object.end() && found->is_string() ? found->get<std::string>() : std::string{};
}

}  // namespace sawt::core
