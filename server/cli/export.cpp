#include "server/cli/commands.hpp"
#include "server/cli/kept_keys.hpp"
#include "server/cli/kept_log.hpp"
#include "server/cli/taken_home.hpp"
#include "server/cli/terminal.hpp"

#include "server/downloads/downloads.hpp"
#include "server/log/advice.hpp"
#include "server/platform/process.hpp"

#include <sawt/checkpoint.hpp>

#include <algorithm>
#include <iostream>
#include <vector>

namespace sawt::cli {

namespace {

// A folder that was only served by an earlier version has no key, and this command writes nothing into it.
std::variant<std::optional<note_signer>, key_problem> signer_of(const export_options& with) {
    auto seed = log_key_in(with.data);
    if (auto* problem = std::get_if<key_problem>(&seed)) return std::move(*problem);
    const auto& kept = std::get<std::optional<key_seed>>(seed);
    if (kept) return note_signer(log_origin(with.code), *kept);
    fail(0,
        "there is no log-key in " + with.data +
            ", so the log is written without its checkpoint; `sawt serve` creates the key");
    return std::nullopt;
}

bool copy(const platform::file& from, std::ostream& to) {
    std::vector<char> piece(256 * 1024);
    for (std::uint64_t done = 0; done < from.size();) {
        const std::size_t bytes = from.read(piece.data(), piece.size(), done);
        if (bytes == 0 || !to.write(piece.data(), static_cast<std::streamsize>(bytes))) return false;
        done += bytes;
    }
    return static_cast<bool>(to.flush());
}

// People read texts there, and nobody reads the others.
bool is_for_people(hall::download_format format) {
    return format == hall::download_format::jsonl || format == hall::download_format::csv ||
        format == hall::download_format::report || format == hall::download_format::agenda;
}

}  // namespace

int write_export(const export_options& with) {
    const hall::download_format format = hall::download_named(with.format)->format;
    const bool on_terminal = with.to.empty() && platform::is_terminal(platform::stream::output);
    if (on_terminal && !is_for_people(format))
        return fail(2, "a terminal cannot show " + with.format + "; write it to a file with -o");
    if (!with.to.empty())
        if (const auto why = why_not_there(with.to, with.data)) return fail(2, *why);
    auto opened = open_log(with, log::access::read_only);
    if (const auto* why = std::get_if<log::open_problem>(&opened)) return fail(2, why->text);
    const auto& from = *std::get<std::unique_ptr<log::event_log>>(opened);
    const auto records = from.workshops();
    if (!records) return fail(1, log::sentence("the list of workshops cannot be read", records.error()));
    if (std::none_of(
            records->begin(), records->end(), [&](const log::workshop_record& one) { return one.code == with.code; })) {
        std::string codes;
        for (const log::workshop_record& one : *records) codes.append(codes.empty() ? "" : ", ").append(one.code);
        return fail(2,
            "there is no workshop " + with.code + " in " + place_of(with) +
                (codes.empty() ? "; it has no workshops" : "; its workshops are " + codes));
    }
    std::optional<note_signer> signer;
    if (format == hall::download_format::jsonl || format == hall::download_format::hand_over) {
        auto found = signer_of(with);
        if (const auto* why = std::get_if<key_problem>(&found)) return fail(1, why->text);
        signer = std::get<std::optional<note_signer>>(std::move(found));
    }
    auto made = hall::make_download(from, with.code, format,
        {with.language, signer ? &*signer : nullptr,
            [](entry_number upto) {
                fail(0,
                    "a secret vote is open, so this export ends at entry " + std::to_string(upto) +
                        ", before the vote began; export again after it closes");
            },
            agenda_copy_named(with.as).value()});
    if (!made)
        return fail(made.error() == log::needs_newer_version() ? 2 : 1,
            log::sentence("the " + with.format + " cannot be created", made.error()));
    if (with.to.empty())
        return copy(*made, on_terminal ? std::cout : terminal::unguarded())
            ? 0
            : fail(1, "standard output cannot be written");
    const auto why = write_for_owner(with.to, [&](std::ostream& to) { return copy(*made, to); });
    return why ? fail(1, *why) : 0;
}

}  // namespace sawt::cli
