/* Moves a program's time of day, so that it has the same date in every run of the tests. The clock keeps running.
 *
 *   SAWT_CLOCK_SHIFT=SECONDS LD_PRELOAD=./libtest_preload.so sawt serve */
#define _GNU_SOURCE
#include <dlfcn.h>
#include <stdlib.h>
#include <sys/syscall.h>
#include <time.h>
#include <unistd.h>

static int (*real_clock_gettime)(clockid_t, struct timespec*);
static time_t shift;

__attribute__((constructor)) static void initialise(void) {
    const char* seconds = getenv("SAWT_CLOCK_SHIFT");
    shift = seconds ? strtoll(seconds, NULL, 10) : 0;
    *(void**)&real_clock_gettime = dlsym(RTLD_NEXT, "clock_gettime");
}

int clock_gettime(clockid_t clock, struct timespec* now) {
    /* The address sanitizer's allocator reads the clock before the constructor has run, and must not reach dlsym from there. */
    if (!real_clock_gettime) return (int)syscall(SYS_clock_gettime, clock, now);
    const int result = real_clock_gettime(clock, now);
    if (result == 0 && (clock == CLOCK_REALTIME || clock == CLOCK_REALTIME_COARSE)) now->tv_sec += shift;
    return result;
}
