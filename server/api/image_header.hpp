// Reads the dimensions of a JPEG or PNG file from its headers, without decoding it. Pure.
#pragma once

#include <optional>
#include <string_view>

namespace sawt::hall {

struct image_size {
    unsigned width = 0;
    unsigned height = 0;
};

// Nothing unless the file has the signature, exactly one frame header of a kind that browsers show, a scan and an end
// marker (ITU-T T.81, annex B).
std::optional<image_size> read_jpeg_size(std::string_view file);

// Nothing unless the file has the signature, exactly one header chunk, image data and the end chunk (ISO/IEC 15948,
// clause 5).
std::optional<image_size> read_png_size(std::string_view file);

}  // namespace sawt::hall
