// Named byte strings that belong to a workshop, such as its images. They are stored in the same database as its log and
// are removed with it. Every call blocks. Writes belong on the log's thread; any thread may read.
#pragma once

#include <boost/system/result.hpp>

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace sawt::log {

// A blob and the workshop's secrets as of the same moment, so that a key in the secrets always fits the blob.
struct blob_state {
    std::string secrets;
    std::optional<std::string> bytes;  // nothing if there is no such blob
};

struct blob_info {
    std::string name;
    std::uint64_t size = 0;
};

// Names are ASCII. All calls but list_blobs fail with errc::no_such_file_or_directory for an unknown workshop. A write
// is as durable as an entry when it returns, and fails in the same ways as event_log::append.
class blob_store {
public:
    using blob_change = std::function<void(blob_state&)>;

    virtual ~blob_store() = default;

    // Stores what `change` leaves in the state: both parts or neither. Nobody else changes the blob or the secrets
    // meanwhile, on any node, so `change` can compare an edition and leave the state alone if it is stale. `change`
    // must be quick and must not throw. What it replaces or erases is overwritten as event_log::change_secrets
    // describes.
    virtual boost::system::result<void> change_blob(
        const std::string& workshop, const std::string& name, const blob_change& change) = 0;

    // Adds or replaces a blob. Not ordered against another node's change_blob of the same name.
    virtual boost::system::result<void> put_blob(
        const std::string& workshop, const std::string& name, std::string_view bytes) {
        return change_blob(workshop, name, [bytes](blob_state& state) { state.bytes = bytes; });
    }

    // Succeeds also if there is no such blob.
    boost::system::result<void> erase_blob(const std::string& workshop, const std::string& name) {
        return change_blob(workshop, name, [](blob_state& state) { state.bytes.reset(); });
    }

    // Sees every write that any node has completed, even before this node has heard of it.
    virtual boost::system::result<blob_state> get_blob(const std::string& workshop, const std::string& name) const = 0;

    // Sorted by name.
    virtual boost::system::result<std::vector<blob_info>> list_blobs(const std::string& workshop) const = 0;
};

}  // namespace sawt::log
