#include "server/api/jpeg_header.hpp"

namespace sawt::hall {

namespace {

constexpr unsigned baseline_frame = 0xC0, progressive_frame = 0xC2, start_of_scan = 0xDA;

unsigned byte_at(std::string_view bytes, std::size_t at) { return static_cast<unsigned char>(bytes[at]); }
unsigned word_at(std::string_view bytes, std::size_t at) { return byte_at(bytes, at) << 8U | byte_at(bytes, at + 1); }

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
            if (size || length < 8) return std::nullopt;
            size = jpeg_size{word_at(file, 7), word_at(file, 5)};
            if (size->width == 0 || size->height == 0) return std::nullopt;
        }
        file.remove_prefix(2 + length);
        if (marker == start_of_scan) return file.find("\xFF\xD9") == std::string_view::npos ? std::nullopt : size;
    }
}

}  // namespace sawt::hall
