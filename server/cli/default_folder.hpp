// The data folder of a command that is not given --data.
#pragma once

#include <filesystem>
#include <string>

namespace sawt::cli {

// The folder that the desktop app uses too. Empty if the user has no home folder.
std::filesystem::path user_data_folder();

// ./sawt-data if it exists, which is then named on standard error; otherwise the user's data folder.
std::string choose_data_folder();

}  // namespace sawt::cli
