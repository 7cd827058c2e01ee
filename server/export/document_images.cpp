#include "server/export/document_images.hpp"

namespace sawt::exporting {

document_image document_image_of(const voice& in, const picture_ref& image, const image_files& files) {
    auto file = files.find(image.full);
    if (file == files.end()) file = files.find(image.small);
    return {image.small, in.text(image.alt), image.width, image.height, file == files.end() ? "" : file->second,
        image.backdrop == "dark"};
}

std::vector<document_image> logos_of(const voice& in, const branding& look, const image_files& files) {
    std::vector<document_image> all;
    all.reserve(look.logos.size());
    for (const picture_ref& logo : look.logos) all.push_back(document_image_of(in, logo, files));
    return all;
}

}  // namespace sawt::exporting
