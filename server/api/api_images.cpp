// The routes that store and serve a workshop's images.
#include "server/api/api.hpp"

#include "server/api/api_requests.hpp"
#include "server/api/image_header.hpp"
#include "server/export/image_type.hpp"
#include "server/log/advice.hpp"
#include "server/log/stored_images.hpp"

#include <sawt/canonical.hpp>

#include <nlohmann/json.hpp>
#include <spdlog/spdlog.h>

namespace sawt::hall {

namespace {

constexpr unsigned image_side_max = 1920;

std::optional<std::string> uploaded_bytes(const std::string& body) {
    const auto message = parse_json(body, {.bytes_max = body.size()});
    if (!message || !message->contains("data") || !message->at("data").is_string()) return std::nullopt;
    const auto bytes = from_base64(message->at("data").get_ref<const std::string&>());
    if (!bytes) return std::nullopt;
    return std::string(bytes->begin(), bytes->end());
}

net::response store_image(image_store& into, const std::string& code, const net::request& asked) {
    const auto bytes = uploaded_bytes(asked.body);
    if (!bytes) return error(400, "bad-message", asked, "data must be base64 with padding");
    const auto size = bytes->starts_with(exporting::png_signature) ? read_png_size(*bytes) : read_jpeg_size(*bytes);
    if (!size) return error(400, "not-a-jpeg", asked);
    if (bytes->size() > log::image_bytes_max || size->width > image_side_max || size->height > image_side_max)
        return error(413, "image-too-big", asked);
    const auto stored = into.put(code, *bytes);
    if (stored) return json_response(nlohmann::json{{"hash", *stored}}.dump());
    if (stored.error() == boost::system::errc::file_too_large) return error(409, "images-full", asked);
    spdlog::error("{}", log::sentence("an image of workshop " + code + " cannot be saved", stored.error()));
    const bool is_full = stored.error() == boost::system::errc::no_space_on_device;
    return not_saving(asked, is_full ? "image-disk-full" : "image-not-saved");
}

}  // namespace

void api::upload_image(const net::request& asked, room_host* host, const answer& done) {
    if (host->named().archived) return done(error(409, "archived", asked));
    auto store = [this, asked, code = host->code(), done] { done(store_image(rooms_.images(), code, asked)); };
    if (!uploads_.take(host->code(), std::move(store))) done(error(429, "too-many-messages", asked));
}

// The hash is the credential, because an <img> element cannot sign its request. Shared caches must not keep a copy
// that would outlive the workshop.
void api::image(const net::request& asked, room_host* host, const answer& done) {
    constexpr std::string_view folder = "/images/";
    const std::size_t at = asked.path.find(folder);
    const std::string name = at == std::string::npos ? "" : asked.path.substr(at + folder.size());
    if (!log::is_image_hash(name)) return done(error(404, "unknown-image", asked));
    rooms_.images().get(host->code(), name, [asked, done](const boost::system::result<image_store::image>& found) {
        if (!found) return done(error(500, "server-error", asked));
        if (*found == nullptr) return done(error(404, "unknown-image", asked));
        net::response file = text_response("", 200, exporting::image_media_type(**found));
        file.headers.emplace_back("Cache-Control", "private, max-age=31536000, immutable");
        file.fixed = **found;
        file.owner = *found;
        done(std::move(file));
    });
}

}  // namespace sawt::hall
