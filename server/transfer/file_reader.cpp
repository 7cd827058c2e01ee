#include "server/transfer/file_reader.hpp"

#include "server/core/identity.hpp"
#include "server/downloads/transfer_notes.hpp"
#include "server/log/stored_images.hpp"
#include "server/transfer/key_generation.hpp"
#include "server/transfer/manifest.hpp"
#include "server/transfer/passphrase.hpp"
#include "server/transfer/zip_members.hpp"

#include <sawt/agenda.hpp>

#include <algorithm>

namespace sawt::transfer {

namespace {

using maybe_problem = std::optional<file_problem>;

constexpr std::size_t line_bytes_max = std::size_t{4} * 1024 * 1024;  // twice the longest entry
constexpr std::size_t small_member_bytes_max = std::size_t{8} * 1024 * 1024;
constexpr std::size_t members_max = 2 * log::workshop_images_max;

// Each entry of a log brings a hash, which does not compress. Only an agenda that is replaced often comes near this.
std::uint64_t log_bytes_max(const platform::file& zip) { return 64'000'000 + 100 * zip.size(); }

file_problem too_large(const std::string& what) { return {"file-too-large", what}; }

// Stops at the first line for which `take` returns a problem.
maybe_problem for_each_line(
    const next_piece& next, std::uint64_t bytes_max, const std::function<maybe_problem(const std::string&)>& take) {
    std::string line;
    std::uint64_t bytes = 0;
    for (std::string_view piece = next(); !piece.empty(); piece = next()) {
        bytes += piece.size();
        if (bytes > bytes_max || line.size() > line_bytes_max) return too_large(log_member);
        for (auto end = piece.find('\n'); end != std::string_view::npos; end = piece.find('\n')) {
            if (auto why = take(line.append(piece.substr(0, end)))) return why;
            line.clear();
            piece.remove_prefix(end + 1);
        }
        line.append(piece);
    }
    return line.empty() ? std::nullopt : maybe_problem(damaged_file("its log ends in the middle of a line"));
}

maybe_problem replay_log(const next_piece& next, std::uint64_t bytes_max, audit& into) {
    std::uint64_t trailer_lines = 0;
    auto stopped = for_each_line(next, bytes_max, [&](const std::string& line) -> maybe_problem {
        const entry_number before = into.state().last();
        into.add(line);
        const bool is_expected =
            is_seal_line(line) ? trailer_lines++ <= before / leaves_in_line_max + 1 : into.state().last() == before + 1;
        if (is_expected) return std::nullopt;
        return damaged_file("its log cannot be read after entry " + std::to_string(before));
    });
    if (stopped && stopped->reason != "file-damaged") return stopped;
    const audit_report found = into.finish();
    if (found.newer) return file_problem{"file-too-new"};
    if (stopped) return stopped;
    if (found.fault) return damaged_file(found.fault->text);
    if (found.is_resaved || found.entries == 0 || found.covered != found.entries)
        return damaged_file("its log is not as it was signed");
    return std::nullopt;
}

std::variant<manifest, file_problem> find_manifest(const platform::file& zip) {
    std::string start(2, '\0');
    if (zip.read(start.data(), start.size(), 0) != start.size() || start != "PK")
        return file_problem{"not-a-workshop-file"};
    std::optional<std::string> text;
    std::size_t members = 0;
    const auto why = for_each_member(zip, [&](const std::string& name, const next_piece& next) -> maybe_problem {
        if (++members > members_max) return too_large("it has too many parts");
        if (name != manifest_member || text) return std::nullopt;
        text = read_whole(next, manifest_bytes_max);
        return text ? std::nullopt : maybe_problem(too_large(name));
    });
    if (why) return *why;
    if (!text) return file_problem{"not-a-workshop-file"};
    return read_manifest(*text);
}

// Reads each listed member once. Others are skipped without being unpacked.
class member_checker {
public:
    member_checker(manifest listed, checked_file& into) : missing_(std::move(listed)), into_(into) {}

    maybe_problem check(const std::string& name, const next_piece& next) {
        if (!seen_.insert(name.substr(0, name_bytes_max)).second) return damaged_file("it has a part twice");
        if (name == log_member && !missing_.is_template) {
            into_.replayed = std::make_unique<audit>();
            return replay_log(next, log_bytes_max(*into_.zip), *into_.replayed);
        }
        if (name.starts_with(image_folder)) return check_image(name.substr(image_folder.size()), next);
        const auto listed = missing_.digests.find(name);
        const auto known = {agenda_member, secrets_member, roster_member, transfers_member};
        if (listed == missing_.digests.end() || std::ranges::find(known, name) == known.end()) return std::nullopt;
        auto bytes = read_whole(next, small_member_bytes_max);
        if (!bytes) return too_large(name);
        if (to_hex(sha256(*bytes)) != listed->second) return damaged_file(name + " was changed");
        missing_.digests.erase(listed);
        contents_[name] = *std::move(bytes);
        return std::nullopt;
    }

    maybe_problem finish() {
        if (!missing_.digests.empty() || !missing_.images.empty()) return damaged_file("a part of it is missing");
        if (missing_.is_template) {
            into_.agenda = contents_[agenda_member];
            return std::nullopt;
        }
        if (into_.replayed == nullptr) return damaged_file("its log is missing");
        const workshop& state = into_.replayed->state();
        if (state.code().size() != 6 || state.code().find_first_not_of("0123456789") != std::string::npos)
            return damaged_file("its join code is not valid");
        into_.secrets = contents_[secrets_member];
        if (!has_usable_keys()) return damaged_file("its keys cannot be read");
        if (contents_.contains(roster_member)) into_.roster = contents_[roster_member];
        into_.transfers = hall::parse_transfers(contents_[transfers_member]).value_or(into_.transfers);
        const auto matches_log = [&](const closing_checkpoint& transfer) {
            const auto point = open_transfer_note(transfer);
            return point && point->origin == log_origin(state.code()) && point->size <= state.last() &&
                state.tree().root(point->size) == point->root;
        };
        if (into_.transfers.empty() || !std::ranges::all_of(into_.transfers, matches_log))
            return damaged_file("its log does not match its signatures");
        return std::nullopt;
    }

private:
    static constexpr std::size_t name_bytes_max = 256;

    maybe_problem check_image(const std::string& name, const next_piece& next) {
        if (missing_.images.erase(name) == 0) return std::nullopt;
        const auto bytes = read_whole(next, log::image_bytes_max);
        image_bytes_ += bytes ? bytes->size() : 0;
        // Uploads through several nodes can exceed a workshop's quota a little.
        if (!bytes || image_bytes_ > log::workshop_image_bytes_max / 4 * 5) return too_large("its images");
        if (log::image_hash(*bytes) != name) return damaged_file("an image was changed");
        into_.images.insert(name);
        return std::nullopt;
    }

    // Keys end up in links, pages and QR codes.
    bool has_usable_keys() const {
        const auto keys = core::read_keys(into_.secrets);
        const auto is_key = [](const std::string& text) {
            return !text.empty() && text.size() <= 64 &&
                text.find_first_not_of("ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_") ==
                std::string::npos;
        };
        return keys && is_key(keys->facilitator) && is_key(keys->stage) && is_key(keys->organiser) &&
            is_key(keys->secret) && (keys->long_code.empty() || is_key(keys->long_code)) &&
            key_generation(into_.secrets) <= key_generation_max;
    }

    manifest missing_;
    checked_file& into_;
    std::set<std::string> seen_;
    std::map<std::string, std::string> contents_;
    std::uint64_t image_bytes_ = 0;
};

boost::system::error_code as_error(const maybe_problem& why) {
    return why ? make_error_code(boost::system::errc::io_error) : boost::system::error_code{};
}

}  // namespace

std::variant<checked_file, file_problem> check_workshop_file(
    std::shared_ptr<const platform::file> bytes, const std::string& passphrase) {
    checked_file checked;
    checked.zip = std::move(bytes);
    if (is_encrypted(*checked.zip)) {
        auto plain = decrypt_file(*checked.zip, passphrase);
        if (auto* why = std::get_if<file_problem>(&plain)) return std::move(*why);
        checked.zip = std::make_shared<const platform::file>(std::get<platform::file>(std::move(plain)));
    }
    auto listed = find_manifest(*checked.zip);
    if (auto* why = std::get_if<file_problem>(&listed)) return std::move(*why);
    member_checker members(std::get<manifest>(std::move(listed)), checked);
    auto why = for_each_member(
        *checked.zip, [&](const std::string& name, const next_piece& next) { return members.check(name, next); });
    if (!why) why = members.finish();
    if (why) return *std::move(why);
    return checked;
}

boost::system::error_code checked_file::give_entries(
    entry_number after, const log::workshop_import::entry_sink& to) const {
    entry_number number = 0;
    const auto give = [&](const std::string& line) {
        if (!is_seal_line(line) && ++number > after) to({number, leaf_hash(line), line});
        return std::nullopt;
    };
    return as_error(for_each_member(*zip, [&](const std::string& name, const next_piece& next) {
        return name == log_member ? for_each_line(next, log_bytes_max(*zip), give) : std::nullopt;
    }));
}

boost::system::error_code checked_file::give_images(
    const std::set<std::string>& wanted, const log::workshop_import::blob_sink& to) const {
    return as_error(for_each_member(*zip, [&](const std::string& name, const next_piece& next) {
        const std::string image = name.starts_with(image_folder) ? name.substr(image_folder.size()) : "";
        if (images.contains(image) && wanted.contains(image))
            to(log::image_blob_name(image), read_whole(next, log::image_bytes_max));
        return std::nullopt;
    }));
}

}  // namespace sawt::transfer
