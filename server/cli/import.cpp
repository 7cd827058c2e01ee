// `sawt import`.
#include "server/cli/access.hpp"
#include "server/cli/commands.hpp"
#include "server/cli/kept_keys.hpp"
#include "server/cli/kept_log.hpp"
#include "server/cli/workshop_files.hpp"
#include "server/log/advice.hpp"
#include "server/log/deleted_codes.hpp"
#include "server/transfer/importer.hpp"

#include <array>
#include <chrono>
#include <fstream>
#include <iostream>

namespace sawt::cli {

namespace {

// The file is read several times, and must not change in between.
std::variant<std::shared_ptr<const platform::file>, std::string> private_copy_of(const std::string& name) {
    std::ifstream file;
    if (std::error_code unknown; name != "-" && !std::filesystem::is_directory(name, unknown))
        file.open(name, std::ios::binary);
    if (name != "-" && !file.is_open()) return name + " cannot be read; give a .sawt file";
    std::istream& from = name == "-" ? std::cin : file;
    auto made = platform::file::scratch();
    if (!made) return log::sentence("a temporary file cannot be created", made.error());
    std::string piece(std::size_t{64} * 1024, '\0');
    while (from.read(piece.data(), std::ssize(piece)) || from.gcount() > 0) {
        made->write(std::string_view(piece).substr(0, static_cast<std::size_t>(from.gcount())));
        if (made->size() > transfer::file_bytes_max) return problem_text({"file-too-large"});
    }
    if (from.bad()) return name + " cannot be read to its end";
    if (const auto failed = made->finish()) return log::sentence("a temporary file cannot be written", failed);
    return std::make_shared<const platform::file>(std::move(*made));
}

}  // namespace

int import_workshop(const import_options& with) {
    const auto passphrase = read_passphrase(with.passphrase_file);
    if (const auto* why = std::get_if<text_problem>(&passphrase)) return fail(2, why->text);
    const auto bytes = private_copy_of(with.file);
    if (const auto* why = std::get_if<std::string>(&bytes)) return fail(2, *why);
    const auto checked = transfer::check_workshop_file(std::get<0>(bytes), std::get<std::string>(passphrase));
    if (const auto* why = std::get_if<transfer::file_problem>(&checked))
        return fail(2, with.file + ": " + problem_text(*why));
    const auto& file = std::get<transfer::checked_file>(checked);

    auto opened = open_log(with, log::access::write);
    if (const auto* why = std::get_if<log::open_problem>(&opened))
        return fail(2, why->text + "; a running server opens the file on its start page");
    // Exports from a new data folder need its key.
    if (const auto key = log_key_of(with.data); const auto* why = std::get_if<key_problem>(&key))
        return fail(1, why->text);
    const auto now = std::chrono::floor<std::chrono::seconds>(std::chrono::system_clock::now().time_since_epoch());
    log::event_log& into = *std::get<std::unique_ptr<log::event_log>>(opened);
    transfer::import_options options{with.as_copy, log::deleted_codes(with.data), now.count()};
    if (!with.workspace.empty()) {
        workspaces::workspace_store store(into, {});
        if (const auto why = store.load()) return fail_with(*why);
        options.workspace = workspace_id_of(*store.current(), with.workspace);
        if (store.current()->find_workspace(options.workspace) == nullptr) return fail_with({"unknown-workspace"});
    }
    const auto deleted = into.deleted_workshops();
    if (!deleted) return fail(1, with.file + ": " + problem_text(transfer::storage_problem(deleted.error())));
    options.deleted_codes.insert(deleted->begin(), deleted->end());
    const auto imported = transfer::import_file(into, file, options);
    if (const auto* why = std::get_if<transfer::file_problem>(&imported))
        return fail(1, with.file + ": " + problem_text(*why));
    const auto& result = std::get<transfer::import_result>(imported);
    constexpr std::array texts{
        "was added", "was brought up to date", "already has everything in this file; nothing changed", "was created"};
    std::cout << "workshop " << result.code << " " << texts.at(static_cast<std::size_t>(result.outcome)) << "\n";
    if (result.has_new_keys) std::cout << "its access keys were reset elsewhere: `sawt keys` prints the new links\n";
    if (result.outcome == transfer::import_outcome::created && !file.is_template() &&
        file.replayed->state().has_cards())
        std::cout << "its voting cards have new digits: print them again\n";
    return 0;
}

}  // namespace sawt::cli
