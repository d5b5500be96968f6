/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Part of assayd under the thread sanitizer. libuv closes descriptors with
 * syscall(), which the sanitizer doesn't watch, so it would report a race when
 * another thread gets the same number. Here those calls go through close().
 */
/* NOLINTNEXTLINE(bugprone-reserved-identifier,readability-identifier-naming) */
#define _GNU_SOURCE

#include <dlfcn.h>
#include <stdarg.h>
#include <string.h>
#include <sys/syscall.h>
#include <unistd.h>

#define ARGUMENTS_MAX 6

long syscall(long sysno, ...)
{
    long args[ARGUMENTS_MAX];
    long (*real)(long, ...) = NULL;
    va_list list;

    va_start(list, sysno);
    for (size_t i = 0; i < ARGUMENTS_MAX; i++) {
        args[i] = va_arg(list, long);
    }
    va_end(list);
    if (sysno == SYS_close) {
        return close((int)args[0]);
    }
    void *symbol = dlsym(RTLD_NEXT, "syscall");
    memcpy(&real, &symbol, sizeof(real));
    return real(sysno, args[0], args[1], args[2], args[3], args[4], args[5]);
}
