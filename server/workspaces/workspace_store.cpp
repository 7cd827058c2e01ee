#include "server/workspaces/workspace_store.hpp"

#include "server/transfer/key_generation.hpp"

#include <nlohmann/json.hpp>
#include <sodium.h>

#include <algorithm>

namespace sawt::workspaces {

namespace {

namespace errc = boost::system::errc;

store_problem storage_failure(boost::system::error_code why) { return {"access-not-saved", why}; }

std::string random_page_key() {
    std::string raw(16, '\0');
    randombytes_buf(raw.data(), raw.size());
    return core::to_base64url(raw);
}

// Voting cards and voters' tokens come from the workshop's secret, which stays.
std::string without_old_access(const std::string& secrets, std::int64_t now_ms) {
    if (!core::read_keys(secrets)) return secrets;
    core::workshop_metadata metadata = core::read_metadata(secrets);
    metadata.watch_links.clear();
    const core::page_keys fresh{random_page_key(), random_page_key(), random_page_key()};
    return transfer::with_revocation(core::with_metadata(transfer::with_reset_keys(secrets, fresh, now_ms), metadata));
}

// The first entry says so. A workshop whose log cannot be read counts as no rehearsal.
bool is_rehearsal_of(const log::event_log& from, const std::string& code, const std::string& original) {
    bool is_rehearsal = false;
    const auto read = from.follow(code, 1, 1, [&](log::stored_entry&& first) {
        if (!first.line.contains("rehearsal_of")) return;
        const auto entry = nlohmann::json::parse(first.line, nullptr, false);
        const nlohmann::json::json_pointer member("/agenda/rehearsal_of");
        is_rehearsal = entry.contains(member) && entry.at(member) == original;
    });
    return read.has_value() && is_rehearsal;
}

maybe_problem set_name(directory& all, const std::string& id, std::string_view typed) {
    const auto name = clean_label(typed);
    if (!name) return store_problem{"label-invalid"};
    if (std::ranges::any_of(all.workspaces, [&](const workspace& one) { return one.name == *name && one.id != id; }))
        return store_problem{"workspace-name-taken"};
    const auto found = std::ranges::find(all.workspaces, id, &workspace::id);
    if (found == all.workspaces.end()) return store_problem{"unknown-workspace"};
    found->name = *name;
    return std::nullopt;
}

}  // namespace

std::string random_hex(std::size_t bytes) {
    std::vector<unsigned char> raw(bytes);
    randombytes_buf(raw.data(), raw.size());
    std::string text(2 * bytes + 1, '\0');
    sodium_bin2hex(text.data(), text.size(), raw.data(), raw.size());
    text.pop_back();
    return text;
}

maybe_problem workspace_store::load() {
    const auto text = log_.directory();
    if (!text) return storage_failure(text.error());
    if (!read_directory(*text)) return storage_failure(make_error_code(errc::illegal_byte_sequence));
    take(*text);
    return std::nullopt;
}

// A damaged directory has no links, so it admits nobody.
void workspace_store::take(const std::string& directory_text) {
    auto read = std::make_shared<const directory>(read_directory(directory_text).value_or(directory{}));
    const std::scoped_lock lock(mutex_);
    current_ = std::move(read);
}

std::shared_ptr<const directory> workspace_store::current() const {
    const std::scoped_lock lock(mutex_);
    return current_;
}

maybe_problem workspace_store::change_directory(const std::function<maybe_problem(directory&)>& change) {
    maybe_problem problem = storage_failure(make_error_code(errc::operation_canceled));
    hooks_.run([&] {
        std::string text;
        const auto stored = log_.change_directory([&](const std::string& before) {
            auto all = read_directory(before);
            problem = all ? change(*all) : storage_failure(make_error_code(errc::illegal_byte_sequence));
            return text = problem ? before : to_json_text(*all);
        });
        if (!stored) problem = storage_failure(stored.error());
        if (!problem && log_.shared() == nullptr) take(text);
    });
    return problem;
}

maybe_problem workspace_store::change_secrets(
    const std::string& code, const std::function<std::string(const std::string&)>& change) {
    boost::system::result<void> stored = make_error_code(errc::operation_canceled);
    hooks_.run([&] {
        std::string secrets;
        stored = log_.change_secrets(code, [&](const std::string& before) { return secrets = change(before); });
        if (stored && hooks_.on_secrets && log_.shared() == nullptr) hooks_.on_secrets(code, secrets);
    });
    if (stored) return std::nullopt;
    return stored.error() == errc::no_such_file_or_directory ? store_problem{"unknown-workshop"}
                                                             : storage_failure(stored.error());
}

// Newest first, because those are the likeliest to be in use.
store_result<std::vector<std::string>> workspace_store::workshops_in(const std::string& workspace_id) const {
    const auto records = log_.workshops();
    if (!records) return storage_failure(records.error());
    std::vector<std::string> codes;
    for (const log::workshop_record& one : *records)
        if (core::read_metadata(one.secrets).workspace == workspace_id) codes.push_back(one.code);
    std::ranges::reverse(codes);
    return codes;
}

store_result<workspace> workspace_store::add_workspace(std::string_view name) {
    workspace added{random_hex(4), ""};
    auto problem = change_directory([&](directory& all) -> maybe_problem {
        if (all.workspaces.size() >= workspaces_max) return store_problem{"too-many-workspaces"};
        while (all.find_workspace(added.id) != nullptr) added.id = random_hex(4);
        all.workspaces.push_back(added);
        auto refused = set_name(all, added.id, name);
        added = all.workspaces.back();
        return refused;
    });
    if (problem) return *std::move(problem);
    return added;
}

maybe_problem workspace_store::rename_workspace(const std::string& id, std::string_view name) {
    return change_directory([&](directory& all) { return set_name(all, id, name); });
}

maybe_problem workspace_store::remove_workspace(const std::string& id) {
    const auto codes = workshops_in(id);
    if (const auto* why = std::get_if<store_problem>(&codes)) return *why;
    return change_directory([&](directory& all) -> maybe_problem {
        if (all.find_workspace(id) == nullptr) return store_problem{"unknown-workspace"};
        if (id == core::default_workspace) return store_problem{"workspace-is-default"};
        if (!std::get<0>(codes).empty() || std::ranges::count(all.links, id, &access_link::workspace) > 0)
            return store_problem{"workspace-in-use"};
        std::erase_if(all.workspaces, [&](const workspace& one) { return one.id == id; });
        return std::nullopt;
    });
}

store_result<access_link> workspace_store::add_link(
    access_role role, const std::string& workspace_id, std::string_view label, std::int64_t now_ms) {
    const auto cleaned = clean_label(label);
    if (!cleaned) return store_problem{"label-invalid"};
    if (role == access_role::manager && workspace_id.empty()) return store_problem{"manager-needs-workspace"};
    access_link added{random_hex(4), role, workspace_id, *cleaned, "", now_ms};
    auto problem = change_directory([&](directory& all) -> maybe_problem {
        if (!workspace_id.empty() && all.find_workspace(workspace_id) == nullptr)
            return store_problem{"unknown-workspace"};
        if (all.links.size() >= links_max) return store_problem{"too-many-links"};
        while (all.find_link(added.id) != nullptr) added.id = random_hex(4);
        added.key = std::string(to_text(role)) + "-" + added.id + "-" + random_hex(16);
        all.links.push_back(added);
        return std::nullopt;
    });
    if (problem) return *std::move(problem);
    return added;
}

maybe_problem workspace_store::revoke_link(const std::string& id, std::int64_t now_ms) {
    const auto remove = [&](directory& all) -> maybe_problem {
        std::erase_if(all.links, [&](const access_link& one) { return one.id == id; });
        return std::nullopt;
    };
    std::string managed;
    auto problem = change_directory([&](directory& all) -> maybe_problem {
        const auto found = std::ranges::find(all.links, id, &access_link::id);
        if (found == all.links.end()) return store_problem{"unknown-link"};
        if (found->role != access_role::manager) return remove(all);
        found->is_revoked = true;
        managed = found->workspace;
        return std::nullopt;
    });
    if (problem || managed.empty()) return problem;
    const auto codes = workshops_in(managed);
    if (const auto* why = std::get_if<store_problem>(&codes)) return *why;
    for (const std::string& code : std::get<0>(codes)) {
        problem = change_secrets(code, [&](const std::string& secrets) { return without_old_access(secrets, now_ms); });
        if (problem && problem->storage) return problem;  // otherwise it was deleted meanwhile
    }
    return change_directory(remove);
}

maybe_problem workspace_store::move_workshop(
    const std::string& code, const std::string& workspace_id, std::int64_t now_ms) {
    const auto all = current();
    if (all->find_workspace(workspace_id) == nullptr) return store_problem{"unknown-workspace"};
    const auto move = [&](std::string secrets) {
        const std::string from = core::read_metadata(secrets).workspace;
        if (from != workspace_id && all->has_manager(from)) secrets = without_old_access(secrets, now_ms);
        core::workshop_metadata metadata = core::read_metadata(secrets);
        metadata.workspace = workspace_id;
        return core::with_metadata(secrets, metadata);
    };
    const auto records = log_.workshops();
    if (!records) return storage_failure(records.error());
    const auto original = std::ranges::find(*records, code, &log::workshop_record::code);
    if (original == records->end()) return store_problem{"unknown-workshop"};
    const std::string old_workspace = core::read_metadata(original->secrets).workspace;
    // The rehearsals go first, so that an interrupted move can be repeated.
    for (const log::workshop_record& one : *records) {
        if (core::read_metadata(one.secrets).workspace != old_workspace || !is_rehearsal_of(log_, one.code, code))
            continue;
        auto problem = change_secrets(one.code, move);
        if (problem && problem->storage) return problem;  // otherwise it was deleted meanwhile
    }
    return change_secrets(code, move);
}

maybe_problem workspace_store::change_metadata(
    const std::string& code, const std::function<maybe_problem(core::workshop_metadata&)>& change) {
    maybe_problem refused;
    const maybe_problem failed = change_secrets(code, [&](const std::string& secrets) {
        core::workshop_metadata metadata = core::read_metadata(secrets);
        refused = change(metadata);
        return refused ? secrets : core::with_metadata(secrets, metadata);
    });
    return failed ? failed : refused;
}

}  // namespace sawt::workspaces
