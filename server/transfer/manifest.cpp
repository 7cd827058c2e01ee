#include "server/transfer/manifest.hpp"

#include <sawt/canonical.hpp>

#include <nlohmann/json.hpp>

namespace sawt::transfer {

std::string to_json_text(const manifest& listed) {
    return nlohmann::json{{"sawt_file", workshop_file_version}, {"kind", listed.is_template ? "template" : "workshop"},
               {"sha256", listed.digests}, {"images", listed.images}}
               .dump(1) +
        "\n";
}

std::variant<manifest, file_problem> read_manifest(std::string_view text) {
    file_problem unreadable = damaged_file("its manifest cannot be read");
    const auto read = parse_json(text, {.bytes_max = manifest_bytes_max});
    if (!read) return unreadable;
    if (!read->contains("sawt_file")) return file_problem{"not-a-workshop-file"};
    try {
        if (read->at("sawt_file").get<double>() > workshop_file_version) return file_problem{"file-too-new"};
        if (read->at("kind") != "template" && read->at("kind") != "workshop") return unreadable;
        manifest listed;
        listed.is_template = read->at("kind") == "template";
        read->at("sha256").get_to(listed.digests);
        read->at("images").get_to(listed.images);
        return listed;
    } catch (const nlohmann::json::exception&) {
        return unreadable;
    }
}

}  // namespace sawt::transfer
