#include "server/transfer/importer.hpp"

#include "server/core/identity.hpp"
#include "server/downloads/roster_store.hpp"
#include "server/downloads/transfer_notes.hpp"
#include "server/log/stored_images.hpp"
#include "server/transfer/key_generation.hpp"

#include <sawt/agenda_json.hpp>
#include <sawt/canonical.hpp>
#include <sawt/log_format.hpp>

#include <nlohmann/json.hpp>
#include <sodium.h>

#include <algorithm>
#include <array>
#include <sstream>

namespace sawt::transfer {

namespace {

using import_answer = std::variant<import_result, file_problem>;
using log::workshop_import;

constexpr std::array roster_members{"roster_key", "roster_edition"};

std::string random_key(std::size_t bytes) {
    std::string raw(bytes, '\0');
    randombytes_buf(raw.data(), raw.size());
    return core::to_base64url(raw);
}

core::workshop_keys new_keys() { return {random_key(16), random_key(16), random_key(16), random_key(32), ""}; }

std::uint64_t roster_edition(const std::string& secrets) {
    const nlohmann::json edition = nlohmann::json::parse(secrets).value("roster_edition", nlohmann::json());
    return edition.is_number_unsigned() ? edition.get<std::uint64_t>() : 0;
}

// `secrets` with the key and the edition of the participant list in `from`.
std::string with_roster_of(const std::string& secrets, const std::string& from) {
    nlohmann::json merged = nlohmann::json::parse(secrets);
    const nlohmann::json source = nlohmann::json::parse(from);
    for (const char* name : roster_members) {
        merged.erase(name);
        if (source.contains(name)) merged[name] = source[name];
    }
    return merged.dump();
}

import_answer store(
    log::event_log& into, workshop_import work, const import_result& result, const import_options& with) {
    work.finish = [&](const workshop_import::step& last) { return with.finish(last, result); };
    const auto failed = into.import_workshop(work);
    if (failed == boost::system::errc::file_exists) return file_problem{"file-try-again"};
    if (failed) return storage_problem(failed);
    return result;
}

// The commands that issue cards with the same numbers and groups.
std::vector<act> card_commands(const workshop& source) {
    std::vector<act> commands;
    for (const voting_card& card : source.cards().all()) {
        if (commands.empty() || commands.back().group != card.group) {
            commands.emplace_back().what = deed::cards;
            commands.back().group = card.group;
        }
        commands.back().count = commands.back().count.value_or(0) + 1;
    }
    for (const voting_card& card : source.cards().all()) {
        if (!card.is_revoked) continue;
        commands.emplace_back().what = deed::revoke;
        commands.back().card = card.number;
    }
    for (act& command : commands) command.id = random_key(16);
    return commands;
}

import_answer create_workshop(log::event_log& into, const checked_file& file,
    const std::vector<log::workshop_record>& records, const import_options& with) {
    const auto json = file.is_template() ? parse_json(file.agenda, {.bytes_max = agenda_bytes_max, .depth_max = 16})
                                         : std::optional(agenda_json(file.replayed->state(), agenda_copy::as_repeat));
    if (!json) return damaged_file("its agenda cannot be read");
    const auto read = read_agenda(*json);
    if (const auto* why = std::get_if<agenda_problem>(&read))
        return why->is_unknown_field ? file_problem{"file-too-new"} : damaged_file(why->path + " " + why->problem);
    const auto agenda_text = canonical(*json);
    if (!agenda_text) return damaged_file("its agenda cannot be read");

    workshop_import work;
    while (work.code.empty() || with.deleted_codes.contains(work.code) ||
        std::ranges::find(records, work.code, &log::workshop_record::code) != records.end())
        work.code = std::to_string(100000 + randombytes_uniform(900000));
    core::workshop_keys keys = new_keys();
    if (std::get<agenda>(read).rules.long_code) keys.long_code = random_key(12);

    std::vector<event> events{workshop_made{work.code, *agenda_text, log_format_max}};
    const bool has_cards = !file.is_template() && file.replayed->state().has_cards();
    if (has_cards)
        for (act& command : card_commands(file.replayed->state())) events.emplace_back(std::move(command));

    work.secrets = has_cards ? with_roster_of(core::to_json_text(keys), file.secrets) : core::to_json_text(keys);
    work.secrets = core::with_metadata(work.secrets, {with.workspace});
    work.entries = [&](const workshop_import::entry_sink& to) {
        for (entry_number number = 1; number <= events.size(); ++number) {
            const std::string line = to_line({number, whole_minute(with.now), events[number - 1]});
            to({number, leaf_hash(line), line});
        }
        return boost::system::error_code{};
    };
    const std::set<std::string> images = log::image_hashes_in(*json);
    work.blobs = [&](const workshop_import::blob_sink& to) {
        if (has_cards && file.roster) to(hall::roster_blob, file.roster);
        return file.give_images(images, to);
    };
    return store(into, work, {import_outcome::created, work.code}, with);
}

// Nothing if the shorter of the two logs is the beginning of the other.
std::optional<file_problem> compare_logs(const log::event_log& stored, const workshop& arriving) {
    bool agree = true;
    const auto read = stored.follow(arriving.code(), 1, arriving.last(),
        [&](log::stored_entry&& one) { agree = agree && one.leaf == arriving.tree().leaf(one.number - 1); });
    if (!read) return storage_problem(read.error());
    return agree ? std::nullopt : std::optional(file_problem{"file-diverged"});
}

// `stored` is null if the log has no workshop with that code.
import_answer continue_workshop(
    log::event_log& into, const checked_file& file, const log::workshop_record* stored, const import_options& with) {
    const workshop& state = file.replayed->state();
    import_result result{import_outcome::added, state.code()};
    workshop_import work;
    work.code = state.code();
    work.secrets = without_revocation(core::with_portable_metadata(file.secrets, with.workspace));
    bool takes_content = true, takes_roster = true;
    std::set<std::string> images = file.images;
    if (stored != nullptr) {
        const auto own = core::read_keys(stored->secrets), theirs = core::read_keys(file.secrets);
        if (!own || !theirs || own->secret != theirs->secret) return file_problem{"file-code-taken"};
        if (auto why = compare_logs(into, state)) return *std::move(why);
        // The participant list is edited, and the keys are reset, without entries in the log.
        const std::uint64_t here = roster_edition(stored->secrets), there = roster_edition(file.secrets);
        takes_content = stored->last < state.last() || (stored->last == state.last() && there > here);
        takes_roster = takes_content && there >= here;
        work.after = stored->last;
        work.secrets_before = stored->secrets;
        work.secrets = with_newer_keys(stored->secrets, file.secrets);
        result = {import_outcome::updated, work.code, work.after, work.secrets != stored->secrets};
        if (!takes_content && !result.has_new_keys)
            return import_result{import_outcome::unchanged, work.code, work.after};
        if (takes_content) {
            core::round_keys rounds = theirs->rounds;
            rounds.insert(own->rounds.begin(), own->rounds.end());  // the room destroys those that are spare
            work.secrets = core::with_round_keys(work.secrets, std::move(rounds));
        }
        if (takes_roster) work.secrets = with_roster_of(work.secrets, file.secrets);
        const auto present = log::list_images(into, state.code());
        if (!present) return storage_problem(present.error());
        for (const log::blob_info& one : *present) images.erase(one.name);
    }
    work.entries = [&](const workshop_import::entry_sink& to) { return file.give_entries(result.after, to); };
    work.blobs = [&](const workshop_import::blob_sink& to) {
        if (!takes_content) return boost::system::error_code{};
        to(hall::transfers_blob, hall::transfers_json(file.transfers));
        if (takes_roster) to(hall::roster_blob, file.roster);
        return file.give_images(images, to);
    };
    return store(into, work, result, with);
}

}  // namespace

std::string_view to_text(import_outcome outcome) {
    constexpr std::array<std::string_view, 4> names{"added", "updated", "unchanged", "created"};
    return names.at(static_cast<std::size_t>(outcome));
}

std::variant<import_result, file_problem> import_built_in_log(
    log::event_log& into, const std::string& code, std::string_view lines, const import_options& with) {
    const auto records = into.workshops();
    if (!records) return storage_problem(records.error());
    if (with.deleted_codes.contains(code) || std::ranges::count(*records, code, &log::workshop_record::code) > 0)
        return import_result{import_outcome::unchanged, code};
    workshop_import work;
    work.code = code;
    work.secrets = core::with_metadata(core::to_json_text(new_keys()), {with.workspace});
    work.entries = [&](const workshop_import::entry_sink& to) {
        std::istringstream all{std::string(lines)};
        entry_number number = 0;
        for (std::string line; std::getline(all, line);) to({++number, leaf_hash(line), line});
        return boost::system::error_code{};
    };
    work.blobs = [](const workshop_import::blob_sink& /*to*/) { return boost::system::error_code{}; };
    return store(into, work, {import_outcome::added, code}, with);
}

std::variant<import_result, file_problem> import_file(
    log::event_log& into, const checked_file& file, const import_options& with) {
    const auto records = into.workshops();
    if (!records) return storage_problem(records.error());
    if (file.is_template() || with.as_copy) return create_workshop(into, file, *records, with);
    const std::string& code = file.replayed->state().code();
    const auto stored = std::ranges::find(*records, code, &log::workshop_record::code);
    if (stored != records->end() && with.is_confined &&
        core::read_metadata(stored->secrets).workspace != with.workspace)
        return file_problem{"file-code-taken"};
    if (stored != records->end()) return continue_workshop(into, file, &*stored, with);
    if (with.deleted_codes.contains(code)) return file_problem{"file-code-deleted"};
    return continue_workshop(into, file, nullptr, with);
}

}  // namespace sawt::transfer
