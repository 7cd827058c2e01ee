// Which tunnel program runs, with which arguments, and what its output means. Pure.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace sawt::online {

// At most one of `ssh` and `command`. With neither, the user runs a tunnel.
struct tunnel_program {
    std::string ssh;  // [USER@]HOST, or ssh://[USER@]HOST:PORT
    unsigned remote_port = 8081;
    std::string command;  // {port} stands for the local port; double quotes keep spaces in an argument

    bool empty() const { return ssh.empty() && command.empty(); }
    friend bool operator==(const tunnel_program&, const tunnel_program&) = default;
};

// What is wrong with it, in English.
std::optional<std::string> problem_with(const tunnel_program& program);

// Without `has_url`, ssh opens a session, in which tunnel services print the address.
std::vector<std::string> arguments_of(const tunnel_program& program, const std::string& port, bool has_url);

// The last https:// address without a path in a line of output, or "". One inside another URL does not count.
std::string address_in(std::string_view line);

}  // namespace sawt::online
