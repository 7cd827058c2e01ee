#include "server/api/jpeg_header.hpp"

namespace sawt::hall {

namespace {

constexpr unsigned baseline_frame = 0xC0, progressive_frame = 0xC2, start_of_scan = 0xDA;

unsigned byte_at(std::string_view bytes, std::size_t at) { return static_cast<unsigned char>(bytes[at]); }
unsigned word_at(std::string_view bytes, std::size_t at) { return byte_at(bytes, at) << 8U | byte_at(bytes, at + 1); }

// `segment` begins with its marker.
std::optional<jpeg_size> frame_size(std::string_view segment) {
    if (segment.size() < 10) return std::nullopt;
    const jpeg_size size{word_at(segment, 7), word_at(segment, 5)};
    return size.width == 0 || size.height == 0 ? std::nullopt : std::optional(size);
}

}  // namespace

std::optional<jpeg_size> read_jpeg_size(std::string_view file) {
    if (!file.starts_with("\xFF\xD8")) return std::nullopt;
    file.remove_prefix(2);
    std::optional<jpeg_size> size;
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

}  // namespace sawt::hall
