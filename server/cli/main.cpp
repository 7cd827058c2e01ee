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
        return serves ? "takes sqlite, memory or postgres://…" : "takes sqlite or postgres://…";
    };
    also_from_environment(command.add_option("--data", into.data, "Folder that keeps the workshops, or a node's keys")
                              ->capture_default_str());
    also_from_environment(
        command
            .add_option("--log", into.log,
                std::string(
                    "sqlite: in the data folder; postgres://USER@HOST,HOST,HOST/DATABASE: shared by many nodes") +
                    (serves ? "; memory keeps nothing, for rehearsals" : ""))
            ->check(is_known)
            ->capture_default_str());
    also_from_environment(
        command.add_flag("--one-copy", into.one_copy, "A database without a synchronous standby will do"));
}

}  // namespace

}  // namespace sawt::cli

int main(int argc, char** argv) {
    using namespace sawt::cli;
    const terminal shown;
    if (sodium_init() < 0) return fail(1, "the system gives no random numbers");

    CLI::App app{"Sawt: a room of people votes, and the strategy it agrees on can be proven.", "sawt"};
    app.set_version_flag("--version",
        "sawt " SAWT_VERSION "\nreads agendas and messages of version 1, data folders up to format " +
            std::to_string(sawt::log::sqlite_format) + ", databases up to format " +
            std::to_string(sawt::log::postgres_format));
    app.require_subcommand(1);
    int status = 0;

    serve_options served;
    CLI::App* serving =
        app.add_subcommand("serve", "Run the server: phones, stage, desk and records of one workshop or several");
    serving->add_option("AGENDA", served.agendas, "Agenda files; each makes a workshop, once");
    serving
        ->add_option("--edited", served.edited,
            "Where an agenda file was edited after people joined: keep the workshop as it is, or make a new one")
        ->check(CLI::IsMember({"keep", "new"}));
    serving->add_option("--listen", served.listen, "Where to listen, HOST:PORT (port 0: any free one)")
        ->capture_default_str();
    add_log_options(*serving, served);
    serving->add_option("--tls-cert", served.tls_certificate, "Certificate chain (PEM) for https");
    serving->add_option("--tls-key", served.tls_key, "Private key (PEM) for https");
    serving->add_option("--threads", served.threads, "Number of threads (default: one for each core)")
        ->check(CLI::Range(1, 256));
    serving->add_flag("--no-keys", served.no_keys, "Print no keys, as a service should not; `sawt keys` tells them");
    serving
        ->add_option("--phone-tallies", served.phone_tallies,
            "How often a second live results reach the phones; the stage always gets ten")
        ->check(CLI::Range(1, 10))
        ->capture_default_str();
    serving
        ->add_option("--messages-per-10s", served.messages_in_10_s,
            "What one client may say in ten seconds before it is sent away")
        ->check(CLI::Range(20, 1'000'000'000))
        ->capture_default_str();
    serving->add_option(
        "--public-url", served.public_url, "The address that phones are told, such as https://vote.example.org");
    serving->add_option(
        "--wifi-name", served.wifi_name, "Name of the hall's Wi-Fi, shown as a QR picture on the stage");
    serving->add_option("--wifi-password", served.wifi_password, "Its password");
    serving->add_option("--wifi-password-file", served.wifi_password_file, "A file that holds its password");
    serving->add_option("--retry", served.retry,
        "A workshop that is left out since a fault ended the program while it was at it: open it again");
    for (CLI::Option* one : serving->get_options())
        if (one != serving->get_help_ptr() && one->nonpositional()) also_from_environment(one);
    serving->callback([&] {
        take_from_process_list(argc, argv, served.wifi_password);
        status = serve(served);
    });

    keys_options asked_keys;
    CLI::App* telling = app.add_subcommand("keys", "Print the addresses of all workshops, with their keys");
    add_log_options(*telling, asked_keys);
    also_from_environment(telling->add_option("--public-url", asked_keys.public_url, "What the addresses begin with"));
    telling->callback([&] { status = print_keys(asked_keys); });

    std::vector<std::string> case_files;
    CLI::App* counting =
        app.add_subcommand("count", "Count case files and print the results as JSON: of several, one result a line");
    counting->add_option("CASE", case_files, "The case files (-: standard input)")->required();
    counting->callback([&] { status = count(case_files); });

    export_options exported;
    CLI::App* exporting =
        app.add_subcommand("export", "Write a workshop's log, sheets, report or all of them without a running server");
    exporting->add_option("CODE", exported.code, "The workshop's six digits")->required();
    exporting
        ->add_option("--format", exported.format,
            "jsonl, csv, xlsx, report (HTML), plan (the strategy, for Word), hand-over (all in one ZIP archive) or agenda")
        ->check(CLI::IsMember({"jsonl", "csv", "xlsx", "report", "plan", "hand-over", "agenda"}))
        ->capture_default_str();
    exporting
        ->add_option("--as", exported.as,
            "For an agenda: template removes options that came from participants, repeat keeps them")
        ->check(CLI::IsMember({"template", "repeat"}))
        ->capture_default_str();
    exporting
        ->add_option(
            "--lang", exported.language, "Language of the report and the sheets (default: the workshop's first)")
        ->check(CLI::IsMember(sawt::language_codes()));
    add_log_options(*exporting, exported);
    exporting->add_option("-o,--output", exported.to, "File to write (default: standard output)");
    exporting->callback([&] { status = write_export(exported); });

    backup_options backed_up;
    CLI::App* backing_up = app.add_subcommand("backup",
        "Copy all workshops, also while people vote, into a folder or a database from which a server can be started");
    backing_up->add_option("TO", backed_up.to, "The folder to make, or postgres://… of a database without a log")
        ->required();
    add_log_options(*backing_up, backed_up);
    backing_up->callback([&] { status = back_up(backed_up); });

    take_out_options taken;
    CLI::App* taking = app.add_subcommand("take-out",
        "Take a workshop out of a data folder for good, once all of its log is in a file; no server may run on the folder");
    taking->add_option("CODE", taken.code, "The workshop's six digits")->required();
    taking->add_option("-o,--output", taken.to, "The file to make of its log")->required();
    taking->add_option("--again", taken.again, "The six digits once more, where nobody can be asked for them");
    add_log_options(*taking, taken);
    taking->callback([&] { status = take_out(taken); });

    verify_options verified;
    CLI::App* verifying = app.add_subcommand(
        "verify", "Check a downloaded log and count it again: 0 sound, 1 altered, 2 unreadable or unproven");
    verifying->add_option("LOG", verified.log, "The log, as JSON Lines (-: standard input)")->required();
    verifying->add_option("--code", verified.codes,
        "A check code as it was on the wall or stands on the signed paper, of any round; best of the last");
    verifying->add_option(
        "--key", verified.key, "The log key that the server printed, as text; a file is only compared");
    verifying->add_option(
        "--checkpoint", verified.checkpoint, "A checkpoint that you kept, as text; a file is only compared");
    verifying->add_flag("--json", verified.json, "Print what was found as JSON");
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
