/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Clocks that a test sets while programs run. Preloaded into them, it follows
 * the settings in the file $ASSAY_TEST_CLOCK. Those that a short file lacks are
 * zero. Clocks of CPU time are left as they are.
 *
 * libfaketime would do it as well, but hangs now and then in programs with the
 * address sanitizer: it looks for the functions that it stands before while the
 * sanitizer does the same. This asks the kernel.
 */
#include <fcntl.h>
#include <poll.h>
#include <stdint.h>
#include <stdlib.h>
#include <sys/mman.h>
#include <sys/syscall.h>
#include <time.h>
#include <unistd.h>

#define SECOND_NS 1000000000

/* Keeps the time since the start positive when a test goes back. */
#define UPTIME_S INT64_C(10000000000)

struct settings {
    int64_t ahead_s;   /* So long the machine seems to have slept. */
    int64_t skipped_s; /* Added to the monotonic clocks, which timers use. */
    int64_t slowdown;  /* If above 1, these run so many times slower, */
    int64_t origin_ns; /* counted from this monotonic time. */
    int64_t jumped_s;  /* Added to the wall clock alone, as if it was set. */
};

static const volatile struct settings *settings;

__attribute__((constructor)) static void begin(void)
{
    const char *path = getenv("ASSAY_TEST_CLOCK");
    int fd = path == NULL ? -1 : open(path, O_RDONLY | O_CLOEXEC);
    void *mapped = MAP_FAILED;

    if (fd >= 0) {
        mapped = mmap(NULL, sizeof(*settings), PROT_READ, MAP_SHARED, fd, 0);
        (void)close(fd);
    }
    if (mapped == MAP_FAILED) {
        abort(); /* The test would be of nothing. */
    }
    settings = mapped;
}

static void change_monotonic(struct timespec *now)
{
    int64_t now_ns = (int64_t)now->tv_sec * SECOND_NS + now->tv_nsec;

    if (settings->slowdown > 1) {
        now_ns = settings->origin_ns +
                 (now_ns - settings->origin_ns) / settings->slowdown;
    }
    now->tv_sec = now_ns / SECOND_NS + settings->skipped_s;
    now->tv_nsec = now_ns % SECOND_NS;
}

/* The names of parameters are the system's. */
int clock_gettime(clockid_t clock_id, struct timespec *tp)
{
    int result = (int)syscall(SYS_clock_gettime, clock_id, tp);

    if (result != 0 || settings == NULL) {
        return result;
    }
    if (clock_id == CLOCK_REALTIME) {
        tp->tv_sec += settings->ahead_s + settings->jumped_s;
    } else if (clock_id == CLOCK_BOOTTIME) {
        tp->tv_sec += UPTIME_S + settings->ahead_s;
    } else if (clock_id == CLOCK_MONOTONIC || clock_id == CLOCK_MONOTONIC_RAW ||
               clock_id == CLOCK_MONOTONIC_COARSE) {
        change_monotonic(tp);
    }
    return result;
}

time_t time(time_t *timer)
{
    struct timespec now = {0, 0};

    (void)clock_gettime(CLOCK_REALTIME, &now);
    if (timer != NULL) {
        *timer = now.tv_sec;
    }
    return now.tv_sec;
}

/* Some time limits count their waits, and read no clock. */
int poll(struct pollfd *fds, nfds_t nfds, int timeout)
{
    int64_t wait_ms = timeout;

    if (settings != NULL && settings->slowdown > 1) {
        wait_ms *= settings->slowdown;
    }
    const struct timespec wait = {wait_ms / 1000, wait_ms % 1000 * 1000000};
    return ppoll(fds, nfds, timeout < 0 ? NULL : &wait, NULL);
}
