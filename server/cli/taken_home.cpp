#include "server/cli/taken_home.hpp"

#include "server/log/advice.hpp"

#include <fcntl.h>
#include <unistd.h>

#include <cerrno>
#include <cstdlib>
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
    // A file that the caller has opened. Not all under /dev is one: /dev/shm is a folder that everybody reads.
    const bool is_open = file == "/dev/stdout" || file == "/dev/stderr" || file.parent_path() == "/dev/fd";
    if (is_device || is_open) {
        std::ofstream to(file, std::ios::binary | std::ios::app);
        if (to && write(to)) return std::nullopt;
        return not_written(file, errno != 0 ? errno : EIO);
    }
    const fs::path real = fs::weakly_canonical(fs::absolute(file, failed), failed);
    std::string fresh = real.string() + ".XXXXXX";
    const int made = ::mkostemp(fresh.data(), O_CLOEXEC);  // of mode 0600, whatever the umask
    if (made < 0) return not_written(file, errno);
    errno = 0;
    std::ofstream to(fresh, std::ios::binary);
    bool written = to && write(to);
    to.close();
    written = written && to && ::fsync(made) == 0 && ::rename(fresh.c_str(), real.c_str()) == 0;
    const int error = errno != 0 ? errno : EIO;
    ::close(made);
    if (written) return std::nullopt;
    ::unlink(fresh.c_str());
    return not_written(file, error);
}

}  // namespace sawt::cli
