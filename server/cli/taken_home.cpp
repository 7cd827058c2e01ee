#include "server/cli/taken_home.hpp"

#include "server/log/advice.hpp"
#include "server/platform/file.hpp"
#include "server/platform/rename.hpp"

#include <cerrno>
#include <fstream>

namespace sawt::cli {

namespace {

namespace fs = std::filesystem;

bool keeps_workshops(const fs::path& folder) {
    std::error_code failed;
    return fs::exists(folder / "sawt.db", failed);
}

std::string not_written(const fs::path& file, int error) {
    return log::sentence(file.string() + " cannot be written", {error, boost::system::generic_category()});
}

}  // namespace

std::optional<std::string> why_not_there(const fs::path& file, const fs::path& data) {
    std::error_code failed;
    if (fs::is_directory(file, failed)) return file.string() + " is a folder; give a file name";
    const fs::path real = fs::weakly_canonical(fs::absolute(file, failed), failed);
    for (fs::path folder = real.parent_path(); !folder.empty(); folder = folder.parent_path()) {
        if (fs::equivalent(folder, data, failed) || keeps_workshops(folder))
            return file.string() + " is in " + folder.string() +
                ", which is a server's data folder; choose another location";
        if (folder == folder.root_path()) break;
    }
    return std::nullopt;
}

std::optional<std::string> write_for_owner(const fs::path& file, const std::function<bool(std::ostream&)>& write) {
    std::error_code failed;
    const bool is_device = fs::exists(file, failed) && !fs::is_regular_file(file, failed);
    if (is_device || platform::names_open_stream(file)) {
        std::ofstream to(file, std::ios::binary | std::ios::app);
        if (to && write(to)) return std::nullopt;
        return not_written(file, errno != 0 ? errno : EIO);
    }
    const fs::path real = fs::weakly_canonical(fs::absolute(file, failed), failed);
    std::string fresh = real.string() + ".";
    auto made = platform::file::create_unique(fresh);
    if (!made) return not_written(file, made.error().value());
    errno = 0;
    std::ofstream to(fresh, std::ios::binary);
    const bool written = to && write(to);
    to.close();
    int error = written && to ? made->sync().value() : errno != 0 ? errno : EIO;
    if (error == 0) error = platform::rename(fresh, real).value();
    if (error == 0) return std::nullopt;
    fs::remove(fresh, failed);
    return not_written(file, error);
}

}  // namespace sawt::cli
