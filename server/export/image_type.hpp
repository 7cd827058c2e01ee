// Tells a stored image's type from its first bytes. The store holds only JPEG and PNG files. Pure.
#pragma once

#include <string_view>

namespace sawt::exporting {

inline constexpr std::string_view png_signature = "\x89PNG\r\n\x1a\n";

constexpr const char* image_media_type(std::string_view file) {
    return file.starts_with(png_signature) ? "image/png" : "image/jpeg";
}

constexpr const char* image_extension(std::string_view file) {
    return file.starts_with(png_signature) ? ".png" : ".jpg";
}

}  // namespace sawt::exporting
