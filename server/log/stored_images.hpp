// A workshop's images: blobs that are named after the SHA-256 of their bytes. A hash is 64 lower-case hex digits.
// Reads block; any thread.
#pragma once

#include "server/log/blob_store.hpp"

#include <nlohmann/json_fwd.hpp>

#include <set>

namespace sawt::log {

// The limits of one image, and of all those of a workshop.
inline constexpr std::size_t image_bytes_max = std::size_t{700} * 1024;  // in base64 it fits a request's body
inline constexpr std::uint64_t workshop_image_bytes_max = 100'000'000;
inline constexpr std::size_t workshop_images_max = 10'000;  // bounds the time of the quota check

std::set<std::string> image_hashes_in(const nlohmann::json& agenda);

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
