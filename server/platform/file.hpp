// Files and folders, where std::filesystem is not enough: durability, locks and owner-only permissions.
#pragma once

#include <boost/system/result.hpp>

#include <cstdint>
#include <filesystem>
#include <string>
#include <string_view>

namespace sawt::platform {

using boost::system::error_code;

// An open file with one owner. Files that it creates can be read only by the current user.
class file {
public:
    enum class mode : std::uint8_t { create_new, overwrite, open_or_create };
    static boost::system::result<file> open(const std::filesystem::path& name, mode how);

    // Creates a file whose name is `name` plus a random suffix, which is appended to `name`.
    static boost::system::result<file> create_unique(std::string& name);

    // A file for what is being made and then sent or copied: nothing is left of it whatever happens. In TMPDIR, else in
    // /var/tmp, which is on a disk where /tmp may be memory, else in /tmp or the working folder. On Windows, in %TMP%.
    static boost::system::result<file> scratch();

    // A path by which a library can open a scratch file, although it has no name. "" unless /proc gives one.
    std::string path() const;

    // Takes over a file that a library writes by its name, and takes its name away.
    static boost::system::result<file> adopt(const std::string& path);

    file(file&& other) noexcept;
    ~file();

    // Appends; small pieces are gathered. After an error nothing more is written.
    void write(std::string_view text);

    // Writes out what was gathered; the first error there was, if any. sync() also waits until it is on disk.
    error_code finish();
    error_code sync();
    error_code truncate();

    // Writes at once and in place, without waiting for the disk. Do not mix it with write() on one file.
    error_code write_at(std::uint64_t offset, std::string_view text);

    // An exclusive lock that ends with this object or its process. Fails with operation_would_block if it is taken.
    error_code try_lock();

    std::uint64_t size() const { return size_; }

    // What was written so far, from that byte on: at most so many bytes of it, 0 at its end and, with errno, when it
    // cannot be read.
    std::size_t read(char* into, std::size_t bytes, std::uint64_t from) const;

    // Finds out the size of a file that already has content.
    error_code measure();

private:
    explicit file(int descriptor) : descriptor_(descriptor) {}

    int descriptor_;
    std::uint64_t size_ = 0;
    std::string gathered_;
    error_code failed_;
};

// Folders that only the current user can read. The scratch folder is new and the caller removes it; "" on failure.
error_code make_private_folder(const std::filesystem::path& folder);
std::string make_scratch_folder();

// Makes the names in a folder durable, where the folder and its file system allow that.
error_code sync_folder(const std::filesystem::path& folder);

bool is_writable(const std::filesystem::path& name);

// Whether the path names a stream that the caller has opened, such as /dev/stdout.
bool names_open_stream(const std::filesystem::path& name);

// Whether an errno value means a full disk, an exceeded quota or a limit on file sizes.
bool is_out_of_space(int error);

}  // namespace sawt::platform
