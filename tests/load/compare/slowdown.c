// Preloaded by `./dev bench compare --slowdown`, to show that the benchmark detects a slower build. A profiling timer
// interrupts the running thread, which then spins until it has wasted a third as much processor time as it has worked.

#include <signal.h>
#include <stdint.h>
#include <stdlib.h>
#include <sys/time.h>
#include <time.h>

static _Thread_local int64_t wasted_ns __attribute__((tls_model("initial-exec")));

static int64_t thread_time_ns(void) {
    struct timespec used;
    clock_gettime(CLOCK_THREAD_CPUTIME_ID, &used);
    return (int64_t)used.tv_sec * 1000000000 + used.tv_nsec;
}

static void waste_time(int signal_number) {
    (void)signal_number;
    const int64_t worked_ns = thread_time_ns() - wasted_ns;
    while (wasted_ns < worked_ns / 3) wasted_ns = thread_time_ns() - worked_ns;
}

__attribute__((constructor)) static void start_timer(void) {
    const struct sigaction action = {.sa_handler = waste_time, .sa_flags = SA_RESTART};
    const struct itimerval each_ms = {{0, 1000}, {0, 1000}};
    if (sigaction(SIGPROF, &action, NULL) != 0 || setitimer(ITIMER_PROF, &each_ms, NULL) != 0) abort();
}
