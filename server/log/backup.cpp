#include "server/log/backup.hpp"

#include "server/log/advice.hpp"
#include "server/log/data_folder.hpp"
#include "server/log/progress_file.hpp"
#include "server/log/sqlite_file.hpp"
#include "server/log/stored_images.hpp"
#include "server/platform/process.hpp"
#include "server/platform/rename.hpp"
#ifdef SAWT_POSTGRES
#include "server/log/postgres_tables.hpp"
#endif

#include <algorithm>
#include <cerrno>
#include <fstream>
#include <iterator>
#include <limits>
#include <optional>
#include <string>
#include <utility>

namespace sawt::log {

namespace {

namespace fs = std::filesystem;
using opened_log = std::variant<std::unique_ptr<event_log>, open_problem>;
using copier = std::function<std::optional<open_problem>(const fs::path& into)>;

open_problem cannot(const std::string& what_failed, int error) {
    return {sentence(what_failed, {error, boost::system::generic_category()})};
}

// One transaction reads all pages, so the copy is of one moment; in WAL mode a writer goes on meanwhile.
std::optional<open_problem> copy_log(const fs::path& folder, const fs::path& into) {
    if (auto why = check_progress(folder)) return why;
    sqlite::connection from, to;
    if (auto why = open_to_read(from, log_file(folder))) return why;
    const fs::path file = log_file(into);
    if (auto why = make_private_file(file)) return why;
    errno = 0;
    if (sqlite::open(to, file.string(), SQLITE_OPEN_READWRITE) != SQLITE_OK) return trouble(to, file, errno);
    sqlite3_backup* const copying = sqlite3_backup_init(to.get(), "main", from.get(), "main");
    if (copying == nullptr) return trouble(to, file, errno);
    const int stepped = sqlite3_backup_step(copying, -1);
    const int system_error = errno;
    const int finished = sqlite3_backup_finish(copying);  // syncs, as synchronous=FULL wants it
    if (stepped == SQLITE_DONE && finished == SQLITE_OK) return std::nullopt;
    if (disk_full(stepped, system_error)) return cannot("cannot write " + file.string(), ENOSPC);
    return open_problem{
        sentence("cannot copy the log to " + file.string(), meaning(stepped == SQLITE_DONE ? finished : stepped))};
}

// Each entry is written anew, and must come out with the hash it had.
boost::system::error_code copy_workshop(const event_log& from, const workshop_record& record, event_log& to) {
    const auto changed = make_error_code(boost::system::errc::illegal_byte_sequence);
    boost::system::error_code why;
    std::vector<proposal> batch;
    std::vector<hash> leaves;
    const auto write = [&] {
        const auto places = to.append(std::exchange(batch, {}));
        if (!places)
            why = places.error();
        else if (!std::ranges::equal(
                     *places, std::exchange(leaves, {}), {}, [](const placed& one) { return one.at.leaf; }))
            why = changed;
    };
    const auto read = from.follow(record.code, 1, std::numeric_limits<std::int64_t>::max(), [&](stored_entry&& one) {
        if (why) return;
        auto line = read_entry(one.line);
        auto* its = std::get_if<entry>(&line);
        if (its == nullptr) {
            why = std::get<entry_problem>(line).is_newer ? needs_newer_version() : changed;
        } else if (const auto* made = std::get_if<workshop_made>(&its->what)) {
            const auto first = to.found(record, *made, its->at);
            if (!first || first->leaf != one.leaf) why = first ? changed : first.error();
        } else {
            batch.push_back(
                {record.code, its->at, std::make_shared<const keyed_event>(std::move(its->what), once_digest{})});
            leaves.push_back(one.leaf);
            if (batch.size() == 1024) write();
        }
    });
    if (!read) return read.error();
    if (!why) write();
    return why;
}

boost::system::error_code copy_images(const event_log& from, const std::string& code, event_log& to) {
    const auto images = list_images(from, code);
    if (!images) return images.error();
    for (const blob_info& one : *images) {
        const auto bytes = read_image(from, code, one.name);
        if (!bytes) return bytes.error();
        if (!*bytes) continue;
        if (const auto put = to.put_blob(code, image_blob_name(one.name), **bytes); !put) return put.error();
    }
    return {};
}

struct held_blob {
    std::string workshop, name, bytes;
};

// Blobs other than images may be encrypted with a key in the secrets. They are read before the slow part of a copy,
// because they are useless without the secrets of the same moment.
std::optional<open_problem> read_keyed_blobs(
    const event_log& from, const workshop_record& record, std::vector<held_blob>& into) {
    const std::string failed = "workshop " + record.code + " cannot be copied";
    const auto blobs = from.list_blobs(record.code);
    if (!blobs) return open_problem{sentence(failed, blobs.error())};
    for (const blob_info& one : *blobs) {
        if (is_image_blob(one.name)) continue;
        auto state = from.get_blob(record.code, one.name);
        if (!state) return open_problem{sentence(failed, state.error())};
        if (state->secrets != record.secrets) return open_problem{failed + ": its keys have just changed: try again"};
        if (state->bytes) into.push_back({record.code, one.name, *std::move(state->bytes)});
    }
    return std::nullopt;
}

boost::system::result<void> copy_directory(const event_log& from, event_log& to) {
    const auto text = from.directory();
    if (!text) return text.error();
    return to.change_directory([&](const std::string& /*empty*/) { return *text; });
}

std::optional<open_problem> copy_workshops(const event_log& from, opened_log to) {
    if (auto* why = std::get_if<open_problem>(&to)) return std::move(*why);
    const auto records = from.workshops();
    if (!records) return open_problem{sentence("the list of workshops cannot be read", records.error())};
    event_log& copy = *std::get<std::unique_ptr<event_log>>(to);
    if (const auto copied = copy_directory(from, copy); !copied)
        return open_problem{sentence("the workspaces and access links cannot be copied", copied.error())};
    std::vector<held_blob> keyed_blobs;
    for (const workshop_record& one : *records)
        if (auto why = read_keyed_blobs(from, one, keyed_blobs)) return why;
    for (const workshop_record& one : *records) {
        auto why = copy_workshop(from, one, copy);
        if (!why) why = copy_images(from, one.code, copy);
        if (why) return open_problem{sentence("workshop " + one.code + " cannot be copied", why)};
    }
    for (const held_blob& one : keyed_blobs)
        if (const auto put = copy.put_blob(one.workshop, one.name, one.bytes); !put)
            return open_problem{sentence("workshop " + one.workshop + " cannot be copied", put.error())};
    return std::nullopt;
}

std::optional<open_problem> copy_state_files(const fs::path& folder, const fs::path& into) {
    if (auto why = refuse_links(folder)) return why;
    for (const char* name : state_files) {
        std::error_code failed;
        if (!fs::exists(folder / name, failed) && !failed) continue;  // each is created when it is first needed
        errno = 0;
        std::ifstream file(folder / name, std::ios::binary);
        const std::string text{std::istreambuf_iterator<char>(file), {}};
        if (!file.is_open() || file.bad())
            return cannot("cannot read " + (folder / name).string(), errno != 0 ? errno : EIO);
        if (auto why = write_private_file(into / name, text)) return why;
    }
    return std::nullopt;
}

boost::system::result<std::uint64_t> count_sound_images(const event_log& log, const std::string& code) {
    const auto images = list_images(log, code);
    if (!images) return images.error();
    for (const blob_info& one : *images)
        if (const auto read = read_image(log, code, one.name); !read) return read.error();
    return images->size();
}

// As a server would open it, and each entry against its leaf: what cannot be restored is no backup.
std::variant<backup_content, open_problem> read_again(opened_log opened) {
    if (auto* why = std::get_if<open_problem>(&opened)) return std::move(*why);
    const auto& log = *std::get<std::unique_ptr<event_log>>(opened);
    const auto records = log.workshops();
    if (!records) return open_problem{sentence("the copy's list of workshops cannot be read", records.error())};
    backup_content content;
    for (const workshop_record& one : *records) {
        const auto read = log.follow(one.code, 1, std::numeric_limits<std::int64_t>::max(), [](stored_entry&&) {});
        if (!read)
            return open_problem{
                sentence("the log of workshop " + one.code + " is damaged, and so is its copy", read.error())};
        const auto images = count_sound_images(log, one.code);
        if (!images)
            return open_problem{sentence("an image of workshop " + one.code + " cannot be read", images.error())};
        content.images += *images;
        ++content.workshops;
        content.entries += *read;
    }
    return content;
}

std::variant<backup_content, open_problem> fill_backup(
    const fs::path& folder, const fs::path& into, const copier& copy, bool verifies) {
    if (auto why = make_folder(into)) return std::move(*why);
    if (auto why = copy(into)) return std::move(*why);
    if (auto why = copy_state_files(folder, into)) return std::move(*why);
    if (!verifies) return backup_content{};
    return read_again(open_sqlite_log(into, access::write));
}

std::variant<backup_content, open_problem> make_backup(
    const fs::path& folder, const fs::path& to, const copier& copy, bool verifies = true) {
    std::error_code failed;
    const fs::path target = fs::absolute(to, failed).lexically_normal();
    const fs::path name = target.has_filename() ? target : target.parent_path();
    if (fs::exists(fs::symlink_status(name, failed)))
        return open_problem{name.string() + " already exists: choose a new folder name"};
    const fs::path unfinished = name.string() + ".unfinished-" + std::to_string(platform::process_id());
    fs::remove_all(unfinished, failed);  // of one that was killed, whose number this process has now
    auto made = fill_backup(folder, unfinished, copy, verifies);
    if (std::holds_alternative<backup_content>(made)) {
        if (const auto refused = platform::rename(unfinished, name))
            made = cannot("cannot rename the backup to " + name.string(), refused.value());
    }
    if (std::holds_alternative<open_problem>(made)) {
        fs::remove_all(unfinished, failed);
    } else if (auto why = sync_names(name.parent_path())) {
        made = std::move(*why);
        fs::remove_all(name, failed);
    }
    return made;
}

}  // namespace

std::variant<backup_content, open_problem> back_up(const fs::path& folder, const fs::path& to) {
    std::error_code failed;
    if (!fs::exists(log_file(folder), failed))
        return open_problem{"there is no log in the folder " + folder.string() +
            " (no sawt.db): give a server's data folder with --data"};
    return make_backup(folder, to, [&](const fs::path& into) { return copy_log(folder, into); });
}

std::optional<open_problem> copy_folder(const fs::path& folder, const fs::path& to) {
    auto made = make_backup(
        folder, to, [&](const fs::path& into) { return copy_log(folder, into); }, false);
    if (auto* why = std::get_if<open_problem>(&made)) return std::move(*why);
    return std::nullopt;
}

std::variant<backup_content, open_problem> back_up(const event_log& from, const fs::path& keys, const fs::path& to) {
    return make_backup(
        keys, to, [&](const fs::path& into) { return copy_workshops(from, open_sqlite_log(into, access::write)); });
}

#ifdef SAWT_POSTGRES
// It gets its name when it is whole, so no node ever serves half of it.
std::variant<backup_content, open_problem> back_up(const event_log& from, const database& to) {
    database unfinished = to;
    unfinished.schema += "_unfinished";
    try {
        auto link = postgres::newest_primary(postgres::servers_in(to.address), 0, "sawt backup", to.schema).link;
        link.be_patient();
        link.run("select pg_advisory_lock(hashtext('sawt backup'))");
        if (postgres::has_tables(link)) return open_problem{"this database already has Sawt data: choose an empty one"};
        link.run("drop schema if exists " + unfinished.schema + " cascade");
        if (auto why = copy_workshops(from, open_postgres_log(unfinished, access::write))) return std::move(*why);
        auto made = read_again(open_postgres_log(unfinished, access::read_only));
        if (std::holds_alternative<backup_content>(made))
            link.run("drop schema if exists " + to.schema + "; alter schema " + unfinished.schema + " rename to " +
                to.schema);
        return made;
    } catch (const postgres::failure& fault) {
        return open_problem{fault.what()};
    }
}
#endif

}  // namespace sawt::log
