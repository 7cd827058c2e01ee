// Finds the members of a count case that the count ignores. They are usually misspelt.
#pragma once

#include <nlohmann/json_fwd.hpp>

#include <set>
#include <string>
#include <string_view>
#include <vector>

namespace sawt::formats {

bool is_case_parameter(std::string_view method, std::string_view name);

class unknown_members {
public:
    // Checks everything but the ballots. `head` may be any JSON value.
    explicit unknown_members(const nlohmann::json& head);

    // Each name is reported for the first ballot that has it.
    void check_ballot(const nlohmann::json& ballot, const std::string& list_path, std::size_t place);

    // At most 20, and a last one that says if there are more.
    const std::vector<std::string>& warnings() const { return warnings_; }

private:
    void check_object(const nlohmann::json& object, const std::string& path, std::string_view known);
    void check_params(const nlohmann::json& head);
    void warn(const std::string& path, const std::string& why);

    std::string method_;
    std::set<std::string, std::less<>> ballot_members_;  // known, or already reported
    std::vector<std::string> warnings_;
};

}  // namespace sawt::formats
