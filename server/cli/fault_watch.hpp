// What no exception tells of: a segmentation fault, an abort, a count that does not end. The program then notes which
// workshop it was at (`left-out` in the data folder) and begins anew in its place, with the same number and address and
// without that workshop: the phones of all others are back within seconds, and what was acknowledged is on the disk.
#pragma once

#include "server/hall/at_work.hpp"

#include <filesystem>
#include <set>
#include <string>

namespace sawt::cli {

// The workshops that are left out until somebody tries them again or takes them out of the folder.
std::set<std::string> left_out_in(const std::filesystem::path& folder);

// Takes one off that list, if it is there.
void try_again(const std::filesystem::path& folder, const std::string& code);

class fault_watch {
public:
    // From now on. `listening` is the real HOST:PORT, which the program takes again; the Wi-Fi's password no longer
    // stands among the words that it was called with. There is one watch at a time, made before the server's threads.
    fault_watch(const std::filesystem::path& folder, const std::string& listening, const std::string& wifi_password);

    // To be called about once a second.
    void look();

private:
    hall::work_watch work_;
};

}  // namespace sawt::cli
