#include "server/transfer/zip_members.hpp"

#include <archive.h>
#include <archive_entry.h>

#include <cstdio>
#include <memory>
#include <new>

namespace sawt::transfer {

namespace {

constexpr std::size_t unzip_bytes = std::size_t{64} * 1024;

struct archive_source {
    const platform::file& bytes;
    std::uint64_t offset = 0;
    std::string piece = std::string(unzip_bytes, '\0');
};

la_ssize_t read_archive(archive* /*unused*/, void* data, const void** piece) {
    auto& from = *static_cast<archive_source*>(data);
    const std::size_t got = from.bytes.read(from.piece.data(), from.piece.size(), from.offset);
    from.offset += got;
    *piece = from.piece.data();
    return static_cast<la_ssize_t>(got);
}

la_int64_t seek_archive(archive* /*unused*/, void* data, la_int64_t offset, int whence) {
    auto& from = *static_cast<archive_source*>(data);
    std::uint64_t base = 0;
    if (whence != SEEK_SET) base = whence == SEEK_CUR ? from.offset : from.bytes.size();
    const std::uint64_t target = base + static_cast<std::uint64_t>(offset);
    if (target > from.bytes.size()) return ARCHIVE_FATAL;
    from.offset = target;
    return static_cast<la_int64_t>(target);
}

}  // namespace

std::optional<file_problem> for_each_member(const platform::file& zip, const member_visitor& visit) {
    archive_source source{zip};
    const std::unique_ptr<archive, int (*)(archive*)> reader(archive_read_new(), &archive_read_free);
    if (!reader) throw std::bad_alloc();
    const file_problem incomplete = damaged_file("it is not a complete ZIP archive");
    archive_read_support_format_zip_seekable(reader.get());
    archive_read_set_seek_callback(reader.get(), &seek_archive);
    if (archive_read_open(reader.get(), &source, nullptr, &read_archive, nullptr) != ARCHIVE_OK) return incomplete;

    std::string unpacked(unzip_bytes, '\0');
    bool is_broken = false;
    const next_piece next = [&] {
        const la_ssize_t got = is_broken ? -1 : archive_read_data(reader.get(), unpacked.data(), unpacked.size());
        is_broken = got < 0;
        return std::string_view(unpacked).substr(0, is_broken ? 0 : static_cast<std::size_t>(got));
    };
    for (archive_entry* entry = nullptr;;) {
        const int status = archive_read_next_header(reader.get(), &entry);
        if (status == ARCHIVE_EOF) return std::nullopt;
        if (status < ARCHIVE_WARN) return incomplete;
        const char* name = archive_entry_pathname(entry);
        auto why = visit(name == nullptr ? "" : name, next);
        if (is_broken) return damaged_file("a part of it cannot be unpacked");
        if (why) return why;
    }
}

std::optional<std::string> read_whole(const next_piece& next, std::uint64_t bytes_max) {
    std::string whole;
    for (std::string_view piece = next(); !piece.empty(); piece = next())
        if (whole.append(piece).size() > bytes_max) return std::nullopt;
    return whole;
}

}  // namespace sawt::transfer
