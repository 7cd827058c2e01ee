// Bytes that are compressed into a scratch file as they arrive. The result is a series of deflate blocks without a
// final one (RFC 1951), so several can be joined into one ZIP member, and one can be used in several archives.
// Blocks; one owner.
#pragma once

#include "server/platform/file.hpp"

#include <cstdint>
#include <memory>
#include <string>
#include <string_view>

struct z_stream_s;

namespace sawt::hall {

class deflated_text {
public:
    enum class effort : std::uint8_t { fast, normal };

    explicit deflated_text(effort level);

    // After an error nothing more is written, and finish() returns it.
    void write(std::string_view text);
    boost::system::error_code finish();

    // These are valid once finish() has succeeded.
    const platform::file& blocks() const { return *blocks_; }
    std::uint64_t plain_size() const { return plain_size_; }
    std::uint32_t plain_crc() const { return plain_crc_; }

private:
    struct end_stream {
        void operator()(z_stream_s* stream) const;
    };

    void compress_pending(int flush);

    boost::system::result<platform::file> blocks_;
    std::unique_ptr<z_stream_s, end_stream> stream_;  // null after an error or finish()
    boost::system::error_code failed_;
    std::string pending_;
    std::uint64_t plain_size_ = 0;
    std::uint32_t plain_crc_ = 0;
};

}  // namespace sawt::hall
