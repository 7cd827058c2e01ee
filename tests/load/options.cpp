#include "tests/load/options.hpp"

#include "tests/load/dialect.hpp"

#include <algorithm>
#include <cmath>
#include <cstdlib>
#include <iostream>
#include <string_view>
#include <variant>

#include <sys/resource.h>

namespace sawt::load {

namespace {

using place = std::variant<std::string*, int*, double*, bool*, std::vector<pid_t>*>;

struct option {
    const char* name;
    const char* takes;  // empty: nothing
    place to;
    double most;  // of a number
    const char* help;
};

[[noreturn]] void wrong(const std::string& why) {
    std::cerr << "sawt-load: " << why << "\n";
    std::exit(2);
}

double number_of(const option& one, const std::string& text) {
    char* end = nullptr;
    const double value = std::strtod(text.c_str(), &end);
    if (text.empty() || *end != '\0' || !(value >= 0) || value > one.most)
        wrong(std::string(one.name) + " takes a number from 0 to " + std::to_string(static_cast<long>(one.most)) +
            ", not \"" + text + "\"");
    return value;
}

void set(const option& one, const std::string& text) {
    if (auto* const* to = std::get_if<std::string*>(&one.to)) **to = text;
    if (auto* const* to = std::get_if<double*>(&one.to)) **to = number_of(one, text);
    if (auto* const* to = std::get_if<int*>(&one.to)) **to = static_cast<int>(std::floor(number_of(one, text)));
    if (auto* const* to = std::get_if<std::vector<pid_t>*>(&one.to))
        (*to)->push_back(static_cast<pid_t>(number_of(one, text)));
}

[[noreturn]] void print_help(const std::vector<option>& all) {
    std::cout
        << "sawt-load: many phones for a server on this machine, and what it costs the server; figures as JSON on standard output\n\n";
    for (const option& one : all) {
        std::string left = std::string("  ") + one.name + " " + one.takes;
        left.resize(std::max<std::size_t>(left.size() + 1, 30), ' ');
        std::cout << left << one.help << "\n";
    }
    std::cout
        << "\nWhat is asked for together happens together. A full hall that watches the votes of a few, with 5 % who do not read:\n"
           "  sawt-load --ready FILE --server-pid PID --agenda tests/load/agendas/small_tally.json --phones 10000 --tallies-per-s 20 --stalled-percent 5\n";
    std::exit(0);
}

}  // namespace

options read_options(int argc, char** argv) {
    options asked;
    const std::string dialect_help = "what the server speaks: " + dialect_names() + " (sawt)";
    const std::vector<option> all{
        {"--dialect", "NAME", &asked.dialect, 0, dialect_help.c_str()},
        {"--ready", "FILE", &asked.ready, 0, "holds the ready line of `sawt serve --print-keys`"},
        {"--url", "URL", &asked.url, 0,
            "http://127.0.0.1:PORT, in place of the one in the ready line; several nodes with commas"},
        {"--code", "CODE", &asked.code, 0, "a workshop (the first in the ready line)"},
        {"--key", "KEY", &asked.key, 0, "its facilitator's key"},
        {"--admin-key", "KEY", &asked.admin_key, 0, "the server's, to make a workshop with"},
        {"--agenda", "FILE", &asked.agenda, 0, "makes a new workshop of it and votes there"},
        {"--path", "PATH", &asked.path, 0, "of a server that relays (/)"},
        {"--bytes", "N", &asked.bytes, 60000, "of a frame that is relayed (300)"},
        {"--server-pid", "PID", &asked.server_pids, 1e9,
            "the server, for its processor time and memory; once for each process"},
        {"--phones", "N", &asked.phones, 200000, "(100)"},
        {"--threads", "N", &asked.threads, 64, "with a table of descriptors each (as many as the phones need)"},
        {"--at-once", "N", &asked.at_once, 4096, "connections that wait for an answer while the phones come (512)"},
        {"--joins-per-s", "R", &asked.joins_per_s, 100000,
            "phones arrive at that rate and say hello at once (0: all connect first)"},
        {"--unencrypted", "", &asked.is_unencrypted, 0, "Sawt's phones speak in clear, as scripts do"},
        {"--one-address", "", &asked.one_address, 0, "all come from 127.0.0.1, not each from an address of its own"},
        {"--seconds", "S", &asked.seconds, 600, "how long is measured (5)"},
        {"--tallies-per-s", "R", &asked.tallies_per_s, 1000,
            "few voters change their ballots at that pace; a relay's publisher sends"},
        {"--ballots-per-s", "B", &asked.ballots_per_s, 500000, "spread over all phones"},
        {"--once-within", "S", &asked.once_within_s, 600, "every phone votes once in that time"},
        {"--voters", "V", &asked.voters, 200000, "who vote as fast as receipts come"},
        {"--in-flight", "K", &asked.in_flight, 60, "ballots of each of them without a receipt (8)"},
        {"--stalled-percent", "P", &asked.stalled_percent, 99, "of the phones stop reading"},
        {"--churn-per-s", "C", &asked.churn_per_s, 100000, "phones leave and come back"},
        {"--cut", "", &asked.cut, 0, "at the end all vote, lose their connection, and come back from one address"},
        {"--check-log", "", &asked.check_log, 0,
            "afterwards, close the vote and check that the log has each ballot once, where its receipt said"},
        {"--messages-per-10s", "N", &asked.messages_per_10s, 1000000,
            "that the server takes from one client; then another goes on (200; 0: any number)"},
        {"--gather-us", "N", &asked.gather_us, 10000,
            "lets arrivals gather so long before it reads, which spares both sides a waking for each (200)"},
    };
    for (int i = 1; i < argc; ++i) {
        const std::string name = argv[i];
        if (name == "--help" || name == "-h") print_help(all);
        const auto found = std::find_if(all.begin(), all.end(), [&](const option& one) { return name == one.name; });
        if (found == all.end()) wrong("there is no " + name + "; sawt-load --help lists what there is");
        if (bool* const* to = std::get_if<bool*>(&found->to)) {
            **to = true;
        } else if (++i == argc) {
            wrong(name + " takes " + found->takes);
        } else {
            set(*found, argv[i]);
        }
    }
    rlimit descriptors{};
    ::getrlimit(RLIMIT_NOFILE, &descriptors);
    descriptors.rlim_cur = descriptors.rlim_max;
    ::setrlimit(RLIMIT_NOFILE, &descriptors);
    constexpr int beside = 100;  // what a thread has open that is no phone
    const int in_a_table = static_cast<int>(std::min<rlim_t>(descriptors.rlim_max, 1 << 20)) - beside;
    asked.phones = std::max(asked.phones, 1);
    asked.at_once = std::max(asked.at_once, 1);
    asked.threads = std::max({asked.threads, (asked.phones + in_a_table - 1) / in_a_table, 1});
    return asked;
}

}  // namespace sawt::load
