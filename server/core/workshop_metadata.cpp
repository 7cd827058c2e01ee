#include "server/core/workshop_metadata.hpp"

#include "server/core/identity.hpp"
#include "server/core/json_member.hpp"

#include <sawt/canonical.hpp>

#include <nlohmann/json.hpp>

namespace sawt::core {

const watch_link* workshop_metadata::find_watch_link(std::string_view token) const {
    for (const watch_link& link : watch_links)
        if (same_key(link.token, token)) return &link;
    return nullptr;
}

workshop_metadata read_metadata(std::string_view secrets) {
    const nlohmann::json stored = parse_json(secrets).value_or(nullptr);
    workshop_metadata metadata;
    if (std::string id = string_member(stored, "workspace"); is_id(id)) metadata.workspace = std::move(id);
    if (std::string day = string_member(stored, "planned"); is_iso_date(day)) metadata.planned = std::move(day);
    metadata.assistant_link = string_member(stored, "assistant_link");
    if (!stored.contains("watch_links") || !stored["watch_links"].is_array()) return metadata;
    for (const nlohmann::json& one : stored["watch_links"]) {
        watch_link link{string_member(one, "token"), string_member(one, "label"), string_member(one, "item")};
        if (one.contains("created") && one["created"].is_number_integer()) one["created"].get_to(link.created_ms);
        if (!link.token.empty()) metadata.watch_links.push_back(std::move(link));
    }
    return metadata;
}

std::string with_metadata(const std::string& secrets, const workshop_metadata& metadata) {
    nlohmann::json stored = parse_json(secrets).value_or(nullptr);
    if (!stored.is_object()) return secrets;
    for (const char* member : {"workspace", "planned", "watch_links", "assistant_link"}) stored.erase(member);
    if (metadata.workspace != default_workspace) stored["workspace"] = metadata.workspace;
    if (!metadata.planned.empty()) stored["planned"] = metadata.planned;
    if (!metadata.assistant_link.empty()) stored["assistant_link"] = metadata.assistant_link;
    for (const watch_link& link : metadata.watch_links)
        stored["watch_links"].push_back(
            {{"token", link.token}, {"label", link.label}, {"item", link.item}, {"created", link.created_ms}});
    return stored.dump();
}

std::string with_portable_metadata(const std::string& secrets, const std::string& workspace) {
    return with_metadata(secrets, {workspace, read_metadata(secrets).planned});
}

}  // namespace sawt::core
