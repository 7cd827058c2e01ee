// What a run is asked to do. Everything is bounded here: phones, ballots, seconds, and where it may go, which is this
// machine alone.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include <netinet/in.h>
#include <sys/types.h>

namespace sawt::load {

// What a phone must know of a workshop to vote in it. Found out from the server before the phones come.
struct open_vote {
    std::string code;
    std::string item;
    std::vector<std::string> groups;   // that phones say they are of in turn, where there are any
    std::vector<std::string> ballots;  // of a cast, all that follows its id
};

struct options {
    std::string dialect = "sawt";
    std::string ready;                 // a file with the ready line of `sawt serve`
    std::string url;                   // http://127.0.0.1:PORT, or several with commas
    std::string code, key, admin_key;  // of a workshop; else those in the ready line
    std::string agenda;                // a file: a new workshop is made of it
    std::string path = "/";            // of a relay
    int bytes = 300;                   // of a relay's frame

    int phones = 100;
    int threads = 0;         // 0: as many as the phones need tables of descriptors
    int at_once = 512;       // connections, then greetings, without an answer
    double joins_per_s = 0;  // 0: all connect first, and then all say hello
    bool one_address = false;
    bool is_unencrypted = false;
    double seconds = 5;

    double tallies_per_s = 0;
    double ballots_per_s = 0;
    double once_within_s = 0;
    int voters = 0;  // who vote as fast as receipts come
    int in_flight = 8;
    double stalled_percent = 0;
    double churn_per_s = 0;
    bool cut = false;
    bool check_log = false;
    int messages_per_10s = 200;  // what the server takes from one client; 0: any number
    int gather_us = 200;

    std::vector<pid_t> server_pids;

    sockaddr_in server{};            // the first node
    std::vector<sockaddr_in> nodes;  // the phones are spread evenly over them
    open_vote vote;
};

// Says on standard error what is wrong, or what can be asked for, and ends the program.
options read_options(int argc, char** argv);

}  // namespace sawt::load
