#include "server/online/tunnel_program.hpp"

#include "server/net/http_head.hpp"

#include <boost/algorithm/string/replace.hpp>

#include <algorithm>
#include <utility>

namespace sawt::online {

namespace {

// Backslashes are ordinary characters, as in Windows paths.
std::vector<std::string> split_command(std::string_view command) {
    std::vector<std::string> words;
    bool is_quoted = false, in_word = false;
    for (const char letter : command) {
        if (letter == ' ' && !is_quoted) {
            in_word = false;
            continue;
        }
        if (!std::exchange(in_word, true)) words.emplace_back();
        if (letter == '"')
            is_quoted = !is_quoted;
        else
            words.back() += letter;
    }
    return words;
}

// The first space or unescaped quotation mark after `at`.
std::size_t end_of_url(std::string_view line, std::size_t at) {
    for (; at < line.size() && line[at] != ' ' && line[at] != '\t' && line[at] != '"'; ++at)
        if (line[at] == '\\') ++at;
    return at;
}

}  // namespace

std::optional<std::string> problem_with(const tunnel_program& program) {
    if (!program.ssh.empty() && !program.command.empty()) return "give an SSH server or a command, not both";
    if (program.ssh.starts_with('-') || program.ssh.find_first_of(" \t\r\n'\"`$;|&") != std::string::npos)
        return "the SSH server must be USER@HOST or ssh://USER@HOST:PORT";
    if (program.remote_port == 0 || program.remote_port > 65535) return "the remote port must be from 1 to 65535";
    if (std::ranges::count(program.command, '"') % 2 != 0) return "the command has a quotation mark that is not closed";
    if (!program.command.empty() && split_command(program.command).empty()) return "the command names no program";
    return std::nullopt;
}

std::vector<std::string> arguments_of(const tunnel_program& program, const std::string& port, bool has_url) {
    if (program.ssh.empty()) return split_command(boost::replace_all_copy(program.command, "{port}", port));
    std::vector<std::string> words{"ssh", has_url ? "-NT" : "-T"};
    for (const char* option : {"BatchMode=yes", "StrictHostKeyChecking=yes", "ExitOnForwardFailure=yes",
             "ConnectTimeout=10", "ServerAliveInterval=3", "ServerAliveCountMax=2", "ControlPath=none"})
        words.insert(words.end(), {"-o", option});
    words.insert(words.end(), {"-R", std::to_string(program.remote_port) + ":127.0.0.1:" + port, "--", program.ssh});
    return words;
}

std::string address_in(std::string_view line) {
    std::string found;
    for (auto at = line.find("://"); at != std::string_view::npos; at = line.find("://", end_of_url(line, at))) {
        constexpr std::string_view scheme = "https";
        const std::string_view before = line.substr(0, at);
        // A path before it means that it is part of a request, as in GET /join?next=https://HOST.
        const std::string_view word = before.substr(before.find_last_of(" \t\"") + 1);
        if (!word.ends_with(scheme) || word.find_first_of("/?") != std::string_view::npos) continue;
        std::string_view url = line.substr(at - scheme.size());
        url = url.substr(0, url.find_first_of(" \t\r\"',|<>\x1b"));
        if (url.ends_with('.')) url.remove_suffix(1);
        found = net::read_origin(url).value_or(found);
    }
    return found;
}

}  // namespace sawt::online
