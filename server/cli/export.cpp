#include "server/cli/commands.hpp"
#include "server/cli/export_format.hpp"
#include "server/cli/export_progress.hpp"
#include "server/cli/kept_keys.hpp"
#include "server/cli/kept_log.hpp"
#include "server/cli/taken_home.hpp"
#include "server/cli/terminal.hpp"
#include "server/cli/workshop_files.hpp"

#include "server/downloads/downloads.hpp"
#include "server/downloads/round_download.hpp"
#include "server/export/plain_text/csv.hpp"
#include "server/log/advice.hpp"
#include "server/platform/process.hpp"
#include "server/transfer/file_writer.hpp"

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
    return format == hall::download_format::jsonl || hall::is_csv(format) || format == hall::download_format::report ||
        format == hall::download_format::agenda;
}

int fail_to_create(const std::string& format, const boost::system::error_code& why) {
    return fail(why == log::needs_newer_version() ? 2 : 1, log::sentence("the " + format + " cannot be created", why));
}

int deliver(const export_options& with, const std::function<bool(std::ostream&)>& write) {
    if (!with.to.empty()) {
        const auto why = write_for_owner(with.to, write);
        return why ? fail(1, *why) : 0;
    }
    const bool on_terminal = platform::is_terminal(platform::stream::output);
    return write(on_terminal ? std::cout : terminal::unguarded()) ? 0 : fail(1, "standard output cannot be written");
}

int export_round(const log::event_log& from, const export_options& with, const formats::ballot_format& format) {
    const auto made = hall::make_round_download(from, with.code, {with.item, with.round, with.language}, format);
    if (!made) return fail_to_create(std::string(format.name), made.error());
    if (const auto* why = std::get_if<formats::export_refusal>(&*made)) return fail(2, why->text);
    const auto& file = std::get<formats::written_file>(*made);
    if (format.name == "preflib" && formats::format_by_extension(with.to) == &format &&
        !with.to.ends_with(file.extension))
        fail(0, "warning: other programs will expect the extension " + file.extension + " for these ballots");
    return deliver(with, [&](std::ostream& to) { return static_cast<bool>(to << file.text << std::flush); });
}

int export_workshop(const log::event_log& from, const export_options& with, const hall::download_kind& kind) {
    std::optional<note_signer> signer;
    if (kind.format == hall::download_format::jsonl || kind.format == hall::download_format::hand_over) {
        auto found = signer_of(with);
        if (const auto* why = std::get_if<key_problem>(&found)) return fail(1, why->text);
        signer = std::get<std::optional<note_signer>>(std::move(found));
    }
    export_progress progress;
    auto made = hall::make_download(from, with.code, kind.format,
        {with.language, signer ? &*signer : nullptr,
            [&](entry_number upto) {
                progress.erase();
                fail(0,
                    "a secret vote is open, so this export ends at entry " + std::to_string(upto) +
                        ", before the vote began; export again after it closes");
            },
            agenda_copy_named(with.as).value_or(agenda_copy::as_template),
            exporting::csv_delimiter_named(with.delimiter), [&](int percent) { progress.show(percent); },
            plan_choice_of(with), !with.omits_annex});
    progress.erase();
    if (made.error() == hall::unknown_plan_number()) return fail(2, hall::unknown_plan_text(plan_choice_of(with)));
    if (!made) return fail_to_create(std::string(kind.name), made.error());
    return deliver(with, [&](std::ostream& to) { return copy(*made, to); });
}

int export_file(const log::event_log& from, const export_options& with, bool is_template) {
    const auto passphrase = read_passphrase(with.passphrase_file);
    if (const auto* why = std::get_if<text_problem>(&passphrase)) return fail(2, why->text);
    const auto key = log_key_in(with.data);
    if (const auto* why = std::get_if<key_problem>(&key)) return fail(1, why->text);
    const auto& seed = std::get<std::optional<key_seed>>(key);
    if (!seed)
        return fail(1, "there is no log-key in " + with.data + " to sign the file; `sawt serve` creates the key");
    const auto made = transfer::write_workshop_file(
        from, with.code, note_signer(log_origin(with.code), *seed), {is_template, std::get<std::string>(passphrase)});
    if (const auto* why = std::get_if<transfer::file_problem>(&made)) return fail(1, problem_text(*why));
    return deliver(with, [&](std::ostream& to) { return copy(std::get<platform::file>(made), to); });
}

}  // namespace

int write_export(const export_options& with) {
    const std::string format = export_format_of(with);
    if (const auto why = export_option_problem(with, format)) return fail(2, *why);
    const hall::download_kind* kind = hall::download_named(format);
    const bool on_terminal = with.to.empty() && platform::is_terminal(platform::stream::output);
    const bool is_file = format == "workshop" || format == "template";
    if (on_terminal && (is_file || (kind != nullptr && !is_for_people(kind->format))))
        return fail(2, "a terminal cannot show " + format + "; write it to a file with -o");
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
    if (is_file) return export_file(from, with, format == "template");
    return kind != nullptr ? export_workshop(from, with, *kind)
                           : export_round(from, with, *formats::format_named(format));
}

}  // namespace sawt::cli
