#include "server/workspaces/directory.hpp"

#include <sawt/text_input.hpp>

#include <nlohmann/json.hpp>

#include <algorithm>
#include <array>

namespace sawt::workspaces {

namespace {

constexpr std::array<std::string_view, 3> role_names{"viewer", "manager", "admin"};
constexpr std::size_t link_id_size = 8;

}  // namespace

std::string_view to_text(access_role role) { return role_names.at(static_cast<std::size_t>(role)); }

std::optional<access_role> link_role_named(std::string_view name) {
    for (const access_role role : {access_role::viewer, access_role::manager})
        if (name == to_text(role)) return role;
    return std::nullopt;
}

std::optional<prefixed_text> split_link_prefix(std::string_view text) {
    const std::size_t dash = text.find('-');
    if (dash == std::string_view::npos || !link_role_named(text.substr(0, dash))) return std::nullopt;
    text.remove_prefix(dash + 1);
    if (text.find_first_not_of("0123456789abcdef") != link_id_size || text[link_id_size] != '-') return std::nullopt;
    return prefixed_text{text.substr(0, link_id_size), text.substr(link_id_size + 1)};
}

const workspace* directory::find_workspace(std::string_view id) const {
    const auto found = std::ranges::find(workspaces, id, &workspace::id);
    return found == workspaces.end() ? nullptr : &*found;
}

const access_link* directory::find_link(std::string_view id) const {
    const auto found = std::ranges::find(links, id, &access_link::id);
    return found == links.end() ? nullptr : &*found;
}

bool directory::has_manager(std::string_view workspace_id) const {
    return std::ranges::any_of(
        links, [&](const access_link& link) { return link.role == access_role::manager && link.covers(workspace_id); });
}

std::optional<directory> read_directory(std::string_view text) {
    if (text.empty()) return directory{};
    try {
        const auto stored = nlohmann::json::parse(text);
        directory all{{}, {}};
        for (const nlohmann::json& one : stored.at("workspaces"))
            all.workspaces.push_back({one.at("id").get<std::string>(), one.at("name").get<std::string>()});
        for (const nlohmann::json& one : stored.at("links")) {
            const auto role = link_role_named(one.at("role").get<std::string>());
            if (!role) return std::nullopt;
            all.links.push_back({one.at("id").get<std::string>(), *role, one.at("workspace").get<std::string>(),
                one.at("label").get<std::string>(), one.at("key").get<std::string>(),
                one.at("created").get<std::int64_t>(), one.at("revoked").get<bool>()});
        }
        return all;
    } catch (const nlohmann::json::exception&) {
        return std::nullopt;
    }
}

std::string to_json_text(const directory& all) {
    nlohmann::json stored{{"workspaces", nlohmann::json::array()}, {"links", nlohmann::json::array()}};
    for (const workspace& one : all.workspaces) stored["workspaces"].push_back({{"id", one.id}, {"name", one.name}});
    for (const access_link& one : all.links)
        stored["links"].push_back({{"id", one.id}, {"role", to_text(one.role)}, {"workspace", one.workspace},
            {"label", one.label}, {"key", one.key}, {"created", one.created_ms}, {"revoked", one.is_revoked}});
    return stored.dump();
}

std::optional<std::string> clean_label(std::string_view typed) {
    if (typed.size() > 2 * label_bytes_max || typed.find('\0') != std::string_view::npos) return std::nullopt;
    auto decoded = decode_text(std::string(typed));
    auto* label = std::get_if<std::string>(&decoded);
    if (label == nullptr) return std::nullopt;
    std::ranges::replace_if(
        *label, [](char c) { return static_cast<unsigned char>(c) < ' '; }, ' ');
    label->erase(label->find_last_not_of(' ') + 1);
    label->erase(0, label->find_first_not_of(' '));
    if (clean_pasted(*label).empty() || label->size() > label_bytes_max) return std::nullopt;
    return std::move(*label);
}

}  // namespace sawt::workspaces
