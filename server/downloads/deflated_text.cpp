#include "server/downloads/deflated_text.hpp"

#include <zlib.h>

#include <array>

namespace sawt::hall {

namespace {

constexpr std::size_t pending_bytes_max = std::size_t{128} * 1024;

}  // namespace

void deflated_text::end_stream::operator()(z_stream_s* stream) const {
    deflateEnd(stream);
    std::default_delete<z_stream_s>()(stream);
}

deflated_text::deflated_text(effort level) : blocks_(platform::file::scratch()) {
    constexpr int without_header = -MAX_WBITS, default_memory = 8;
    if (!blocks_) {
        failed_ = blocks_.error();
        return;
    }
    auto stream = std::make_unique<z_stream_s>();
    if (deflateInit2(stream.get(), level == effort::fast ? Z_BEST_SPEED : Z_DEFAULT_COMPRESSION, Z_DEFLATED,
            without_header, default_memory, Z_DEFAULT_STRATEGY) == Z_OK)
        stream_.reset(stream.release());
    else
        failed_ = make_error_code(boost::system::errc::not_enough_memory);
}

void deflated_text::write(std::string_view text) {
    while (stream_ != nullptr && !text.empty()) {
        const std::string_view piece = text.substr(0, pending_bytes_max - pending_.size());
        pending_.append(piece);
        text.remove_prefix(piece.size());
        if (pending_.size() == pending_bytes_max) compress_pending(Z_NO_FLUSH);
    }
}

void deflated_text::compress_pending(int flush) {
    stream_->next_in = reinterpret_cast<Bytef*>(pending_.data());
    stream_->avail_in = static_cast<uInt>(pending_.size());
    plain_crc_ = static_cast<std::uint32_t>(crc32(plain_crc_, stream_->next_in, stream_->avail_in));
    plain_size_ += pending_.size();
    std::array<char, std::size_t{16} * 1024> output{};
    stream_->avail_out = 0;
    while (stream_->avail_out == 0) {
        stream_->next_out = reinterpret_cast<Bytef*>(output.data());
        stream_->avail_out = static_cast<uInt>(output.size());
        deflate(stream_.get(), flush);  // cannot fail on an initialised stream
        blocks_->write({output.data(), output.size() - stream_->avail_out});
    }
    pending_.clear();
}

boost::system::error_code deflated_text::finish() {
    if (stream_ == nullptr) return failed_;
    compress_pending(Z_SYNC_FLUSH);  // ends on a whole byte
    stream_.reset();
    failed_ = blocks_->finish();
    return failed_;
}

}  // namespace sawt::hall
