#include "server/transfer/file_writer.hpp"

#include "server/core/identity.hpp"
#include "server/core/workshop_metadata.hpp"
#include "server/downloads/log_replay.hpp"
#include "server/downloads/roster_store.hpp"
#include "server/downloads/transfer_notes.hpp"
#include "server/zip/zip_output.hpp"
#include "server/log/stored_images.hpp"
#include "server/transfer/manifest.hpp"
#include "server/transfer/key_generation.hpp"

#include <sawt/agenda_json.hpp>

#include <nlohmann/json.hpp>

#include <algorithm>

namespace sawt::transfer {

namespace {

bool has_unfinished_secret_vote(const workshop& state) {
    return std::ranges::any_of(state.items(), [](const auto& item) {
        return item->plan.ballots == secrecy::secret && std::ranges::any_of(item->rounds, &vote_round::is_unread);
    });
}

// An anonymous round moves with its key, so that it can go on or be reopened. A secret round's key must never outlive
// its destruction in a file.
std::string with_anonymous_keys(const std::string& stored, core::round_keys keys, const workshop& state) {
    std::erase_if(keys, [&](const auto& key) {
        const item_state* it = state.find(key.first.first);
        const vote_round* round = it == nullptr ? nullptr : it->round(key.first.second);
        return round == nullptr || it->plan.ballots == secrecy::secret || !round->is_sealed || !round->needs_key();
    });
    return core::with_round_keys(stored, std::move(keys));
}

class file_builder {
public:
    file_builder(const log::event_log& from, const workshop& state, hall::zip_output& zip)
        : from_(from), state_(state), zip_(zip) {}

    boost::system::error_code add_template() {
        const nlohmann::json agenda = agenda_json(state_, agenda_copy::as_template);
        listed_.is_template = true;
        add(agenda_member, agenda.dump());
        const std::set<std::string> used = log::image_hashes_in(agenda);
        return add_images([&](const std::string& name) { return used.contains(name); });
    }

    boost::system::error_code add_workshop(const note_signer& signer) {
        auto transfers = hall::read_transfers(from_, state_.code());
        if (!transfers) return transfers.error();
        const auto own = make_transfer_note({signer.key().name, state_.last(), state_.tree().root()}, signer);
        std::erase_if(*transfers, [&](const closing_checkpoint& one) { return one.key == own.key; });
        if (const auto failed = add_log(signer, *transfers)) return failed;
        if (transfers->size() == transfer_notes_max) transfers->erase(transfers->begin());
        transfers->push_back(own);
        add(transfers_member, hall::transfers_json(*transfers));

        const auto roster = from_.get_blob(state_.code(), hall::roster_blob);
        if (!roster) return roster.error();
        const auto keys = core::read_keys(roster->secrets);
        if (!keys) return make_error_code(boost::system::errc::illegal_byte_sequence);
        add(secrets_member,
            without_revocation(
                core::with_portable_metadata(with_anonymous_keys(roster->secrets, keys->rounds, state_))));
        if (const std::optional<std::string>& bytes = roster->bytes; bytes) add(roster_member, *bytes);
        return add_images([](const std::string&) { return true; });
    }

    void add_manifest() { zip_.add(manifest_member, to_json_text(listed_)); }

private:
    void add(const char* name, const std::string& content) {
        zip_.add(name, content);
        listed_.digests[name] = to_hex(sha256(content));
    }

    boost::system::error_code add_log(const note_signer& signer, std::span<const closing_checkpoint> transfers) {
        auto lines = platform::file::scratch();
        if (!lines) return lines.error();
        log_seal seal;
        const auto read = from_.follow(state_.code(), 1, state_.last(), [&](log::stored_entry&& one) {
            lines->write(one.line);
            lines->write("\n");
            seal.add(one.leaf);
        });
        if (!read) return read.error();
        lines->write(seal.lines(signer, transfers));
        if (const auto failed = lines->finish()) return failed;
        zip_.add(log_member, *lines);
        return {};
    }

    boost::system::error_code add_images(const std::function<bool(const std::string&)>& is_wanted) {
        const auto stored = log::list_images(from_, state_.code());
        if (!stored) return stored.error();
        for (const log::blob_info& one : *stored) {
            if (!is_wanted(one.name)) continue;
            const auto image = log::read_image(from_, state_.code(), one.name);
            if (!image) return image.error();
            const std::optional<std::string>& bytes = *image;
            if (!bytes) continue;
            zip_.add(std::string(image_folder) + one.name, *bytes);
            listed_.images.insert(one.name);
        }
        return {};
    }

    const log::event_log& from_;
    const workshop& state_;
    hall::zip_output& zip_;
    manifest listed_;
};

}  // namespace

file_or_problem write_workshop_file(
    const log::event_log& from, const std::string& code, const note_signer& signer, const save_options& with) {
    exporting::chronicle replayed;
    if (const auto failed = hall::replay_all(from, code, replayed)) return storage_problem(failed);
    if (!with.is_template && has_unfinished_secret_vote(replayed.state())) return file_problem{"file-secret-vote"};
    hall::zip_output zip({.modified = replayed.until(), .is_private = true, .is_large = true});
    file_builder builder(from, replayed.state(), zip);
    if (const auto failed = with.is_template ? builder.add_template() : builder.add_workshop(signer))
        return storage_problem(failed);
    builder.add_manifest();
    auto made = std::move(zip).finish();
    if (!made) return storage_problem(made.error());
    if (!with.passphrase.empty()) return encrypt_file(*made, with.passphrase);
    return std::move(*made);
}

}  // namespace sawt::transfer
