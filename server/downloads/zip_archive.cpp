#include "server/downloads/zip_archive.hpp"

#include <zlib.h>

#include <algorithm>
#include <chrono>
#include <utility>
#include <vector>

namespace sawt::hall {

namespace {

constexpr std::uint16_t method_stored = 0, method_deflated = 8;
constexpr std::uint16_t version_plain = 20, version_zip64 = 45, made_on_unix = 3 << 8;
constexpr std::uint32_t in_zip64_field = 0xFFFFFFFF;
constexpr std::string_view final_deflate_block{"\x03\x00", 2};

// Builds a record from little-endian fields.
struct zip_record {
    std::string bytes;

    zip_record& field(std::uint64_t value, int size) {
        for (int i = 0; i < size; ++i) bytes.push_back(static_cast<char>(value >> (8 * i)));
        return *this;
    }
    zip_record& u16(std::uint64_t value) { return field(value, 2); }
    zip_record& u32(std::uint64_t value) { return field(value, 4); }
    zip_record& u64(std::uint64_t value) { return field(value, 8); }
    zip_record& text(std::string_view more) {
        bytes.append(more);
        return *this;
    }
};

// In UTC, so that the archive does not depend on the machine that makes it.
std::uint32_t dos_time(utc_seconds at) {
    constexpr utc_seconds year_1980 = 315'532'800, year_2107 = 4'323'283'200;
    const std::chrono::sys_seconds moment{std::chrono::seconds(std::clamp(at, year_1980, year_2107))};
    const auto midnight = std::chrono::floor<std::chrono::days>(moment);
    const std::chrono::year_month_day date(midnight);
    const auto second = static_cast<unsigned>((moment - midnight).count());
    return static_cast<unsigned>(static_cast<int>(date.year()) - 1980) << 25U |
        static_cast<unsigned>(date.month()) << 21U | static_cast<unsigned>(date.day()) << 16U | second / 3600 << 11U |
        second / 60 % 60 << 5U | second % 60 / 2;
}

// In steps, because zlib's length has 32 bits on Windows. Appending a part is linear in the two checksums.
std::uint32_t joined_crc(std::uint32_t first, std::uint32_t second, std::uint64_t second_size) {
    constexpr std::uint64_t step = 1U << 30U;
    uLong shifted = first;
    for (; second_size > step; second_size -= step) shifted = crc32_combine(shifted, 0, static_cast<z_off_t>(step));
    return static_cast<std::uint32_t>(crc32_combine(shifted, second, static_cast<z_off_t>(second_size)));
}

}  // namespace

zip_archive::zip_archive(platform::file file, utc_seconds at, std::uint32_t zip64_from)
    : file_(std::move(file)), at_(at), zip64_from_(zip64_from) {}

boost::system::result<zip_archive> zip_archive::make(utc_seconds at, std::uint32_t zip64_from) {
    auto file = platform::file::scratch();
    if (!file) return file.error();
    return zip_archive(*std::move(file), at, zip64_from);
}

void zip_archive::write(std::string_view bytes) {
    if (!failed_) file_.write(bytes);
    offset_ += bytes.size();
}

template <class Take> void zip_archive::read_all(const platform::file& from, Take take) {
    std::vector<char> piece(std::min<std::uint64_t>(from.size(), std::uint64_t{256} * 1024));
    for (std::uint64_t done = 0; !failed_ && done < from.size();) {
        const std::size_t bytes = from.read(piece.data(), piece.size(), done);
        if (bytes == 0) failed_ = make_error_code(boost::system::errc::io_error);
        take(std::string_view(piece.data(), bytes));
        done += bytes;
    }
}

// APPNOTE 4.3.7 (local header), 4.3.12 (central directory) and 4.5.3 (ZIP64 field).
void zip_archive::write_header(const std::string& name, const member& facts) {
    constexpr std::uint16_t name_is_utf8 = 1U << 11U, zip64_tag = 1, unix_time_tag = 0x5455;
    const std::uint32_t file_mode = (is_private_ ? 0100600U : 0100644U) << 16U;
    const bool is_zip64 = std::max({facts.plain_size, facts.packed_size, offset_}) >= zip64_from_;
    const std::uint16_t version = is_zip64 ? version_zip64 : version_plain;
    const bool is_ascii = std::ranges::all_of(name, [](unsigned char c) { return c < 0x80; });

    zip_record shared;
    shared.u16(version).u16(is_ascii ? 0 : name_is_utf8).u16(facts.method).u32(dos_time(at_)).u32(facts.crc);
    shared.u32(is_zip64 ? in_zip64_field : facts.packed_size).u32(is_zip64 ? in_zip64_field : facts.plain_size);
    shared.u16(name.size());

    zip_record local_extra;
    local_extra.u16(unix_time_tag).u16(5).field(1, 1).u32(static_cast<std::uint64_t>(at_));
    zip_record central_extra = local_extra;
    if (is_zip64) {
        local_extra.u16(zip64_tag).u16(16).u64(facts.plain_size).u64(facts.packed_size);
        central_extra.u16(zip64_tag).u16(24).u64(facts.plain_size).u64(facts.packed_size).u64(offset_);
    }

    zip_record central;
    central.text("PK\1\2").u16(made_on_unix | version).text(shared.bytes).u16(central_extra.bytes.size());
    central.u16(0).u16(0).u16(0);  // comment length, disk, internal attributes
    central.u32(file_mode).u32(is_zip64 ? in_zip64_field : offset_).text(name).text(central_extra.bytes);
    directory_ += central.bytes;
    ++members_;

    zip_record local;
    write(local.text("PK\3\4").text(shared.bytes).u16(local_extra.bytes.size()).text(name).bytes + local_extra.bytes);
}

void zip_archive::add(const std::string& name, std::string_view content) {
    deflated_text packed(deflated_text::effort::normal);
    packed.write(content);
    add_deflated(name, {&packed});
}

void zip_archive::add(const std::string& name, const platform::file& content) {
    deflated_text packed(deflated_text::effort::normal);
    read_all(content, [&](std::string_view piece) { packed.write(piece); });
    add_deflated(name, {&packed});
}

void zip_archive::add_deflated(const std::string& name, std::initializer_list<deflated_text*> parts) {
    member facts{.method = method_deflated, .packed_size = final_deflate_block.size()};
    for (deflated_text* part : parts) {
        if (!failed_) failed_ = part->finish();
        if (failed_) return;
        facts.crc = joined_crc(facts.crc, part->plain_crc(), part->plain_size());
        facts.plain_size += part->plain_size();
        facts.packed_size += part->blocks().size();
    }
    write_header(name, facts);
    for (const deflated_text* part : parts) read_all(part->blocks(), [&](std::string_view piece) { write(piece); });
    write(final_deflate_block);
}

void zip_archive::add_stored(const std::string& name, const platform::file& content) {
    member facts{.method = method_stored, .plain_size = content.size(), .packed_size = content.size()};
    read_all(content, [&](std::string_view piece) {
        facts.crc = static_cast<std::uint32_t>(
            crc32(facts.crc, reinterpret_cast<const Bytef*>(piece.data()), static_cast<uInt>(piece.size())));
    });
    write_header(name, facts);
    read_all(content, [&](std::string_view piece) { write(piece); });
}

// APPNOTE 4.3.14 to 4.3.16.
boost::system::result<platform::file> zip_archive::finish() && {
    constexpr std::uint64_t members_max = 0xFFFF, zip64_end_size = 44;
    const std::uint64_t start = offset_, size = directory_.size();
    const bool is_zip64 = start + size >= zip64_from_ || members_ >= members_max;
    write(directory_);
    zip_record end;
    if (is_zip64) {
        end.text("PK\6\6").u64(zip64_end_size).u16(made_on_unix | version_zip64).u16(version_zip64).u32(0).u32(0);
        end.u64(members_).u64(members_).u64(size).u64(start);
        end.text("PK\6\7").u32(0).u64(start + size).u32(1);
    }
    const std::uint64_t members = std::min(members_, members_max);
    end.text("PK\5\6").u16(0).u16(0).u16(members).u16(members);
    end.u32(is_zip64 ? in_zip64_field : size).u32(is_zip64 ? in_zip64_field : start).u16(0);
    write(end.bytes);
    if (!failed_) failed_ = file_.finish();
    if (failed_) return failed_;
    return std::move(file_);
}

}  // namespace sawt::hall
