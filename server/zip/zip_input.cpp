#include "server/zip/zip_input.hpp"

#include <archive.h>
#include <archive_entry.h>

#include <cstdio>
#include <new>

namespace sawt::hall {

struct zip_input::source {
    static constexpr std::size_t piece_bytes = std::size_t{64} * 1024;

    // Exactly one of these two is set.
    std::istream* stream = nullptr;
    const platform::file* file = nullptr;
    std::uint64_t file_offset = 0;
    std::string packed = std::string(piece_bytes, '\0');
    std::string unpacked = std::string(piece_bytes, '\0');
    std::unique_ptr<archive, int (*)(archive*)> reader{archive_read_new(), &archive_read_free};

    static la_ssize_t read_stream(archive* /*unused*/, void* data, const void** piece) {
        auto& from = *static_cast<source*>(data);
        from.stream->read(from.packed.data(), static_cast<std::streamsize>(from.packed.size()));
        *piece = from.packed.data();
        return from.stream->bad() ? ARCHIVE_FATAL : from.stream->gcount();
    }

    static la_int64_t seek_stream(archive* /*unused*/, void* data, la_int64_t offset, int whence) {
        std::istream& from = *static_cast<source*>(data)->stream;
        const auto from_here_or_end = whence == SEEK_CUR ? std::ios::cur : std::ios::end;
        from.clear();
        from.seekg(offset, whence == SEEK_SET ? std::ios::beg : from_here_or_end);
        return from ? static_cast<la_int64_t>(from.tellg()) : ARCHIVE_FATAL;
    }

    static la_ssize_t read_file(archive* /*unused*/, void* data, const void** piece) {
        auto& from = *static_cast<source*>(data);
        const std::size_t bytes = from.file->read(from.packed.data(), from.packed.size(), from.file_offset);
        from.file_offset += bytes;
        *piece = from.packed.data();
        return static_cast<la_ssize_t>(bytes);
    }

    static la_int64_t seek_file(archive* /*unused*/, void* data, la_int64_t offset, int whence) {
        auto& from = *static_cast<source*>(data);
        std::uint64_t base = 0;
        if (whence != SEEK_SET) base = whence == SEEK_CUR ? from.file_offset : from.file->size();
        const std::uint64_t target = base + static_cast<std::uint64_t>(offset);
        if (target > from.file->size()) return ARCHIVE_FATAL;
        from.file_offset = target;
        return static_cast<la_int64_t>(target);
    }
};

zip_input::zip_input(const platform::file& bytes) : source_(std::make_unique<source>()) {
    source_->file = &bytes;
    open(true);
}

zip_input::zip_input(std::istream& bytes, bool is_seekable) : source_(std::make_unique<source>()) {
    source_->stream = &bytes;
    open(is_seekable);
}

zip_input::~zip_input() = default;

void zip_input::open(bool is_seekable) {
    archive* const reader = source_->reader.get();
    if (reader == nullptr) throw std::bad_alloc();
    const bool is_file = source_->file != nullptr;
    // Programs that unpack archives go by the directory at the end, which only the seekable reader sees.
    if (is_seekable) {
        archive_read_support_format_zip_seekable(reader);
        archive_read_set_seek_callback(reader, is_file ? &source::seek_file : &source::seek_stream);
    } else {
        archive_read_support_format_zip_streamable(reader);
    }
    const auto read_packed = is_file ? &source::read_file : &source::read_stream;
    has_failed_ = archive_read_open(reader, source_.get(), nullptr, read_packed, nullptr) != ARCHIVE_OK;
}

std::optional<std::string> zip_input::next_member() {
    if (has_failed_ || is_at_end_) return std::nullopt;
    archive_entry* entry = nullptr;
    const int status = archive_read_next_header(source_->reader.get(), &entry);
    is_at_end_ = status == ARCHIVE_EOF;
    has_failed_ = status < ARCHIVE_WARN;
    if (has_failed_ || is_at_end_) return std::nullopt;
    const char* path = archive_entry_pathname(entry);
    return path == nullptr ? "" : path;
}

std::string_view zip_input::read() {
    if (has_failed_) return {};
    std::string& into = source_->unpacked;
    const la_ssize_t bytes = archive_read_data(source_->reader.get(), into.data(), into.size());
    has_failed_ = bytes < 0;
    return {into.data(), has_failed_ ? 0 : static_cast<std::size_t>(bytes)};
}

std::string zip_input::failure() const {
    const char* text = archive_error_string(source_->reader.get());
    return text == nullptr ? "" : text;
}

}  // namespace sawt::hall
