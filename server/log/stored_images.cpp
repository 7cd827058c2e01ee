#include "server/log/stored_images.hpp"

#include <sawt/merkle.hpp>

#include <nlohmann/json.hpp>

#include <utility>

namespace sawt::log {

namespace {

constexpr std::string_view image_prefix = "image/";

}  // namespace

std::string image_hash(std::string_view bytes) { return to_hex(sha256(bytes)); }

bool is_image_hash(std::string_view text) {
    return text.size() == 2 * sizeof(hash) && text.find_first_not_of("0123456789abcdef") == std::string_view::npos;
}

std::string image_blob_name(std::string_view hash) { return std::string(image_prefix).append(hash); }

bool is_image_blob(std::string_view name) { return name.starts_with(image_prefix); }

// Wherever an agenda has an image, it has the members `full` and `small`.
std::set<std::string> image_hashes_in(const nlohmann::json& agenda) {
    std::set<std::string> hashes;
    for (std::vector<const nlohmann::json*> left{&agenda}; !left.empty();) {
        const nlohmann::json& value = *left.back();
        left.pop_back();
        if (!value.is_structured()) continue;
        for (const char* size : {"full", "small"})
            if (const auto found = value.find(size); found != value.end() && found->is_string())
                hashes.insert(found->get<std::string>());
        for (const nlohmann::json& inner : value) left.push_back(&inner);
    }
    return hashes;
}

boost::system::result<std::vector<blob_info>> list_images(const blob_store& from, const std::string& workshop) {
    auto blobs = from.list_blobs(workshop);
    if (!blobs) return blobs;
    std::erase_if(*blobs, [](const blob_info& one) { return !is_image_blob(one.name); });
    for (blob_info& one : *blobs) one.name.erase(0, image_prefix.size());
    return blobs;
}

boost::system::result<std::optional<std::string>> read_image(
    const blob_store& from, const std::string& workshop, std::string_view hash) {
    auto state = from.get_blob(workshop, image_blob_name(hash));
    if (!state) return state.error();
    std::optional<std::string> bytes = std::move(state->bytes);
    if (bytes && image_hash(*bytes) != hash) return make_error_code(boost::system::errc::illegal_byte_sequence);
    return bytes;
}

}  // namespace sawt::log
