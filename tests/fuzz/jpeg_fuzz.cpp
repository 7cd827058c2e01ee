// The JPEG and PNG header readers. They stay within any input, and what they accept has the size that a header states.
#include "server/api/image_header.hpp"
#include "server/export/image_type.hpp"

#include <cstdint>
#include <cstdlib>
#include <string>

namespace {

std::string big_endian(unsigned value) { return {static_cast<char>(value >> 8U), static_cast<char>(value & 0xFFU)}; }

void check_png(std::string_view file) {
    using sawt::hall::read_png_size;
    const auto found = read_png_size(file);
    if (!found) return;
    const auto four_bytes = [](unsigned value) { return big_endian(value >> 16U) + big_endian(value & 0xFFFFU); };
    if (found->width == 0 || found->height == 0) std::abort();
    if (file.substr(12, 12) != "IHDR" + four_bytes(found->width) + four_bytes(found->height)) std::abort();
    if (read_png_size(file.substr(0, file.find("IEND") + 7))) std::abort();
}

}  // namespace

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
    using sawt::hall::read_jpeg_size;
    const std::string_view file(reinterpret_cast<const char*>(data), size);
    check_png(file);
    check_png(std::string(sawt::exporting::png_signature).append(file));
    const auto found = read_jpeg_size(file);
    if (!found) return 0;
    if (found->width == 0 || found->height == 0 || found->width > 0xFFFF || found->height > 0xFFFF) std::abort();
    if (file.find(big_endian(found->height) + big_endian(found->width)) == std::string_view::npos) std::abort();
    // Bytes after the end change nothing, and a file that lacks every end marker is refused.
    const auto padded = read_jpeg_size(std::string(file) + "\xFF\xC0 padding");
    if (!padded || padded->width != found->width || padded->height != found->height) std::abort();
    if (read_jpeg_size(file.substr(0, file.find("\xFF\xD9") + 1))) std::abort();
    return 0;
}
