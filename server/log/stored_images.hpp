// A workshop's images: blobs that are named after the SHA-256 of their bytes. A hash is 64 lower-case hex digits.
// Reads block; any thread.
#pragma once

#include "server/log/blob_store.hpp"

namespace sawt::log {

std::string image_hash(std::string_view bytes);
bool is_image_hash(std::string_view text);
std::string image_blob_name(std::string_view hash);
bool is_image_blob(std::string_view name);

// Each `name` in the result is a hash.
boost::system::result<std::vector<blob_info>> list_images(const blob_store& from, const std::string& workshop);

// Nothing if there is no such image; errc::illegal_byte_sequence if its bytes do not match the hash.
boost::system::result<std::optional<std::string>> read_image(
    const blob_store& from, const std::string& workshop, std::string_view hash);

}  // namespace sawt::log
