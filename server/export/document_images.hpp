// The images that a document shows. The log has only their hashes, so any of them may be missing; its alternative text
// then stands in. Pure.
#pragma once

#include "server/export/voice.hpp"

#include <map>
#include <string>
#include <vector>

namespace sawt::exporting {

using image_files = std::map<std::string, std::string>;  // JPEG or PNG files by hash

struct document_image {
    std::string hash;  // of the small size
    std::string alt;
    std::uint32_t width = 0;  // for the aspect ratio
    std::uint32_t height = 0;
    std::string file;               // the full size if `files` has it, else the small one, else ""
    bool needs_dark_plate = false;  // a light logo, which would vanish on white paper
};

document_image document_image_of(const voice& in, const picture_ref& image, const image_files& files);
std::vector<document_image> logos_of(const voice& in, const branding& look, const image_files& files);

}  // namespace sawt::exporting
