/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Preloaded into a program, it feigns $CORES cores, reserves memory for them as
 * OpenBLAS does, and ends a program that starts a thread for each.
 */
#include <dlfcn.h>
#include <pthread.h>
#include <sched.h>
#include <stdatomic.h>
#include <stdlib.h>
#include <sys/mman.h>
#include <unistd.h>

/* More than ffmpeg starts for the steps of one conversion. */
#define THREADS_MAX 40

#define OPENBLAS_THREAD_SIZE ((size_t)136 << 20)

static size_t number_in(const char *variable)
{
    const char *text = getenv(variable);

    return text == NULL ? 0 : strtoul(text, NULL, 10);
}

__attribute__((constructor)) static void reserve(void)
{
    const size_t asked = number_in("OPENBLAS_NUM_THREADS");
    const size_t count = asked > 0 ? asked : number_in("CORES");

    if (mmap(NULL, count * OPENBLAS_THREAD_SIZE, PROT_NONE,
             MAP_PRIVATE | MAP_ANONYMOUS, -1, 0) == MAP_FAILED) {
        abort();
    }
}

int sched_getaffinity(pid_t pid, size_t size, cpu_set_t *set)
{
    (void)pid;
    CPU_ZERO_S(size, set);
    for (size_t i = 0; i < number_in("CORES"); i++) {
        CPU_SET_S(i, size, set);
    }
    return 0;
}

long sysconf(int name)
{
    long (*real)(int) = dlsym(RTLD_NEXT, "sysconf");

    return name == _SC_NPROCESSORS_ONLN || name == _SC_NPROCESSORS_CONF
               ? (long)number_in("CORES")
               : real(name);
}

/* NOLINTNEXTLINE(readability-inconsistent-declaration-parameter-name) */
int pthread_create(pthread_t *thread, const pthread_attr_t *attributes,
                   void *(*run)(void *), void *context)
{
    static atomic_int count;
    __typeof__(pthread_create) *real = dlsym(RTLD_NEXT, "pthread_create");

    if (++count > THREADS_MAX) {
        abort();
    }
    return real(thread, attributes, run, context);
}
