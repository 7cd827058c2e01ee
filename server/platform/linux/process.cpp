#include "server/platform/process.hpp"

#include "server/platform/posix/exec.hpp"

#include <nss.h>
#include <openssl/crypto.h>
#include <pthread.h>
#include <sys/syscall.h>
#include <unistd.h>

#include <fstream>

namespace sawt::platform {

// A static executable cannot load the name service and OpenSSL modules of the machine that it runs on.
void prepare_process() {
#ifdef SAWT_STATIC
    ::__nss_configure_lookup("hosts", "files dns");
    ::OPENSSL_init_crypto(OPENSSL_INIT_NO_LOAD_CONFIG, nullptr);
#endif
}

std::vector<std::string> command_line() {
    std::vector<std::string> all;
    std::ifstream words("/proc/self/cmdline", std::ios::binary);
    for (std::string word; std::getline(words, word, '\0');) all.push_back(word);
    return all;
}

void name_this_thread(const std::string& name) { ::pthread_setname_np(::pthread_self(), name.substr(0, 15).c_str()); }

void restart(char* const* arguments) noexcept {
    bool is_marked = false;
#ifdef SYS_close_range
    constexpr unsigned on_exec = 4;  // CLOSE_RANGE_CLOEXEC, which older headers lack
    is_marked = ::syscall(SYS_close_range, 3U, ~0U, on_exec) == 0;
#endif
    if (!is_marked) close_all_on_exec();
    replace_process("/proc/self/exe", arguments);
}

}  // namespace sawt::platform
