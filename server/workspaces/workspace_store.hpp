// Changes the directory and workshops' metadata in the log's storage. Each change blocks until it is durable, and must
// not be called on the log's thread. `current` may be called on any thread.
#pragma once

#include "server/log/event_log.hpp"
#include "server/workspaces/directory.hpp"

#include <mutex>
#include <variant>

namespace sawt::workspaces {

struct store_problem {
    std::string reason;                   // a key of the catalogue's refusals
    boost::system::error_code storage{};  // if that is the cause
};

template <class Value> using store_result = std::variant<Value, store_problem>;
using maybe_problem = std::optional<store_problem>;

// `bytes` random bytes in hexadecimal.
std::string random_hex(std::size_t bytes);

class workspace_store {
public:
    struct hooks {
        // Runs a write on the log's thread. It may skip it while the server stops.
        std::function<void(const std::function<void()>&)> run = [](const std::function<void()>& work) { work(); };

        // On that thread, after a workshop's secrets were stored. A shared log reports this itself.
        std::function<void(const std::string& code, const std::string& secrets)> on_secrets{};
    };

    workspace_store(log::event_log& log, hooks with) : log_(log), hooks_(std::move(with)) {}

    maybe_problem load();
    void take(const std::string& directory_text);  // from a shared log
    std::shared_ptr<const directory> current() const;

    store_result<workspace> add_workspace(std::string_view name);
    maybe_problem rename_workspace(const std::string& id, std::string_view name);
    maybe_problem remove_workspace(const std::string& id);  // only if it has no workshops and no links

    // `workspace_id` is "" for a viewer of all workspaces.
    store_result<access_link> add_link(
        access_role role, const std::string& workspace_id, std::string_view label, std::int64_t now_ms);

    // The link stops working first. For a manager, every workshop of the workspace then gets new keys and loses its
    // watch links. If that is interrupted, the link stays in the directory as revoked, and calling this again finishes
    // it.
    maybe_problem revoke_link(const std::string& id, std::int64_t now_ms);

    // If the workshop leaves a workspace that has a manager, its keys and watch links are replaced in the same way.
    // Its rehearsals in that workspace move with it.
    maybe_problem move_workshop(const std::string& code, const std::string& workspace_id, std::int64_t now_ms);

    // Nothing is stored if `change` returns a problem. It must be quick.
    maybe_problem change_metadata(
        const std::string& code, const std::function<maybe_problem(core::workshop_metadata&)>& change);

private:
    maybe_problem change_directory(const std::function<maybe_problem(directory&)>& change);
    maybe_problem change_secrets(const std::string& code, const std::function<std::string(const std::string&)>& change);
    store_result<std::vector<std::string>> workshops_in(const std::string& workspace_id) const;

    log::event_log& log_;
    hooks hooks_;
    mutable std::mutex mutex_;
    std::shared_ptr<const directory> current_ = std::make_shared<const directory>();  // guarded by mutex_
};

}  // namespace sawt::workspaces
