#include "server/cli/fault_watch.hpp"

#include "server/cli/commands.hpp"
#include "server/log/data_folder.hpp"

#include <algorithm>
#include <array>
#include <atomic>
#include <csignal>
#include <cstdlib>
#include <sstream>
#include <string_view>
#include <vector>

#include <fcntl.h>
#include <sys/resource.h>
#include <sys/syscall.h>
#include <time.h>
#include <unistd.h>

namespace sawt::cli {

namespace {

namespace fs = std::filesystem;

constexpr const char* list_name = "left-out";  // a code a line
constexpr std::array fault_signals = {SIGSEGV, SIGBUS, SIGFPE, SIGILL, SIGABRT};

// A fault in no workshop's work may come again at once; then the program ends as it would have.
constexpr time_t calm_s = 60;

// Made ready before anything is wrong: afterwards there is no allocating.
std::string list_file;
std::vector<std::string> own_words;
std::vector<char*> arguments;
std::atomic_flag under_way;
thread_local bool is_beginning = false;
time_t began = 0;

time_t seconds_now() noexcept {
    timespec now{};
    ::clock_gettime(CLOCK_MONOTONIC, &now);
    return now.tv_sec;
}

void say(std::string_view text) noexcept {
    if (::write(STDERR_FILENO, text.data(), text.size()) < 0) return;  // nobody listens
}

// On disk when it returns true.
bool note(std::string_view code) noexcept {
    std::array<char, sizeof(hall::work_mark) + 1> line{};
    const auto end = std::copy(code.begin(), code.end(), line.begin());
    *end = '\n';
    const int file = ::open(list_file.c_str(), O_WRONLY | O_CREAT | O_APPEND | O_CLOEXEC, 0600);
    const auto size = static_cast<ssize_t>(code.size() + 1);
    const bool noted = file >= 0 && ::write(file, line.data(), code.size() + 1) == size && ::fsync(file) == 0;
    if (file >= 0) ::close(file);
    return noted;
}

// What other threads have open stays open until the very moment, or they would write into each other's files.
void close_all_on_exec() noexcept {
#ifdef SYS_close_range
    constexpr unsigned on_exec = 4;  // CLOSE_RANGE_CLOEXEC, which older headers lack
    if (::syscall(SYS_close_range, 3U, ~0U, on_exec) == 0) return;
#endif
    rlimit limit{};
    ::getrlimit(RLIMIT_NOFILE, &limit);
    for (rlim_t file = 3; file < limit.rlim_cur; ++file) ::fcntl(static_cast<int>(file), F_SETFD, FD_CLOEXEC);
}

void give_up() noexcept {
    is_beginning = false;
    under_way.clear();
}

// Returns where that is of no use. A signal handler may call it.
void begin_anew(hall::work_mark at) noexcept {
    if (is_beginning) return;  // and this went wrong too
    constexpr timespec moment{0, 1'000'000};
    while (under_way.test_and_set()) ::nanosleep(&moment, nullptr);  // another thread is at it
    is_beginning = true;
    std::array<char, sizeof at> bytes{};
    std::size_t size = 0;
    for (int shift = 8 * (sizeof at - 1); shift >= 0; shift -= 8)
        if (const char c = static_cast<char>(at >> shift & 0xff); c != 0) bytes[size++] = c;
    const std::string_view code(bytes.data(), size);
    if (code.empty() ? seconds_now() - began < calm_s : !note(code)) return give_up();
    say("\nsawt: an internal error ");
    if (!code.empty()) {
        say("in workshop ");
        say(code);
    } else {
        say("in the program");
    }
    say(" could not be handled; restarting\n");
    close_all_on_exec();
    sigset_t none;
    ::sigemptyset(&none);
    ::pthread_sigmask(SIG_SETMASK, &none, nullptr);
    ::execv("/proc/self/exe", arguments.data());
    give_up();
}

void on_fault(int signal) {
    begin_anew(hall::at_work::now());
    ::signal(signal, SIG_DFL);
    ::raise(signal);
}

// As this program was called, but for what was meant for that start alone: an agenda from standard input, a workshop
// that was to be tried again, any free port; and for the password, which goes by the environment.
std::vector<std::string> words_for(const std::string& listening) {
    constexpr std::array left_away = {"--listen", "--retry", "--wifi-password", "--wifi-password-file"};
    std::vector<std::string> all;
    std::istringstream said(read_file("/proc/self/cmdline").value_or(""));
    for (std::string word; std::getline(said, word, '\0');) {
        const std::string name = word.substr(0, word.find('='));
        const bool is_left_away = std::find(left_away.begin(), left_away.end(), name) != left_away.end();
        if (is_left_away && name == word) std::getline(said, word, '\0');
        if (!is_left_away && word != "-") all.push_back(word);
    }
    all.insert(all.end(), {"--listen", listening});
    return all;
}

}  // namespace

std::set<std::string> left_out_in(const fs::path& folder) {
    std::set<std::string> all;
    std::istringstream lines(read_file((folder / list_name).string()).value_or(""));
    for (std::string code; std::getline(lines, code);)
        if (!code.empty()) all.insert(code);
    return all;
}

void try_again(const fs::path& folder, const std::string& code) {
    std::set<std::string> all = left_out_in(folder);
    if (all.erase(code) == 0) return;
    std::string text;
    for (const std::string& one : all) text += one + "\n";
    // Who cannot write there is told by the log; the worst that comes of it is that the workshop is left out again.
    (void)log::write_private_file(folder / list_name, text);
}

fault_watch::fault_watch(const fs::path& folder, const std::string& listening, const std::string& wifi_password) {
    if (!wifi_password.empty()) ::setenv("SAWT_WIFI_PASSWORD", wifi_password.c_str(), 1);
    list_file = fs::absolute(folder / list_name).string();
    own_words = words_for(listening);
    for (std::string& word : own_words) arguments.push_back(word.data());
    arguments.push_back(nullptr);
    began = seconds_now();
    struct sigaction handling {};
    handling.sa_handler = on_fault;
    handling.sa_flags = SA_ONSTACK | SA_NODEFER;
    for (const int signal : fault_signals) ::sigaction(signal, &handling, nullptr);
}

void fault_watch::look() {
    if (const auto workshop = work_.endless()) begin_anew(*workshop);
}

}  // namespace sawt::cli
