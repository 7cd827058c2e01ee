#include "server/cli/commands.hpp"
#include "server/cli/terminal.hpp"
#include "server/log/postgres_log.hpp"

#include <sawt/languages.hpp>

#include <CLI/CLI.hpp>
#include <sodium.h>

#include <algorithm>
#include <fstream>
#include <iostream>
#include <iterator>
#include <sstream>

namespace sawt::cli {

std::optional<std::string> read_file(const std::string& path) {
    if (path == "-") return std::string(std::istreambuf_iterator<char>(std::cin), {});
    std::ifstream file(path, std::ios::binary);
    if (!file) return std::nullopt;
    std::ostringstream text;
    text << file.rdbuf();
    if (!file && !file.eof()) return std::nullopt;
    return std::move(text).str();
}

int fail(int status, const std::string& text) {
    std::cerr << "sawt: " << one_line(text) << '\n';
    return status;
}

namespace {

// Everybody on this machine can read the words that a program was started with.
void take_from_process_list(int argc, char** argv, std::string_view secret) {
    for (int i = 1; i < argc && !secret.empty(); ++i) {
        const std::string_view word = argv[i];
        const bool is_whole = word == secret && std::string_view(argv[i - 1]) == "--wifi-password";
        if (is_whole || word == "--wifi-password=" + std::string(secret))
            std::fill_n(argv[i] + (word.size() - secret.size()), secret.size(), 'x');
    }
}

// --public-url is SAWT_PUBLIC_URL there.
void also_from_environment(CLI::Option* option) {
    std::string name = "SAWT_" + option->get_lnames().front();
    for (char& letter : name) letter = letter == '-' ? '_' : static_cast<char>(std::toupper(letter));
    option->envname(name);
}

void add_log_options(CLI::App& command, log_options& into) {
    const bool serves = command.get_name() == "serve";
    const auto is_known = [serves](const std::string& said) -> std::string {
        if (said == "sqlite" || log::is_database(said) || (serves && said == "memory")) return {};
        return serves ? "must be sqlite, memory or postgres://…" : "must be sqlite or postgres://…";
    };
    also_from_environment(
        command
            .add_option("--data", into.data, "Data folder: the workshops and keys, or only the keys with PostgreSQL")
            ->capture_default_str());
    also_from_environment(
        command
            .add_option("--log", into.log,
                std::string(
                    "Storage: sqlite (in the data folder) or postgres://USER@HOST,HOST,HOST/DATABASE (shared by several nodes)") +
                    (serves ? "; memory saves nothing" : ""))
            ->check(is_known)
            ->capture_default_str());
    also_from_environment(
        command.add_flag("--one-copy", into.one_copy, "Allow a database without a synchronous standby"));
}

}  // namespace

}  // namespace sawt::cli

int main(int argc, char** argv) {
    using namespace sawt::cli;
    const terminal shown;
    if (sodium_init() < 0) return fail(1, "the system's random number generator is not available");

    CLI::App app{"Sawt: live voting for workshops, with a ballot log that anyone can verify.", "sawt"};
    app.set_version_flag("--version",
        "sawt " SAWT_VERSION "\nreads agendas and messages of version 1, data folders up to format " +
            std::to_string(sawt::log::sqlite_format) + ", databases up to format " +
            std::to_string(sawt::log::postgres_format));
    app.require_subcommand(1);
    int status = 0;

    serve_options served;
    CLI::App* serving = app.add_subcommand("serve", "Run the server");
    serving->add_option("AGENDA", served.agendas, "Agenda files; each creates a workshop the first time it is given");
    serving
        ->add_option("--edited", served.edited,
            "If an agenda file was edited after people joined: keep the existing workshop, or create a new one")
        ->check(CLI::IsMember({"keep", "new"}));
    serving->add_option("--listen", served.listen, "Address to listen on, HOST:PORT (port 0 picks a free port)")
        ->capture_default_str();
    add_log_options(*serving, served);
    serving->add_option("--tls-cert", served.tls_certificate, "Certificate chain (PEM) for HTTPS");
    serving->add_option("--tls-key", served.tls_key, "Private key (PEM) for HTTPS");
    serving->add_option("--threads", served.threads, "Number of threads (default: one per core)")
        ->check(CLI::Range(1, 256));
    serving->add_flag(
        "--no-keys", served.no_keys, "Do not print access keys, for use as a service; `sawt keys` prints them");
    serving
        ->add_option("--phone-tallies", served.phone_tallies,
            "Maximum live result updates per second on phones; the projector is not limited by this")
        ->check(CLI::Range(1, 10))
        ->capture_default_str();
    serving
        ->add_option("--messages-per-10s", served.messages_in_10_s,
            "Maximum messages per client in ten seconds; a client that sends more is disconnected")
        ->check(CLI::Range(20, 1'000'000'000))
        ->capture_default_str();
    serving->add_option(
        "--public-url", served.public_url, "Public URL for the QR code and links, such as https://vote.example.org");
    serving->add_option(
        "--wifi-name", served.wifi_name, "Name of the venue's Wi-Fi, shown as a QR code on the projector");
    serving->add_option("--wifi-password", served.wifi_password, "Wi-Fi password");
    serving->add_option("--wifi-password-file", served.wifi_password_file, "File that contains the Wi-Fi password");
    serving->add_option("--retry", served.retry, "Reopen a workshop that was quarantined after a crash");
    for (CLI::Option* one : serving->get_options())
        if (one != serving->get_help_ptr() && one->nonpositional()) also_from_environment(one);
    serving->callback([&] {
        take_from_process_list(argc, argv, served.wifi_password);
        status = serve(served);
    });

    keys_options asked_keys;
    CLI::App* telling = app.add_subcommand("keys", "Print the links and access keys of all workshops");
    add_log_options(*telling, asked_keys);
    also_from_environment(telling->add_option("--public-url", asked_keys.public_url, "Base URL of the links"));
    telling->callback([&] { status = print_keys(asked_keys); });

    std::vector<std::string> case_files;
    CLI::App* counting = app.add_subcommand("count",
        "Count the ballots in case files and print the results as JSON, one line per file if there are several");
    counting->add_option("CASE", case_files, "Case files (- for standard input)")->required();
    counting->callback([&] { status = count(case_files); });

    export_options exported;
    CLI::App* exporting = app.add_subcommand(
        "export", "Export a workshop's log, workbook, report, action plan or agenda; no running server is needed");
    exporting->add_option("CODE", exported.code, "The workshop's six-digit code")->required();
    exporting
        ->add_option("--format", exported.format,
            "jsonl, csv, xlsx, report (HTML), plan (Word), hand-over (all results in a ZIP file) or agenda")
        ->check(CLI::IsMember({"jsonl", "csv", "xlsx", "report", "plan", "hand-over", "agenda"}))
        ->capture_default_str();
    exporting
        ->add_option("--as", exported.as,
            "For an agenda: template removes options that came from participants, repeat keeps them")
        ->check(CLI::IsMember({"template", "repeat"}))
        ->capture_default_str();
    exporting->add_option("--lang", exported.language, "Language of the export (default: the workshop's first)")
        ->check(CLI::IsMember(sawt::language_codes()));
    add_log_options(*exporting, exported);
    exporting->add_option("-o,--output", exported.to, "File to write (default: standard output)");
    exporting->callback([&] { status = write_export(exported); });

    backup_options backed_up;
    CLI::App* backing_up =
        app.add_subcommand("backup", "Back up all workshops to a folder or database; safe while people are voting");
    backing_up->add_option("TO", backed_up.to, "New folder, or the postgres:// URL of a database without Sawt data")
        ->required();
    add_log_options(*backing_up, backed_up);
    backing_up->callback([&] { status = back_up(backed_up); });

    take_out_options taken;
    CLI::App* taking = app.add_subcommand(
        "take-out", "Save a workshop's log to a file, then delete the workshop permanently; stop the server first");
    taking->add_option("CODE", taken.code, "The workshop's six-digit code")->required();
    taking->add_option("-o,--output", taken.to, "New file for the workshop's log")->required();
    taking->add_option("--again", taken.again, "The code again, to confirm without a prompt");
    add_log_options(*taking, taken);
    taking->callback([&] { status = take_out(taken); });

    verify_options verified;
    CLI::App* verifying = app.add_subcommand("verify",
        "Verify and recount a downloaded log. Exit status: 0 verified, 1 altered, 2 unreadable, not proven or needs a newer version");
    verifying->add_option("LOG", verified.log, "The log in JSON Lines (- for standard input)")->required();
    verifying->add_option("--code", verified.codes,
        "A check code from the projector or the signed report; the last vote's code covers the most");
    verifying->add_option(
        "--key", verified.key, "The log key that the server printed, as text; a file is compared but not trusted");
    verifying->add_option("--checkpoint", verified.checkpoint,
        "A checkpoint that you saved separately, as text; a file is compared but not trusted");
    verifying->add_flag("--json", verified.json, "Print the result as JSON");
    verifying->callback([&] { status = verify(verified); });

    try {
        app.parse(argc, argv);
    } catch (const CLI::Success& asked) {
        return app.exit(asked);  // --help, --version
    } catch (const CLI::ParseError& wrong) {
        return fail(2, std::string(wrong.what()) + " (try: sawt --help)");
    } catch (const std::exception& trouble) {
        return fail(1, trouble.what());
    }
    return status;
}
