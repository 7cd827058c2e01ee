#include "server/log/deleted_codes.hpp"

#include <fstream>

namespace sawt::log {

std::set<std::string> deleted_codes(const std::filesystem::path& folder) {
    std::set<std::string> codes;
    std::ifstream file(folder / deleted_codes_file);
    for (std::string code; file >> code;) codes.insert(code);
    return codes;
}

std::optional<open_problem> add_deleted_code(const std::filesystem::path& folder, const std::string& code) {
    std::set<std::string> codes = deleted_codes(folder);
    codes.insert(code);
    std::string text;
    for (const std::string& one : codes) text.append(one).append("\n");
    return write_private_file(folder / deleted_codes_file, text);
}

}  // namespace sawt::log
