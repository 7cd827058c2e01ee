// The one ordered, durable record of all workshops. An event_log gives events their positions and makes them durable;
// what they mean is the fold's affair. Implementations: memory_log (tests), sqlite_log, and postgres_log, which several
// nodes share; one contract suite (tests/log) holds them all. Every call blocks; one thread writes (log_writer), any
// thread may read.
#pragma once

#include "server/log/blob_store.hpp"

#include <sawt/entry.hpp>

#include <boost/system/result.hpp>

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <vector>

namespace sawt::log {

// An event that wants a place. Where it has a key and the workshop's log has that already, nothing is added. The event
// is shared with whoever waits for its place, so a copy costs little.
struct proposal {
    std::string workshop;
    utc_seconds at = 0;  // already a whole minute
    std::shared_ptr<const keyed_event> what;
};

// An event under the key by which a log keeps it once. An opened ballot has none of its own; but every node opens the
// same ones in the same order, so its place among them serves. No message's id has a slash.
inline std::shared_ptr<const keyed_event> keyed(event what) {
    const auto* one = std::get_if<ballot_opened>(&what);
    if (one == nullptr) return std::make_shared<const keyed_event>(std::move(what));
    act same;
    same.id = "opened/" + one->item + "/" + std::to_string(one->round) + "/" + std::to_string(one->place);
    if (one->close != 0) same.id += "/" + std::to_string(one->close);
    return std::make_shared<const keyed_event>(std::move(what), once_of(same));
}

// One line of the log as stored: its bytes are what was hashed into `leaf`.
struct stored_entry {
    entry_number number = 0;
    hash leaf{};
    std::string line;

    // The bytes give the leaf, and they are this entry's: a sound line that stands at another's place is damage too.
    bool is_sound() const {
        return leaf_hash(line) == leaf && line.find("\"entry\":" + std::to_string(number)) != std::string::npos;
    }
};

struct place {
    entry_number number = 0;
    hash leaf{};
};

// An event at its place, whoever brought it there.
struct placed {
    place at;
    bool repeated = false;  // `at` is the first entry with that key; nothing was added
    utc_seconds time = 0;
    std::shared_ptr<const keyed_event> what{};
};

// A workshop and what only the server may know of it (keys), as one JSON text the log does not look into.
struct workshop_record {
    std::string code;
    std::string secrets;
    std::string once{};  // when it is founded: of nodes that found with the same text here, one succeeds; "" for none
    entry_number last = 0;  // of a record that `workshops` returns: its newest entry
};

// What other nodes have done to a workshop, as of one moment. Of a workshop that is new it begins with entry 1.
struct news {
    std::string workshop;
    std::vector<placed> entries{};                      // they follow what was told or appended before, without a gap
    std::optional<std::string> secrets{};               // where they have changed
    std::optional<std::vector<std::string>> present{};  // what each other node says of who is there, where it changed
    bool is_deleted = false;
};

// A workshop, or its continuation, from another server. The functions must not throw; what they return ends the import.
struct workshop_import {
    using entry_sink = std::function<void(const stored_entry&)>;
    using blob_sink = std::function<void(const std::string& name, const std::optional<std::string>& bytes)>;

    std::string code;
    entry_number after = 0;      // the newest entry that this log must have; 0 for a new workshop
    std::string secrets_before;  // that this log must have; "" for a new workshop
    std::string secrets;
    std::function<boost::system::error_code(const entry_sink&)> entries;  // gives those after `after`, in order
    std::function<boost::system::error_code(const blob_sink&)> blobs;     // a blob without bytes is erased

    // Runs the last step, in which the import takes effect, on the log's thread.
    using step = std::function<boost::system::error_code()>;
    std::function<boost::system::error_code(const step&)> finish = [](const step& last) { return last(); };
};

// What a log that several nodes share has beside the rest. Nothing leaves it, as news or by `follow`, until a write of
// this node that began after reading it was confirmed: so nothing is shown that could still vanish.
class shared_log {
public:
    struct listener {
        std::function<void(news&&)> told{};
        std::function<void(std::int64_t ms)> clock{};  // the time that all nodes go by, since 1970, at each connection
        std::function<bool(const std::string& workshop)> is_dormant{};  // not worth preparing for writes at the start

        // The directory as it is now. It comes before any news of secrets that were changed after it.
        std::function<void(const std::string& text)> directory{};
    };

    // From now on every call that writes, and `look`, tells what came before it, and then returns. So whoever makes
    // these calls on one thread has all entries in their order.
    virtual void listen(listener to) = 0;

    // Looks for news. With `confirm`, success also says that this is still the log that all nodes write into.
    virtual boost::system::error_code look(bool confirm) = 0;

    // Who is at this node, as a text for the others; "" for nobody. It goes with the next look, and they forget it
    // 5 s after this node's last. Any thread, and does not block; so is `condition`.
    virtual void tell_present(const std::string& workshop, std::string text) = 0;

    struct health {
        std::uint64_t behind = 0;  // entries of others that the last look found
        std::uint32_t timeline = 0;
        std::int64_t clock_ahead_ms = 0;   // the log's of this machine's
        std::string trouble;               // why the last call failed, and what to do; "" where it did not
        bool has_ended = false;            // for good: this node must not serve any more
        std::vector<std::string> risks{};  // settings of the database under which confirmed entries can be lost
    };
    virtual health condition() const = 0;

protected:
    ~shared_log() = default;
};

class event_log : public blob_store {
public:
    // Starts a workshop: its record and entry 1, in one transaction. errc::file_exists when the code is taken.
    virtual boost::system::result<stored_entry> found(
        const workshop_record& record, const workshop_made& what, utc_seconds at) = 0;

    // Puts what `change` makes of the secrets of a workshop in their place; durable when it returns. Nobody else
    // changes them meanwhile, so of two who each change a part neither loses what the other wrote. What was there
    // before is overwritten: a key that was taken out is in no file of the log from then on, or as soon as nobody reads
    // in it. errc::no_such_file_or_directory where there is no such workshop; after any error the old secrets stay.
    virtual boost::system::result<void> change_secrets(
        const std::string& workshop, const std::function<std::string(const std::string&)>& change) = 0;

    // Appends a batch, in its order, in one transaction; durable (on disk) when it returns. All or nothing. Positions
    // are 1, 2, 3, … in each workshop, without gaps. A proposal for a workshop that does not exist fails the batch with
    // errc::no_such_file_or_directory. After a failed sync the log refuses every further append until the server is
    // started again, since nobody knows what is on disk; a full disk is answered with errc::no_space_on_device, leaves
    // nothing behind and may pass. After any error of a shared log the fate of the batch is unknown: if it was kept, it
    // comes as news.
    virtual boost::system::result<std::vector<placed>> append(std::span<const proposal> batch) = 0;

    virtual boost::system::result<std::vector<workshop_record>> workshops() const = 0;

    // Takes a workshop away, with its record, entries and blobs; nothing of it can be read again. No success where
    // there is none.
    virtual boost::system::error_code take_out(const std::string& workshop) = 0;

    // The same while other nodes are running, which hear of it as news.
    virtual boost::system::error_code delete_everywhere(const std::string& workshop) { return take_out(workshop); }

    // The codes of the workshops that were deleted from a shared log. Other logs leave them to deleted_codes.hpp.
    virtual boost::system::result<std::vector<std::string>> deleted_workshops() { return std::vector<std::string>{}; }

    // Stores entries byte for byte, with secrets and blobs: all or nothing. Any thread may call it, one at a time, and
    // appends go on meanwhile. errc::file_exists if the workshop's log does not end at `after`, or its secrets have
    // changed. Fails otherwise as `append` does.
    virtual boost::system::error_code import_workshop(const workshop_import& from) = 0;

    // Gives the entries from position `from` on, in order, at most `most` of them, each once; returns how many. A
    // damaged entry (bytes that do not give its leaf, a gap) ends it with errc::illegal_byte_sequence after the sound
    // ones before it.
    virtual boost::system::result<std::uint64_t> follow(const std::string& workshop, entry_number from,
        std::uint64_t most, const std::function<void(stored_entry&&)>& give) const = 0;

    // The directory of workspaces and access links: one text that the log does not look into, "" until it is first
    // changed. Storing it raises the format, so that no earlier version serves or backs up the data without it.
    // `change_directory` works like `change_secrets`.
    virtual boost::system::result<std::string> directory() const = 0;
    virtual boost::system::result<void> change_directory(
        const std::function<std::string(const std::string&)>& change) = 0;

    // Null where nobody else writes into this log.
    virtual shared_log* shared() { return nullptr; }
};

std::unique_ptr<event_log> make_memory_log();

}  // namespace sawt::log
