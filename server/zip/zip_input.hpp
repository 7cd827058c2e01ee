// Reads the members of a ZIP archive one after another, without unpacking it to disk. Blocks; one owner.
#pragma once

#include "server/platform/file.hpp"

#include <istream>
#include <memory>
#include <optional>
#include <string>
#include <string_view>

namespace sawt::hall {

class zip_input {
public:
    // The file or stream must outlive this object. `is_seekable` is false for a pipe.
    explicit zip_input(const platform::file& bytes);
    zip_input(std::istream& bytes, bool is_seekable);
    ~zip_input();

    // Moves to the next member and returns its path. Returns nothing at the end of the archive or after a failure.
    std::optional<std::string> next_member();

    // The next piece of the current member, valid until the next call. Empty at its end or after a failure.
    std::string_view read();

    bool has_failed() const { return has_failed_; }

    // libarchive's description of the failure; may be empty.
    std::string failure() const;

private:
    struct source;

    void open(bool is_seekable);

    std::unique_ptr<source> source_;
    bool has_failed_ = false;
    bool is_at_end_ = false;
};

}  // namespace sawt::hall
