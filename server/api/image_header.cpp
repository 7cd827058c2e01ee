#include "server/api/image_header.hpp"

#include "server/export/image_type.hpp"

namespace sawt::hall {

namespace {

constexpr unsigned baseline_frame = 0xC0, progressive_frame = 0xC2, start_of_scan = 0xDA;

unsigned byte_at(std::string_view bytes, std::size_t at) { return static_cast<unsigned char>(bytes[at]); }
unsigned word_at(std::string_view bytes, std::size_t at) { return byte_at(bytes, at) << 8U | byte_at(bytes, at + 1); }
unsigned long_at(std::string_view bytes, std::size_t at) { return word_at(bytes, at) << 16U | word_at(bytes, at + 2); }

// `segment` begins with its marker.
std::optional<image_size> frame_size(std::string_view segment) {
    if (segment.size() < 10) return std::nullopt;
    const image_size size{word_at(segment, 7), word_at(segment, 5)};
    return size.width == 0 || size.height == 0 ? std::nullopt : std::optional(size);
}

}  // namespace

std::optional<image_size> read_jpeg_size(std::string_view file) {
    if (!file.starts_with("\xFF\xD8")) return std::nullopt;
    file.remove_prefix(2);
    std::optional<image_size> size;
    for (;;) {
        while (file.starts_with("\xFF\xFF")) file.remove_prefix(1);  // fill bytes
        if (file.size() < 4 || byte_at(file, 0) != 0xFF) return std::nullopt;
        const unsigned marker = byte_at(file, 1);
        const std::size_t length = word_at(file, 2);  // includes its own two bytes
        if (length < 2 || file.size() < 2 + length) return std::nullopt;
        if (marker >= baseline_frame && marker <= progressive_frame) {
            if (size) return std::nullopt;
            size = frame_size(file.substr(0, 2 + length));
            if (!size) return std::nullopt;
        }
        file.remove_prefix(2 + length);
        if (marker == start_of_scan) break;
    }
    return file.find("\xFF\xD9") == std::string_view::npos ? std::nullopt : size;
}

std::optional<image_size> read_png_size(std::string_view file) {
    constexpr std::size_t chunk_frame = 12, header_length = 13;  // the frame is the length, the type and the CRC
    if (!file.starts_with(exporting::png_signature)) return std::nullopt;
    file.remove_prefix(exporting::png_signature.size());
    std::optional<image_size> size;
    bool has_data = false;
    while (file.size() >= chunk_frame && long_at(file, 0) <= file.size() - chunk_frame) {
        const std::size_t length = long_at(file, 0);
        const std::string_view type = file.substr(4, 4);
        if ((type == "IHDR") == size.has_value()) return std::nullopt;  // the header comes first, and only once
        if (type == "IHDR") {
            if (length != header_length) return std::nullopt;
            size = image_size{long_at(file, 8), long_at(file, 12)};
            if (size->width == 0 || size->height == 0) return std::nullopt;
        }
        if (type == "IEND") return has_data ? size : std::nullopt;
        has_data = has_data || (type == "IDAT" && length > 0);
        file.remove_prefix(chunk_frame + length);
    }
    return std::nullopt;
}

}  // namespace sawt::hall
