#include "server/cli/arguments.hpp"
#include "server/cli/default_folder.hpp"
#include "server/log/postgres_log.hpp"
#include "server/net/client_address.hpp"

#include <algorithm>
#include <memory>

namespace sawt::cli {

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

std::string check_address_range(const std::string& text) {
    return net::read_address_range(text) ? "" : text + " is neither an IP address nor a range such as 100.64.0.0/10";
}

}  // namespace

void add_log_options(CLI::App& command, log_options& into) {
    const bool serves = command.get_name() == "serve";
    const auto is_known = [serves](const std::string& said) -> std::string {
        if (const auto why = log::check_postgres_support(); why && log::is_database(said)) return why->text;
        if (said == "sqlite" || log::is_database(said) || (serves && said == "memory")) return {};
        return serves ? "must be sqlite, memory or postgres://…" : "must be sqlite or postgres://…";
    };
    also_from_environment(command.add_option("--data", into.data,
        "Data folder: the workshops and keys, or only the keys with PostgreSQL (default: ./sawt-data if it exists, else the desktop app's)"));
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

void set_default_data_folder(CLI::App& app) {
    for (CLI::App* command : app.get_subcommands()) {
        CLI::Option* const data = command->get_option_no_throw("--data");
        if (data == nullptr || data->count() > 0) continue;
        const std::string folder = choose_data_folder();
        if (folder.empty()) throw CLI::ValidationError("this user has no home folder: give a data folder with --data");
        data->add_result(folder);
        data->run_callback();
    }
}

void add_serve_command(CLI::App& app, int argc, char** argv, int& status) {
    const auto kept = std::make_shared<serve_options>();
    auto& served = *kept;
    CLI::App* serving = app.add_subcommand("serve", "Run the server");
    serving->add_option("AGENDA", served.agendas, "Agenda files; each creates a workshop the first time it is given");
    serving
        ->add_option("--edited", served.edited,
            "If an agenda file was edited after people joined: keep the existing workshop, or create a new one")
        ->check(CLI::IsMember({"keep", "new"}));
    serving->add_flag("--sample", served.sample, "Add the sample workshops, unless they are there already");
    serving->add_option("--listen", served.listen, "Address to listen on, HOST:PORT (port 0 picks a free port)")
        ->capture_default_str();
    add_log_options(*serving, served);
    serving->add_flag("--allow-network-folder", served.allow_network_folder,
        "Create the log even if the data folder is on a network share, where it can be damaged");
    serving->add_flag("--new-log-key", served.new_log_key,
        "Create a signing key if the data folder has lost its log-key; the published log keys then no longer match");
    serving->add_option("--tls-cert", served.tls_certificate, "Certificate chain (PEM) for HTTPS");
    serving->add_option("--tls-key", served.tls_key, "Private key (PEM) for HTTPS");
    serving->add_option("--redirect-listen", served.redirect_listen,
        "With --tls-cert, a second address that redirects HTTP to the public URL, such as 0.0.0.0:80");
    serving
        ->add_option("--trusted-proxy", served.trusted_proxies,
            "Addresses or ranges of proxies outside private networks whose X-Forwarded-For is trusted, separated by commas")
        ->delimiter(',')
        ->allow_extra_args(false)
        ->check(check_address_range);
    serving->add_option("--threads", served.threads, "Number of threads (default: one per core)")
        ->check(CLI::Range(1, 256));
    serving->add_flag("--print-keys", served.print_keys,
        "Print the links and access keys even if output is not a terminal; otherwise `sawt keys` prints them");
    serving->add_flag("--no-keys", served.no_keys,
        "Run as a service: print no access keys even to a terminal, survive SIGHUP, and let the computer sleep");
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
    serving
        ->add_option("--online-listen", served.online_listen,
            "For online access: the address that serves only participants, to which the tunnel leads")
        ->capture_default_str();
    serving->add_option("--online-url", served.online_url,
        "For online access: the public HTTPS address (default: the one that the tunnel program prints)");
    serving->add_option(
        "--tunnel-ssh", served.tunnel_ssh, "For online access: the SSH server to tunnel through, USER@HOST");
    serving->add_option("--tunnel-remote-port", served.tunnel_remote_port, "The port that the SSH server forwards")
        ->check(CLI::Range(1, 65535))
        ->capture_default_str();
    serving->add_option("--tunnel-command", served.tunnel_command,
        "For online access: another tunnel program and its arguments, with {port} for the local port");
    serving->add_option("--retry", served.retry, "Reopen a workshop that was quarantined after a crash");
    for (CLI::Option* one : serving->get_options())
        if (one != serving->get_help_ptr() && one->nonpositional()) also_from_environment(one);
    serving->callback([kept, argc, argv, &status] {
        take_from_process_list(argc, argv, kept->wifi_password);
        status = serve(*kept);
    });
}

}  // namespace sawt::cli
