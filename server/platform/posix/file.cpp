#include "server/platform/file.hpp"

#include "server/platform/posix/flush.hpp"

#include <fcntl.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cerrno>
#include <cstdlib>

namespace sawt::platform {

namespace {

error_code last_error() { return {errno, boost::system::generic_category()}; }

error_code checked(int result) { return result == 0 ? error_code() : last_error(); }

std::string scratch_prefix() {
    const char* told = std::getenv("TMPDIR");
    if (told != nullptr && *told != '\0') return std::string(told) + "/sawt-";
    for (const char* folder : {"/var/tmp", "/tmp"})
        if (is_writable(folder)) return std::string(folder) + "/sawt-";
    return "./sawt-";
}

}  // namespace

boost::system::result<file> file::open(const std::filesystem::path& name, mode how) {
    const int flags = how == mode::create_new ? O_EXCL : how == mode::overwrite ? O_TRUNC : 0;
    const int descriptor = ::open(name.c_str(), O_RDWR | O_CREAT | O_CLOEXEC | flags, 0600);
    if (descriptor < 0) return last_error();
    return file(descriptor);
}

boost::system::result<file> file::create_unique(std::string& name) {
    name += "XXXXXX";
    const int descriptor = ::mkostemp(name.data(), O_CLOEXEC);  // of mode 0600, whatever the umask
    if (descriptor < 0) return last_error();
    return file(descriptor);
}

boost::system::result<file> file::scratch() {
    std::string path = scratch_prefix();
    auto made = create_unique(path);
    if (made) ::unlink(path.c_str());
    return made;
}

std::string file::path() const {
    const std::string path = "/proc/self/fd/" + std::to_string(descriptor_);
    const file reopened(::open(path.c_str(), O_RDWR | O_CLOEXEC));
    return reopened.descriptor_ < 0 ? "" : path;
}

boost::system::result<file> file::adopt(const std::string& path) {
    const int descriptor = ::open(path.c_str(), O_RDONLY | O_CLOEXEC);
    if (descriptor < 0) return last_error();
    file adopted(descriptor);
    ::unlink(path.c_str());
    if (const auto failed = adopted.measure()) return failed;
    return adopted;
}

error_code file::measure() {
    struct stat told {};
    if (::fstat(descriptor_, &told) != 0) return last_error();
    size_ = static_cast<std::uint64_t>(told.st_size);
    return {};
}

std::size_t file::read(char* into, std::size_t bytes, std::uint64_t from) const {
    errno = 0;
    const ssize_t got = ::pread(descriptor_, into, bytes, static_cast<off_t>(from));
    return got > 0 ? static_cast<std::size_t>(got) : 0;
}

file::~file() {
    if (descriptor_ >= 0) ::close(descriptor_);
}

error_code file::finish() {
    std::string_view rest = gathered_;
    while (!rest.empty() && !failed_) {
        const ssize_t written = ::write(descriptor_, rest.data(), rest.size());
        if (written == 0) errno = ENOSPC;
        if (written <= 0) {
            if (errno != EINTR) failed_ = last_error();
            continue;
        }
        size_ += static_cast<std::uint64_t>(written);
        rest.remove_prefix(static_cast<std::size_t>(written));
    }
    gathered_.clear();
    return failed_;
}

error_code file::write_at(std::uint64_t offset, std::string_view text) {
    while (!text.empty()) {
        const ssize_t written = ::pwrite(descriptor_, text.data(), text.size(), static_cast<off_t>(offset));
        if (written == 0) errno = ENOSPC;
        if (written <= 0) {
            if (errno != EINTR) return last_error();
            continue;
        }
        offset += static_cast<std::uint64_t>(written);
        text.remove_prefix(static_cast<std::size_t>(written));
    }
    return {};
}

error_code file::sync() { return finish() ? failed_ : checked(flush_to_disk(descriptor_)); }

error_code file::truncate() { return checked(::ftruncate(descriptor_, 0)); }

error_code file::try_lock() { return checked(::flock(descriptor_, LOCK_EX | LOCK_NB)); }

error_code make_private_folder(const std::filesystem::path& folder) { return checked(::mkdir(folder.c_str(), 0700)); }

std::string make_scratch_folder() {
    std::string name = scratch_prefix() + "XXXXXX";
    return ::mkdtemp(name.data()) == nullptr ? std::string{} : name;
}

error_code sync_folder(const std::filesystem::path& folder) {
    const int opened = ::open(folder.c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    if (opened < 0) return {};  // a folder that we may write into and not read
    const error_code failed = checked(flush_to_disk(opened));
    ::close(opened);
    return failed.value() == EINVAL ? error_code() : failed;  // EINVAL: this file system syncs no folders
}

bool is_writable(const std::filesystem::path& name) { return ::access(name.c_str(), W_OK) == 0; }

// Not all under /dev is one: /dev/shm is a folder that everybody reads.
bool names_open_stream(const std::filesystem::path& name) {
    return name == "/dev/stdout" || name == "/dev/stderr" || name.parent_path() == "/dev/fd";
}

bool is_out_of_space(int error) { return error == ENOSPC || error == EDQUOT || error == EFBIG; }

}  // namespace sawt::platform
