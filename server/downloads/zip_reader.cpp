#include "server/downloads/zip_reader.hpp"

#include <archive.h>
#include <archive_entry.h>

#include <cstdio>
#include <memory>
#include <vector>

namespace sawt::hall {

namespace {

constexpr std::size_t zip_piece_bytes = std::size_t{64} * 1024;

struct zip_source {
    std::istream& stream;
    std::vector<char> piece = std::vector<char>(zip_piece_bytes);
};

la_ssize_t read_source(archive* /*unused*/, void* data, const void** piece) {
    auto& from = *static_cast<zip_source*>(data);
    from.stream.read(from.piece.data(), static_cast<std::streamsize>(from.piece.size()));
    *piece = from.piece.data();
    return from.stream.bad() ? ARCHIVE_FATAL : from.stream.gcount();
}

la_int64_t seek_source(archive* /*unused*/, void* data, la_int64_t offset, int whence) {
    std::istream& stream = static_cast<zip_source*>(data)->stream;
    const auto from_here_or_end = whence == SEEK_CUR ? std::ios::cur : std::ios::end;
    stream.clear();
    stream.seekg(offset, whence == SEEK_SET ? std::ios::beg : from_here_or_end);
    return stream ? static_cast<la_int64_t>(stream.tellg()) : ARCHIVE_FATAL;
}

bool has_file_name(archive_entry* entry, std::string_view name) {
    const char* stored = archive_entry_pathname(entry);
    const std::string_view path = stored == nullptr ? "" : stored;
    return path.substr(path.find_last_of("/\\") + 1) == name;  // npos + 1 is 0
}

bool pass_on_member(archive* zip, const std::function<bool(std::string_view)>& take) {
    std::vector<char> piece(zip_piece_bytes);
    for (;;) {
        const la_ssize_t bytes = archive_read_data(zip, piece.data(), piece.size());
        if (bytes <= 0) return bytes == 0;
        if (!take({piece.data(), static_cast<std::size_t>(bytes)})) return true;
    }
}

}  // namespace

std::optional<zip_problem> read_zip_member(std::istream& archive_bytes, bool is_seekable, std::string_view name,
    const std::function<bool(std::string_view)>& take) {
    zip_source source{archive_bytes};
    const std::unique_ptr<archive, int (*)(archive*)> zip(archive_read_new(), &archive_read_free);
    if (!zip) throw std::bad_alloc();
    const auto damaged = [&] {
        const char* detail = archive_error_string(zip.get());
        return zip_problem{"is not a complete, readable ZIP archive" +
            (detail == nullptr ? "" : " (" + std::string(detail) + ")") + "; download it again"};
    };
    // Programs that unpack archives go by the directory at the end, which only the seekable reader sees.
    if (is_seekable) {
        archive_read_support_format_zip_seekable(zip.get());
        archive_read_set_seek_callback(zip.get(), &seek_source);
    } else {
        archive_read_support_format_zip_streamable(zip.get());
    }
    if (archive_read_open(zip.get(), &source, nullptr, &read_source, nullptr) != ARCHIVE_OK) return damaged();

    bool is_found = false;
    for (archive_entry* entry = nullptr;;) {
        const int status = archive_read_next_header(zip.get(), &entry);
        if (status == ARCHIVE_EOF) break;
        if (status < ARCHIVE_WARN) return damaged();
        if (!has_file_name(entry, name)) continue;
        if (is_found) return zip_problem{"has more than one " + std::string(name) + "; unpack it and choose one"};
        is_found = true;
        if (!pass_on_member(zip.get(), take)) return damaged();
    }
    if (is_found) return std::nullopt;
    return zip_problem{"is a ZIP archive without a " + std::string(name), true};
}

}  // namespace sawt::hall
