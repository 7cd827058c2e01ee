// This process: its identity, limits, standard streams and signals, and how it restarts after a fault.
#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace sawt::platform {

// The first call in main(). Afterwards the standard streams pass bytes unchanged, and a console shows them as UTF-8.
void prepare_process();

std::int64_t process_id();
std::vector<std::string> command_line();
void set_environment(const char* name, const std::string& value);  // before there are other threads
void name_this_thread(const std::string& name);                    // as tools such as top show it

// Raises the limit on open files as far as is allowed, and returns it.
std::optional<std::uint64_t> raise_open_file_limit();

enum class stream : std::uint8_t { input, output, errors };
bool is_terminal(stream which);

// Standard output goes into systemd's journal, which many may read.
bool prints_into_journal();

// The signal that asks a service to reload, for asio::signal_set.
int reload_signal();
void ignore_reload_signal();

// A write to a closed pipe or beyond a limit on file sizes then returns an error instead of ending the process.
void ignore_write_signals();

// Prints `message` and exits with `status` after that time, whatever the threads are doing.
void exit_after(unsigned seconds, int status, const char* message);

// Calls `handler` on the thread that crashes. If it returns, the process ends as it would have without it.
void on_crash(void (*handler)());

// Gives this thread a stack for that handler, unless it has one. The memory must outlive the thread.
void use_crash_stack(std::span<char> memory) noexcept;

// These three are safe to call from that handler. restart() returns only if it fails; `arguments` ends with null.
// On Windows the restarted program is a new process.
void print_error(std::string_view text) noexcept;
bool append_durably(const char* file, std::string_view text) noexcept;
void restart(char* const* arguments) noexcept;

}  // namespace sawt::platform
