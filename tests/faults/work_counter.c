// Counts the work that the program gives to the libraries that normalise and hash:
//
//   SAWT_WORK_FILE=FILE LD_PRELOAD=./libwork_counter.so PROGRAM
//
// FILE must exist and hold two 64-bit counters: steps of normalising, and bytes hashed.
#define _GNU_SOURCE
#include <dlfcn.h>
#include <fcntl.h>
#include <stdint.h>
#include <stdlib.h>
#include <sys/mman.h>
#include <unistd.h>
#include <utf8proc.h>

enum { normalised, hashed, counter_count };
static uint64_t* counters;

__attribute__((constructor)) static void map_counters(void) {
    const char* path = getenv("SAWT_WORK_FILE");
    const int file = path == NULL ? -1 : open(path, O_RDWR);
    if (file < 0) abort();
    void* mapped = mmap(NULL, counter_count * sizeof *counters, PROT_READ | PROT_WRITE, MAP_SHARED, file, 0);
    if (mapped == MAP_FAILED) abort();
    counters = mapped;
    close(file);
}

static void count(int counter, uint64_t work) {
    if (counters != NULL) __atomic_fetch_add(&counters[counter], work, __ATOMIC_RELAXED);
}

// The library's own function of this name.
#define REAL(name)                                                               \
    ({                                                                           \
        static void* found;                                                      \
        if (__atomic_load_n(&found, __ATOMIC_RELAXED) == NULL)                   \
            __atomic_store_n(&found, dlsym(RTLD_NEXT, #name), __ATOMIC_RELAXED); \
        (__typeof__(&name))__atomic_load_n(&found, __ATOMIC_RELAXED);            \
    })

// A step for each byte, and for each pair of combining marks that the library's sort has to swap.
utf8proc_ssize_t utf8proc_map(
    const utf8proc_uint8_t* text, utf8proc_ssize_t size, utf8proc_uint8_t** made, utf8proc_option_t options) {
    uint64_t steps = (uint64_t)size, marks_by_class[256] = {0};
    utf8proc_int32_t c = 0;
    for (utf8proc_ssize_t at = 0, bytes; (bytes = utf8proc_iterate(text + at, size - at, &c)) > 0; at += bytes) {
        const int own = utf8proc_get_property(c)->combining_class;
        for (int higher = own + 1; higher < 256; ++higher) {
            if (own == 0) marks_by_class[higher] = 0;
            steps += marks_by_class[higher];
        }
        ++marks_by_class[own];
    }
    count(normalised, steps);
    return REAL(utf8proc_map)(text, size, made, options);
}

utf8proc_ssize_t utf8proc_reencode(utf8proc_int32_t* points, utf8proc_ssize_t length, utf8proc_option_t options) {
    count(normalised, (uint64_t)length);
    return REAL(utf8proc_reencode)(points, length, options);
}

int SHA256_Update(void* state, const void* bytes, size_t size) {
    count(hashed, size);
    return REAL(SHA256_Update)(state, bytes, size);
}

unsigned char* HMAC(const void* digest, const void* key, int key_size, const unsigned char* bytes, size_t size,
    unsigned char* into, unsigned* written) {
    count(hashed, size);
    return REAL(HMAC)(digest, key, key_size, bytes, size, into, written);
}

int crypto_auth_hmacsha256_update(void* state, const unsigned char* bytes, unsigned long long size) {
    count(hashed, size);
    return REAL(crypto_auth_hmacsha256_update)(state, bytes, size);
}
