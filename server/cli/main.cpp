#include "server/cli/arguments.hpp"
#include "server/cli/terminal.hpp"
#include "server/log/postgres_log.hpp"
#include "server/platform/process.hpp"

#include <sodium.h>

#include <iostream>

namespace sawt::cli {

std::string& last_failure() {
    static std::string text;
    return text;
}

int fail(int status, const std::string& text) {
    last_failure() = text;
    std::cerr << "sawt: " << one_line(text) << '\n';
    return status;
}

}  // namespace sawt::cli

namespace {

std::string unknown_command_text(const CLI::App& app, const std::string& typed) {
    std::string names;
    for (const CLI::App* command : app.get_subcommands([](const CLI::App*) { return true; }))
        names.append(names.empty() ? "" : ", ").append(command->get_name());
    return "\"" + typed + "\" is not a command. The commands are: " + names + " (try: sawt --help)";
}

}  // namespace

int main(int argc, char** argv) {
    using namespace sawt::cli;
    sawt::platform::prepare_process();
    const terminal shown;
    if (sodium_init() < 0) return fail(1, "the system's random number generator is not available");
    if (argc == 1) return run_desktop_app();

    CLI::App app{"Sawt: live voting for workshops, with a signed log that anyone can verify.", "sawt"};
    app.allow_windows_style_options(false);  // /data is a path on every system
    std::string version = "sawt " SAWT_VERSION "\nreads agendas and messages of version 1, data folders up to format " +
        std::to_string(sawt::log::sqlite_format) + ", databases up to format " +
        std::to_string(sawt::log::postgres_format);
#ifdef SAWT_TRIAL_REASONS
    version += "\ntrial build, not for publication: " SAWT_TRIAL_REASONS;
#endif
    app.set_version_flag("--version", version);
    app.require_subcommand(1);
    app.parse_complete_callback([&app] {
        read_environment(app);
        set_default_data_folder(app);
    });
    int status = 0;

    add_serve_command(app, argc, argv, status);

    keys_options asked_keys;
    CLI::App* telling = app.add_subcommand("keys", "Print the links and access keys of all workshops");
    add_log_options(*telling, asked_keys);
    also_from_environment(telling->add_option("--public-url", asked_keys.public_url, "Base URL of the links"));
    telling->callback([&] { status = print_keys(asked_keys); });

    add_count_command(app, status);
    add_export_command(app, status);
    add_import_command(app, status);
    add_access_commands(app, status);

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
    verifying->add_option("LOG", verified.log, "The log in JSON Lines, or a ZIP export (- for standard input)")
        ->required();
    verifying->add_option("--code", verified.codes,
        "A check code from the projector or the signed report; the last vote's code covers the most");
    verifying->add_option(
        "--key", verified.key, "The log key that the server printed, as text; a file is compared but not trusted");
    verifying->add_option("--checkpoint", verified.checkpoint,
        "A checkpoint that you saved separately, as text; a file is compared but not trusted");
    verifying->add_flag("--json", verified.json, "Print the result as JSON");
    verifying->callback([&] { status = verify(verified); });

    // After the subcommands, which would inherit it.
    app.footer("Without arguments, sawt starts the desktop app and opens it in your browser.");

    try {
        app.parse(argc, argv);
    } catch (const CLI::Success& asked) {
        return app.exit(asked);  // --help, --version
    } catch (const CLI::ParseError& wrong) {
        if (app.get_subcommands().empty() && argv[1][0] != '-') return fail(2, unknown_command_text(app, argv[1]));
        return fail(2, std::string(wrong.what()) + " (try: sawt --help)");
    } catch (const std::bad_alloc&) {
        return fail(verifying->parsed() ? 2 : 1, "there is not enough memory for this input");
    } catch (const std::exception& trouble) {
        return fail(verifying->parsed() ? 2 : 1, trouble.what());  // for `verify`, 1 would mean "altered"
    }
    return status;
}
