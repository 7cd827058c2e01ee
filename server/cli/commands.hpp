// The commands of the program, each with its options as plain data. They return the exit status: 0 done, 1 failed (a
// line on standard error says why), 2 wrong use.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <vector>

namespace sawt::desktop {
struct app;
}

namespace sawt::cli {

// Where the workshops are kept.
struct log_options {
    std::string data;            // of a node: its keys alone
    std::string log = "sqlite";  // or "memory", or the address of a database
    bool one_copy = false;
};

struct serve_options : log_options {
    std::vector<std::string> agendas;
    bool sample = false;  // add the built-in sample workshops
    std::string edited;   // of a file that is other than its workshop: "keep" or "new"; "" asks
    std::string listen = "0.0.0.0:8080";
    std::string tls_certificate;
    std::string tls_key;
    std::string redirect_listen;  // a second HOST:PORT, for plain HTTP; "" for none
    std::vector<std::string> trusted_proxies;
    bool allow_network_folder = false;
    bool new_log_key = false;
    bool print_keys = false;  // also where output is not a terminal
    bool no_keys = false;     // it runs as a service
    unsigned threads = 0;     // 0: one a core
    int phone_tallies = 3;
    std::uint32_t messages_in_10_s = 200;
    std::string public_url;
    std::string wifi_name;
    std::string wifi_password;
    std::string wifi_password_file;  // that holds it; "" for none
    std::vector<std::string> retry;  // workshops that were left out after a fault
    std::string online_listen = "127.0.0.1:0";
    std::string online_url;
    std::string tunnel_ssh;
    unsigned tunnel_remote_port = 8081;
    std::string tunnel_command;
};

// How the desktop app runs the server.
struct desktop_hooks {
    desktop::app& app;
    std::vector<std::string> other_addresses;                    // tried in turn if `listen` is taken
    std::function<void(const std::string& local_url)> on_ready;  // replaces the printed links
};

int serve(const serve_options& with, const desktop_hooks* desktop = nullptr);

// `sawt` without arguments.
int run_desktop_app();

struct keys_options : log_options {
    std::string public_url;  // "" gives the addresses from their path on
};

int print_keys(const keys_options& with);

struct export_options : log_options {
    std::string code;
    std::string format;                     // "" to go by the extension of `to`
    std::string as = "template";            // of an agenda
    std::string language;                   // of the report and the sheets; "" for the first of the workshop's
    std::string to;                         // "" for standard output
    std::string delimiter;                  // of a CSV file; "" for that of the language
    std::string item;                       // the vote whose ballots are exported
    std::uint32_t round = 0;                // of that vote; 0 for the official one
    std::string passphrase_file;            // for a workshop file; "" for none
    bool omits_annex = false;               // of the report
    std::uint32_t version = 0, report = 0;  // of the plan; 0 for the current one
    std::string date, from;                 // of a progress report that is not issued
};

int write_export(const export_options& with);

struct import_options : log_options {
    std::string file;
    std::string passphrase_file;  // "" for none
    bool as_copy = false;
    std::string workspace;  // its id or name; "" for the default one
};

int import_workshop(const import_options& with);

struct backup_options : log_options {
    std::string to;  // a folder that is not there yet, or a database without a log
};

int back_up(const backup_options& with);

struct take_out_options : log_options {
    std::string code;
    std::string to;     // a file that is not there yet
    std::string again;  // the code once more, where nobody can be asked
};

int take_out(const take_out_options& with);

struct verify_options {
    std::string log;                 // "-" for standard input
    std::vector<std::string> codes;  // check codes as they were on the wall or on paper
    std::string key;                 // a note key, or a file that holds one; "" for none
    std::string checkpoint;          // a file with a signed checkpoint; "" for none
    bool json = false;
};

// 0 sound, 1 altered, 2 cannot be read, or nothing from elsewhere speaks for all of it.
int verify(const verify_options& with);

// Prints "sawt: …" on standard error.
int fail(int status, const std::string& text);

// The text that `fail` was last given. Main thread only.
std::string& last_failure();

}  // namespace sawt::cli
