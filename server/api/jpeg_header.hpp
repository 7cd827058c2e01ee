// Reads the dimensions of a JPEG file from its segment headers, without decoding it. Pure.
#pragma once

#include <optional>
#include <string_view>

namespace sawt::hall {

struct jpeg_size {
    unsigned width = 0;
    unsigned height = 0;
};

// Nothing unless the file has the signature, exactly one frame header of a kind that browsers show, a scan and an end
// marker (ITU-T T.81, annex B).
std::optional<jpeg_size> read_jpeg_size(std::string_view file);

}  // namespace sawt::hall
