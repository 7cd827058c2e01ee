#include "server/zip/zip_output.hpp"

#include <archive.h>
#include <archive_entry.h>

#include <algorithm>
#include <new>
#include <utility>
#include <vector>

namespace sawt::hall {

struct zip_output::sink {
    boost::system::result<platform::file> file = platform::file::scratch();
    std::unique_ptr<archive, int (*)(archive*)> writer{archive_write_new(), &archive_write_free};

    // The file keeps its first error, which finish() reports.
    static la_ssize_t write(archive* /*unused*/, void* data, const void* piece, std::size_t size) {
        static_cast<platform::file*>(data)->write({static_cast<const char*>(piece), size});
        return static_cast<la_ssize_t>(size);
    }
};

zip_output::zip_output(const zip_options& options)
    : options_(options), sink_(std::make_unique<sink>()), failed_(sink_->file.error()) {
    archive* const writer = sink_->writer.get();
    if (writer == nullptr) throw std::bad_alloc();
    if (failed_) return;
    require(archive_write_set_format_zip(writer) == ARCHIVE_OK &&
        archive_write_set_format_option(writer, "zip", "compression-level", options.is_large ? "1" : "6") ==
            ARCHIVE_OK &&
        archive_write_set_bytes_per_block(writer, 0) == ARCHIVE_OK &&  // no padding after the archive
        archive_write_open(writer, &*sink_->file, nullptr, &sink::write, nullptr) == ARCHIVE_OK);
}

zip_output::~zip_output() = default;

void zip_output::require(bool has_succeeded) {
    if (!has_succeeded) failed_ = make_error_code(boost::system::errc::io_error);
}

// Without the size, libarchive would use ZIP64 for every member, which some office programs refuse.
void zip_output::begin_member(const std::string& name, std::uint64_t size) {
    if (failed_) return;
    const std::unique_ptr<archive_entry, void (*)(archive_entry*)> entry(archive_entry_new(), &archive_entry_free);
    if (entry == nullptr) throw std::bad_alloc();
    archive_entry_set_pathname(entry.get(), name.c_str());
    archive_entry_set_filetype(entry.get(), AE_IFREG);
    archive_entry_set_perm(entry.get(), options_.is_private ? 0600 : 0644);
    archive_entry_set_mtime(entry.get(), options_.modified, 0);
    archive_entry_set_size(entry.get(), static_cast<la_int64_t>(size));
    require(archive_write_header(sink_->writer.get(), entry.get()) == ARCHIVE_OK);
}

void zip_output::write(std::string_view piece) {
    if (failed_ || piece.empty()) return;
    require(std::cmp_equal(archive_write_data(sink_->writer.get(), piece.data(), piece.size()), piece.size()));
}

void zip_output::add(const std::string& name, std::string_view content) {
    begin_member(name, content.size());
    write(content);
}

void zip_output::add(const std::string& name, const platform::file& content) {
    begin_member(name, content.size());
    std::vector<char> piece(std::min(content.size(), std::uint64_t{256} * 1024));
    for (std::uint64_t done = 0; !failed_ && done < content.size();) {
        const std::size_t bytes = content.read(piece.data(), piece.size(), done);
        require(bytes > 0);
        write({piece.data(), bytes});
        done += bytes;
    }
}

boost::system::result<platform::file> zip_output::finish() && {
    if (!failed_) require(archive_write_close(sink_->writer.get()) == ARCHIVE_OK);
    if (!failed_) failed_ = sink_->file->finish();
    if (failed_) return failed_;
    return std::move(sink_->file);
}

}  // namespace sawt::hall
