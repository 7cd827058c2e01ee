#include "server/cli/fault_watch.hpp"

#include "server/cli/input_file.hpp"
#include "server/log/data_folder.hpp"
#include "server/platform/process.hpp"

#include <algorithm>
#include <array>
#include <atomic>
#include <sstream>
#include <string_view>
#include <thread>
#include <vector>

namespace sawt::cli {

namespace {

namespace fs = std::filesystem;

constexpr const char* list_name = "left-out";  // a code a line

// A fault in no workshop's work may come again at once; then the program ends as it would have.
constexpr std::chrono::seconds calm{60};

// Made ready before anything is wrong: afterwards there is no allocating.
std::string list_file;
std::vector<std::string> own_words;
std::vector<char*> arguments;
std::atomic_flag under_way;
thread_local bool is_beginning = false;
std::chrono::steady_clock::time_point began;

// On disk when it returns true.
bool note(std::string_view code) noexcept {
    std::array<char, sizeof(hall::work_mark) + 1> line{};
    const auto end = std::copy(code.begin(), code.end(), line.begin());
    *end = '\n';
    return platform::append_durably(list_file.c_str(), {line.data(), code.size() + 1});
}

void give_up() noexcept {
    is_beginning = false;
    under_way.clear();
}

// Returns where that is of no use. A signal handler may call it.
void begin_anew(hall::work_mark at) noexcept {
    if (is_beginning) return;  // and this went wrong too
    while (under_way.test_and_set())
        std::this_thread::sleep_for(std::chrono::milliseconds(1));  // another thread is at it
    is_beginning = true;
    std::array<char, sizeof at> bytes{};
    std::size_t size = 0;
    for (int shift = 8 * (sizeof at - 1); shift >= 0; shift -= 8)
        if (const char c = static_cast<char>(at >> shift & 0xff); c != 0) bytes[size++] = c;
    const std::string_view code(bytes.data(), size);
    if (code.empty() ? std::chrono::steady_clock::now() - began < calm : !note(code)) return give_up();
    platform::print_error("\nsawt: an internal error ");
    if (!code.empty()) {
        platform::print_error("in workshop ");
        platform::print_error(code);
    } else {
        platform::print_error("in the program");
    }
    platform::print_error(" could not be handled; restarting\n");
    platform::restart(arguments.data());
    give_up();
}

// As this program was called, but for what was meant for that start alone: an agenda from standard input, a workshop
// that was to be tried again, any free port; and for the password, which goes by the environment.
std::vector<std::string> words_for(const std::string& listening) {
    constexpr std::array left_away = {"--listen", "--retry", "--wifi-password", "--wifi-password-file"};
    std::vector<std::string> all;
    const std::vector<std::string> said = platform::command_line();
    if (said.size() == 1) return said;  // the desktop app remembers its port
    for (std::size_t i = 0; i < said.size(); ++i) {
        const std::string& word = said[i];
        const std::string name = word.substr(0, word.find('='));
        const bool is_left_away = std::find(left_away.begin(), left_away.end(), name) != left_away.end();
        if (is_left_away && name == word) ++i;  // its value
        if (!is_left_away && word != "-") all.push_back(word);
    }
    all.insert(all.end(), {"--listen", listening});
    return all;
}

}  // namespace

std::set<std::string> left_out_in(const fs::path& folder) {
    std::set<std::string> all;
    const auto read = read_text_file((folder / list_name).string(), small_file_bytes_max);
    if (!std::holds_alternative<std::string>(read)) return all;
    std::istringstream lines(std::get<std::string>(read));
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
    if (!wifi_password.empty()) platform::set_environment("SAWT_WIFI_PASSWORD", wifi_password);
    list_file = fs::absolute(folder / list_name).string();
    own_words = words_for(listening);
    arguments.clear();
    for (std::string& word : own_words) arguments.push_back(word.data());
    arguments.push_back(nullptr);
    began = std::chrono::steady_clock::now();
    platform::on_crash([] { begin_anew(hall::at_work::now()); });
}

void fault_watch::look() {
    if (const auto workshop = work_.endless()) begin_anew(*workshop);
}

}  // namespace sawt::cli
