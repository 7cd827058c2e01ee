// Writes a ZIP archive into a scratch file, with libarchive. Blocks; one owner.
#pragma once

#include "server/platform/file.hpp"

#include <boost/system/result.hpp>

#include <cstdint>
#include <memory>
#include <string>
#include <string_view>

namespace sawt::hall {

struct zip_options {
    std::int64_t modified = 0;  // the Unix time of every member, so that the same content makes the same archive
    bool is_private = false;    // members are unpacked readable by their owner only
    bool is_large = false;      // compresses less, and faster
};

class zip_output {
public:
    explicit zip_output(const zip_options& options);
    zip_output(const zip_output&) = delete;
    zip_output& operator=(const zip_output&) = delete;
    ~zip_output();

    // The name is ASCII, with slashes between folders. After an error nothing more is written, and finish() returns it.
    void add(const std::string& name, std::string_view content);
    void add(const std::string& name, const platform::file& content);

    boost::system::result<platform::file> finish() &&;

private:
    struct sink;

    void begin_member(const std::string& name, std::uint64_t size);
    void write(std::string_view piece);
    void require(bool has_succeeded);

    zip_options options_;
    std::unique_ptr<sink> sink_;
    boost::system::error_code failed_;
};

}  // namespace sawt::hall
