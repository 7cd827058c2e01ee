#include "server/log/data_folder.hpp"

#include "server/log/advice.hpp"
#include "server/log/backup.hpp"
#include "server/log/deleted_codes.hpp"
#include "server/log/progress_file.hpp"
#include "server/platform/process.hpp"
#include "server/platform/rename.hpp"

#include <array>
#include <string>
#include <system_error>
#include <utility>

namespace sawt::log {

namespace {

namespace fs = std::filesystem;

open_problem problem(const std::string& what_failed, const boost::system::error_code& why) {
    return {sentence(what_failed, why)};
}

boost::system::error_code as_boost(const std::error_code& why) {
    return {why.value(), boost::system::generic_category()};
}

// The number of the process that holds the lock, as it wrote it there; for the message only.
std::string holder(const platform::file& lock_file) {
    std::array<char, 24> text{};
    const std::string number(text.data(), lock_file.read(text.data(), text.size() - 1, 0));
    const auto digits = number.find_first_not_of("0123456789");
    return number.substr(0, digits);
}

}  // namespace

fs::path admin_key_file(const fs::path& folder) { return folder / "admin-key"; }

std::optional<open_problem> sync_names(const fs::path& folder) {
    if (const auto failed = platform::sync_folder(folder))
        return problem("cannot sync the folder " + folder.string() + " to disk", failed);
    return std::nullopt;
}

std::optional<open_problem> refuse_links(const fs::path& folder) {
    for (const char* name : {"sawt.lock", progress_file_name, formats_file, "agendas", "left-out", deleted_codes_file,
             "online.json", "online-address.json", "workshop-index"})
        if (std::error_code unknown; fs::is_symlink(folder / name, unknown))
            return open_problem{
                (folder / name).string() + " is a symbolic link, which could lead to any of your files: remove it"};
    return std::nullopt;
}

std::optional<open_problem> folder_lock::take(const fs::path& folder) {
    if (auto why = refuse_links(folder)) return why;
    // The file stays when the server ends: taking it away would let a third server lock another file of the same name.
    auto file = platform::file::open(folder / "sawt.lock", platform::file::mode::open_or_create);
    if (!file) return problem("cannot write into the data folder " + folder.string(), file.error());
    if (const auto failed = file->try_lock()) {
        if (failed != boost::system::errc::operation_would_block)
            return problem("cannot lock the data folder " + folder.string(), failed);
        const std::string process = holder(*file);
        return open_problem{"another server is running on the data folder " + folder.string() +
            (process.empty() ? std::string{} : " (process " + process + ")") +
            ": stop it, or choose another folder with --data"};
    }
    // The number only makes another server's message more helpful: on a full disk the lock is as good without it.
    if (!file->truncate()) file->write(std::to_string(platform::process_id()) + "\n");
    file->finish();
    file_ = std::make_unique<platform::file>(std::move(*file));
    return std::nullopt;
}

std::optional<open_problem> make_folder(const fs::path& folder) {
    std::error_code failed;
    if (fs::is_directory(folder, failed)) return std::nullopt;
    if (folder.has_parent_path()) fs::create_directories(folder.parent_path(), failed);
    if (failed) return problem("cannot create the folder " + folder.parent_path().string(), as_boost(failed));
    if (const auto error = platform::make_private_folder(folder)) {
        if (error != boost::system::errc::file_exists)
            return problem("cannot create the data folder " + folder.string(), error);
        if (!fs::is_directory(folder, failed))
            return open_problem{folder.string() + " is not a folder: choose another with --data"};
    }
    return sync_names(folder.parent_path());
}

std::optional<open_problem> make_private_file(const fs::path& file) {
    // create_new matters: opening and closing a file that a connection of this process has open would drop that
    // connection's locks.
    const auto made = platform::file::open(file, platform::file::mode::create_new);
    if (made.error() == boost::system::errc::file_exists) return std::nullopt;
    if (!made) return problem("cannot create " + file.string(), made.error());
    return sync_names(file.parent_path());
}

std::optional<open_problem> write_private_file(const fs::path& file, std::string_view text) {
    const fs::path fresh = file.string() + ".new";
    const std::string what = "cannot write " + file.string();
    if (std::error_code unknown; fs::is_symlink(fresh, unknown)) fs::remove(fresh, unknown);
    if (auto made = platform::file::open(fresh, platform::file::mode::overwrite)) {
        made->write(text);
        if (const auto failed = made->sync()) return problem(what, failed);
    } else {
        return problem(what, made.error());
    }
    if (const auto failed = platform::rename(fresh, file)) return problem(what, failed);
    return sync_names(file.parent_path());
}

}  // namespace sawt::log
