#include "server/cli/commands.hpp"
#include "server/cli/fault_watch.hpp"
#include "server/cli/kept_keys.hpp"
#include "server/cli/kept_log.hpp"

#include "server/downloads/log_replay.hpp"
#include "server/downloads/transfer_notes.hpp"
#include "server/hall/workshop_index.hpp"
#include "server/export/image_type.hpp"
#include "server/log/advice.hpp"
#include "server/log/deleted_codes.hpp"
#include "server/log/stored_images.hpp"
#include "server/platform/file.hpp"
#include "server/platform/process.hpp"

#include <sawt/checkpoint.hpp>
#include <sawt/log_seal.hpp>

#include <algorithm>
#include <filesystem>
#include <iostream>
#include <limits>

namespace sawt::cli {

namespace {

namespace fs = std::filesystem;

// The id of an anonymous vote whose ballots only its key can read; "" for none. Replaying a quarantined workshop could
// crash, and such a vote in it cannot be closed anyway.
std::string unlisted_vote(const log::event_log& from, const take_out_options& with) {
    exporting::chronicle replayed;
    if (left_out_in(with.data).contains(with.code) || hall::replay_all(from, with.code, replayed)) return {};
    for (const auto& it : replayed.state().items())
        for (const vote_round& round : it->rounds)
            if (it->plan.ballots == secrecy::pseudonymous && round.is_unread() && !round.sealed.empty())
                return it->plan.id;
    return {};
}

boost::system::error_code write_whole_log(
    const log::event_log& from, const std::string& code, const std::optional<key_seed>& key, platform::file to) {
    log_seal end;
    const auto read = from.follow(code, 1, std::numeric_limits<std::int64_t>::max(), [&](log::stored_entry&& one) {
        to.write(one.line);
        to.write("\n");
        end.add(one.leaf);
    });
    if (!read) return read.error();
    const auto transfers = hall::read_transfers(from, code);
    if (!transfers) return transfers.error();
    if (key) to.write(end.lines(note_signer(log_origin(code), *key), *transfers));
    return to.sync();
}

boost::system::error_code write_images(const log::event_log& from, const std::string& code,
    const std::vector<log::blob_info>& images, const fs::path& folder) {
    std::error_code failed;
    fs::create_directory(folder, failed);
    if (failed) return failed;
    for (const log::blob_info& one : images) {
        // As stored, without checking the hash: a damaged image must not keep a workshop from being removed.
        const auto stored = from.get_blob(code, log::image_blob_name(one.name));
        if (!stored) return stored.error();
        const std::string bytes = stored->bytes.value_or("");
        auto file = platform::file::open(
            folder / (one.name + exporting::image_extension(bytes)), platform::file::mode::create_new);
        if (!file) return file.error();
        file->write(bytes);
        if (const auto unsaved = file->sync()) return unsaved;
    }
    if (const auto unsaved = platform::sync_folder(folder)) return unsaved;
    return platform::sync_folder(fs::absolute(folder).parent_path());
}

// Whoever means it types the six digits once more.
bool is_meant(const take_out_options& with) {
    if (!with.again.empty()) return with.again == with.code;
    if (!platform::is_terminal(platform::stream::input)) return false;
    std::cout << "\n  Workshop " << with.code << " will be permanently deleted from " << place_of(with)
              << ". Its whole log is saved to " << with.to
              << " first.\n  Its links and keys will stop working.\n\n  Type the six-digit code to confirm: "
              << std::flush;
    std::string answer;
    return std::getline(std::cin, answer) && answer == with.code;
}

}  // namespace

int take_out(const take_out_options& with) {
    std::error_code failed;
    if (with.log == "sqlite" && !fs::exists(fs::path(with.data) / "sawt.db", failed))
        return fail(
            2, "there is no log in the folder " + with.data + " (no sawt.db): give the data folder with --data");
    if (fs::exists(fs::symlink_status(with.to, failed)))
        return fail(2, with.to + " already exists: choose a new file name");
    auto opened = open_log(with, log::access::write);  // fails while a server runs on it
    if (const auto* why = std::get_if<log::open_problem>(&opened)) return fail(2, why->text);
    log::event_log& from = *std::get<std::unique_ptr<log::event_log>>(opened);
    const auto records = from.workshops();
    if (!records) return fail(1, log::sentence("the list of workshops cannot be read", records.error()));
    if (std::none_of(
            records->begin(), records->end(), [&](const log::workshop_record& one) { return one.code == with.code; }))
        return fail(2, "there is no workshop " + with.code + " in " + place_of(with));
    const auto key = log_key_in(with.data);
    if (const auto* why = std::get_if<key_problem>(&key)) return fail(1, why->text);
    const auto images = log::list_images(from, with.code);
    if (!images) return fail(1, log::sentence("the list of images cannot be read", images.error()));
    const std::string image_folder = with.to + ".images";
    if (!images->empty() && fs::exists(fs::symlink_status(image_folder, failed)))
        return fail(2, image_folder + " already exists: choose a new file name");
    if (const std::string vote = unlisted_vote(from, with); !vote.empty())
        return fail(2,
            "nothing was deleted, because the ballots of the open vote \"" + vote + "\" would be lost: close it first");
    if (!is_meant(with))
        return fail(2,
            "nothing was deleted; to delete workshop " + with.code + " from " + place_of(with) +
                ", confirm its code: --again " + with.code);

    auto file = platform::file::open(with.to, platform::file::mode::create_new);
    if (!file) return fail(1, log::sentence(with.to + " cannot be created", file.error()));
    auto unsaved = write_whole_log(from, with.code, std::get<std::optional<key_seed>>(key), std::move(*file));
    if (!unsaved) unsaved = platform::sync_folder(fs::absolute(with.to).parent_path());
    if (unsaved) {
        fs::remove(with.to, failed);
        return fail(1, log::sentence("the log cannot be written to " + with.to + ", so nothing was deleted", unsaved));
    }
    if (!images->empty()) unsaved = write_images(from, with.code, *images, image_folder);
    if (unsaved) {
        fs::remove(with.to, failed);
        fs::remove_all(image_folder, failed);
        return fail(
            1, log::sentence("the images cannot be written to " + image_folder + ", so nothing was deleted", unsaved));
    }
    if (const auto why = log::add_deleted_code(with.data, with.code)) return fail(1, why->text);
    if (const auto why = from.take_out(with.code))
        return fail(1, log::sentence("workshop " + with.code + " cannot be deleted; its log is in " + with.to, why));
    try_again(with.data, with.code);
    if (auto index = hall::read_workshop_index(with.data); index.erase(with.code) > 0)
        hall::write_workshop_index(with.data, index);
    std::cout << "workshop " << with.code << " was deleted from " << place_of(with) << "; its log is in " << with.to
              << (images->empty() ? "" : " and its images are in " + image_folder) << "\n";
    return 0;
}

}  // namespace sawt::cli
