// A fault in the counting of words, between the program and the library that folds their letters:
//
//   LD_PRELOAD=./libfaulty_words.so PROGRAM
//
// Whoever writes one of the words below brings it about in the room that reads or counts it. The program needs no
// change, and has no such faults of its own that a test could rely on.
// The words have an accent, because plain ASCII never reaches the library.
#include <utf8proc.h>

#include <csignal>
#include <cstdlib>
#include <new>
#include <stdexcept>
#include <string>
#include <string_view>

#include <dlfcn.h>
#include <pthread.h>

namespace {

// The room goes on, and whatever reads its log beside it fails: a download, the next start.
bool is_on_a_core() {
    char name[16] = "";
    pthread_getname_np(pthread_self(), name, sizeof name);
    return std::string_view(name).starts_with("sawt core");
}

int deeper(int depth) {
    volatile char here[4096] = {};
    return depth == 0 ? here[0] : deeper(depth - 1) + here[1];
}

void fail_as(std::string_view word) {
    if (word == "défaut throw") throw std::runtime_error("a rule that throws");
    if (word == "défaut memory") throw std::bad_alloc();
    if (word == "défaut later" && !is_on_a_core()) throw std::runtime_error("a log that cannot be read again");
    if (word == "défaut abort") std::abort();
    if (word == "défaut crash") std::raise(SIGSEGV);
    if (word == "défaut depth") deeper(1 << 30);
    for (volatile bool goes_on = word == "défaut endless"; goes_on;) continue;
}

}  // namespace

extern "C" utf8proc_ssize_t utf8proc_map(
    const utf8proc_uint8_t* text, utf8proc_ssize_t size, utf8proc_uint8_t** made, utf8proc_option_t options) {
    static const auto real = reinterpret_cast<decltype(&utf8proc_map)>(dlsym(RTLD_NEXT, "utf8proc_map"));
    if (size > 0) fail_as({reinterpret_cast<const char*>(text), static_cast<std::size_t>(size)});
    return real(text, size, made, options);
}
