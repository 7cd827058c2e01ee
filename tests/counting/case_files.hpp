// The files of whole elections with known results.
#pragma once

#include <nlohmann/json.hpp>

#include <filesystem>
#include <vector>

namespace sawt::test {

std::vector<std::filesystem::path> cases_in(const std::filesystem::path& folder);  // in the order of their names

// The cases in the tree, and those with other names in the folder that SAWT_COUNTING_CASES names, if it is set.
std::vector<std::filesystem::path> all_cases();

nlohmann::json read_case(const std::filesystem::path& path);  // fails the test where it is not JSON

}  // namespace sawt::test
