#include "server/cli/access.hpp"

#include "server/cli/kept_log.hpp"
#include "server/cli/terminal.hpp"
#include "server/core/refusal_text.hpp"
#include "server/log/advice.hpp"
#include "server/net/http_head.hpp"

#include <algorithm>
#include <chrono>
#include <iostream>

namespace sawt::cli {

namespace {

using workspaces::workspace_store;

std::int64_t system_ms() { return std::chrono::system_clock::now().time_since_epoch() / std::chrono::milliseconds(1); }

int with_store(
    const log_options& with, bool writes, const std::function<int(log::event_log&, workspace_store&)>& work) {
    // Opening for writing would create a log in a mistyped folder.
    auto opened = open_log(with, log::access::read_only);
    if (const auto* why = std::get_if<log::open_problem>(&opened)) return fail(2, why->text);
    if (writes) {
        std::get<0>(opened).reset();
        opened = open_log(with, log::access::write);
    }
    if (const auto* why = std::get_if<log::open_problem>(&opened))
        return fail(2, why->text + "; while a server runs on this folder, use its start page");
    workspace_store store(*std::get<0>(opened), {});
    if (const auto why = store.load()) return fail_with(*why);
    return work(*std::get<0>(opened), store);
}

int print_workspaces(const log::event_log& from, const workspaces::directory& all) {
    const auto records = from.workshops();
    if (!records) return fail(1, log::sentence("the list of workshops cannot be read", records.error()));
    std::map<std::string, std::string> codes;
    for (const log::workshop_record& one : *records)
        codes[core::read_metadata(one.secrets).workspace].append(" ").append(one.code);
    for (const workspaces::workspace& one : all.workspaces)
        std::cout << one.id << "  " << one_line(one.name)
                  << "\n  workshops:" << (codes[one.id].empty() ? " none" : codes[one.id]) << "\n";
    return 0;
}

void print_link(const workspaces::access_link& link, const workspaces::directory& all, const std::string& base) {
    const workspaces::workspace* own = all.find_workspace(link.workspace);
    const std::string scope = own == nullptr ? "all workspaces" : own->name.empty() ? own->id : own->name;
    std::cout << link.id << "  " << one_line(link.label) << "\n  " << to_text(link.role) << " of " << one_line(scope)
              << "\n  " << (link.is_revoked ? "revoked; revoke it again to replace its keys" : base + link.path())
              << "\n";
}

int report_change(const workspaces::maybe_problem& why, const std::string& done) {
    if (why) return fail_with(*why);
    std::cout << done << "\n";
    return 0;
}

}  // namespace

std::string workspace_id_of(const workspaces::directory& all, const std::string& id_or_name) {
    if (id_or_name.empty() || all.find_workspace(id_or_name) != nullptr) return id_or_name;
    const auto named = std::ranges::find(all.workspaces, id_or_name, &workspaces::workspace::name);
    return named == all.workspaces.end() ? id_or_name : named->id;
}

int fail_with(const workspaces::store_problem& why) {
    if (why.storage)
        return fail(1, log::sentence("the workspaces and access links cannot be read or saved", why.storage));
    return fail(2, core::text_for_reason(why.reason, wanted_language("en")));
}

int manage_workspaces(const workspaces_options& with) {
    const bool writes = with.add || with.rename || with.remove || with.move;
    if (!with.to.empty() && !with.rename && !with.move) return fail(2, "--to needs --rename or --move");
    return with_store(with, writes, [&](log::event_log& from, workspace_store& store) {
        const auto id_of = [all = store.current()](const std::string& name) { return workspace_id_of(*all, name); };
        if (with.rename) return report_change(store.rename_workspace(id_of(*with.rename), with.to), "renamed");
        if (with.remove) return report_change(store.remove_workspace(id_of(*with.remove)), "removed");
        if (with.move)
            return report_change(store.move_workshop(*with.move, id_of(with.to), system_ms()),
                "moved; if its old workspace has a manager, `sawt keys` prints its new links");
        if (!with.add) return print_workspaces(from, *store.current());
        const auto added = store.add_workspace(*with.add);
        if (const auto* why = std::get_if<workspaces::store_problem>(&added)) return fail_with(*why);
        return report_change(std::nullopt, std::get<0>(added).id);
    });
}

int manage_links(const links_options& with) {
    const std::string base = net::read_origin(with.public_url).value_or("");
    return with_store(with, with.add || with.revoke, [&](log::event_log& /*unused*/, workspace_store& store) {
        const auto all = store.current();
        if (with.revoke) {
            const workspaces::access_link* link = all->find_link(*with.revoke);
            const bool is_manager = link != nullptr && link->role == workspaces::access_role::manager;
            return report_change(store.revoke_link(*with.revoke, system_ms()),
                is_manager ? "revoked; the workspace's workshops have new keys, which `sawt keys` prints" : "revoked");
        }
        if (!with.add) {
            for (const workspaces::access_link& link : all->links) print_link(link, *all, base);
            return 0;
        }
        const auto role = workspaces::link_role_named(with.role);
        if (!role || with.workspace.empty()) return fail(2, "--add needs --role and --workspace");
        const auto added = store.add_link(
            *role, with.workspace == "all" ? "" : workspace_id_of(*all, with.workspace), *with.add, system_ms());
        if (const auto* why = std::get_if<workspaces::store_problem>(&added)) return fail_with(*why);
        print_link(std::get<0>(added), *all, base);
        return 0;
    });
}

}  // namespace sawt::cli
