// The one connection that writes the log, with the positions it has given. Any thread may call it, one at a time: the
// log's thread appends and, seldom, another founds a workshop, so its mutex is free on the way of a ballot.
#pragma once

#include "server/log/event_log.hpp"
#include "server/log/progress_file.hpp"
#include "server/log/sqlite_file.hpp"

#include <sawt/detail/first_entries.hpp>

#include <chrono>
#include <mutex>
#include <optional>
#include <span>
#include <unordered_map>

namespace sawt::log {

class sqlite_writer {
public:
    ~sqlite_writer();

    std::optional<open_problem> open(const std::filesystem::path& file);

    boost::system::result<stored_entry> found(const workshop_record& record, const workshop_made& what, utc_seconds at);
    boost::system::result<void> change_secrets(
        const std::string& workshop, const std::function<std::string(const std::string&)>& change);
    boost::system::result<std::vector<placed>> append(std::span<const proposal> batch);
    boost::system::result<void> change_blob(
        const std::string& workshop, const std::string& name, const blob_store::blob_change& change);
    boost::system::result<void> change_directory(const std::function<std::string(const std::string&)>& change);
    boost::system::error_code take_out(const std::string& workshop);
    boost::system::error_code import_workshop(const workshop_import& from);

private:
    struct head {
        entry_number last = 0;
        bool damaged = false;  // the file's two witnesses disagree: nothing is added to such a log

        // Read from the file when the first event comes: most workshops of a folder are over.
        std::optional<first_entries> firsts;

        // While a batch is written: where the log ended before it, and the row that is being filled.
        std::optional<entry_number> before;
        std::string lines;
        std::string leaves;
    };
    using heads = std::unordered_map<std::string, head>;

    int prepare();
    int read_heads();
    boost::system::error_code refusal(std::span<const proposal> batch) const;
    int read_firsts(const std::string& workshop, head& of);
    int put(const proposal& p, head& at, std::size_t row_bytes, placed& into);
    int find_leaf(const std::string& workshop, const head& in, place& of);
    int put_row(const std::string& workshop, head& of);
    boost::system::error_code stage(const std::function<int()>& write);
    boost::system::error_code stage_import(const workshop_import& from, head& grown, std::vector<std::string>& erased);
    boost::system::error_code drop_staged();
    boost::system::error_code publish_import(
        const workshop_import& from, entry_number last, const std::vector<std::string>& erased);
    void forget(std::span<heads::value_type*> moved);
    int begin() { return begin_.run(); }
    boost::system::error_code give_up(int result);
    void roll_back();
    void checkpoint_if_due();
    void forget_replaced();

    std::mutex mutex_;
    sqlite::connection file_;
    sqlite::statement begin_, commit_, rollback_, insert_, entries_, row_of_, move_head_, insert_workshop_, secrets_of_,
        replace_secrets_;
    sqlite::connection checkpoints_;  // only the thread that imports uses it, without the mutex
    heads heads_;
    progress_file progress_;
    int pages_in_wal_ = 0;
    std::chrono::steady_clock::time_point last_append_;
    std::optional<std::chrono::steady_clock::time_point>
        remembering_;        // since this last try the write-ahead log may hold secrets that were replaced
    bool refusing_ = false;  // since a write or sync failed; only a new start finds out what is on disk
};

}  // namespace sawt::log
