#include "server/cli/default_folder.hpp"

#include "server/cli/terminal.hpp"
#include "server/platform/desktop.hpp"

#include <iostream>

namespace sawt::cli {

std::filesystem::path user_data_folder() {
    const std::filesystem::path application = platform::application_data_folder();
    return application.empty() ? application : application / "data";
}

std::string choose_data_folder() {
    std::error_code failed;
    const std::filesystem::path local = std::filesystem::absolute("sawt-data", failed);
    if (!std::filesystem::is_directory(local, failed)) return user_data_folder().string();
    std::cerr << "sawt: using the existing data folder " << one_line(local.string()) << '\n';
    return local.string();
}

}  // namespace sawt::cli
