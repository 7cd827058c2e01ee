// Writes a ZIP archive into a scratch file, after PKWARE's APPNOTE 6.3. libarchive reads archives for Sawt but does not
// write them, because it cannot take data that is already compressed. Blocks; one owner.
#pragma once

#include "server/downloads/deflated_text.hpp"
#include "server/platform/file.hpp"

#include <sawt/text.hpp>

#include <boost/system/result.hpp>

#include <initializer_list>
#include <string>
#include <string_view>

namespace sawt::hall {

class zip_archive {
public:
    // All files get the time `at`, so that the same content makes the same archive. Sizes and offsets from
    // `zip64_from` on use the ZIP64 fields; only tests lower it.
    static boost::system::result<zip_archive> make(utc_seconds at, std::uint32_t zip64_from = 0xFFFFFFFF);

    // Files added from now on are unpacked readable by their owner only.
    void make_private() { is_private_ = true; }

    // The name has its folders in it, with slashes. After an error nothing more is written, and finish() returns it.
    void add(const std::string& name, std::string_view content);
    void add(const std::string& name, const platform::file& content);

    // One file made of these parts in order. Finishes each part.
    void add_deflated(const std::string& name, std::initializer_list<deflated_text*> parts);

    // For content that does not compress, such as another archive.
    void add_stored(const std::string& name, const platform::file& content);

    boost::system::result<platform::file> finish() &&;

private:
    struct member {
        std::uint16_t method = 0;
        std::uint32_t crc = 0;
        std::uint64_t plain_size = 0;
        std::uint64_t packed_size = 0;
    };

    zip_archive(platform::file file, utc_seconds at, std::uint32_t zip64_from);
    void write_header(const std::string& name, const member& facts);
    void write(std::string_view bytes);
    template <class Take> void read_all(const platform::file& from, Take take);

    platform::file file_;
    utc_seconds at_;
    std::uint32_t zip64_from_;
    std::uint64_t offset_ = 0;
    std::uint64_t members_ = 0;
    bool is_private_ = false;
    std::string directory_;
    boost::system::error_code failed_;
};

}  // namespace sawt::hall
