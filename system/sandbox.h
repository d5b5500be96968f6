/* SPDX-License-Identifier: Apache-2.0 */
/*
 * sandbox.h - works on a stranger's file in a child process: without the
 * network and the user's files, and with limits of time, memory and output.
 */
#ifndef ASSAY_SYSTEM_SANDBOX_H
#define ASSAY_SYSTEM_SANDBOX_H

#include "process.h"

#define SYSTEM_SANDBOX_MEMORY_MAX ((size_t)1 << 30)
#define SYSTEM_SANDBOX_OUTPUT_MAX ((size_t)64 << 20)

/* The posts of the largest chat take about twice as much as its file. */
#define SYSTEM_SANDBOX_OWN_OUTPUT_MAX (3 * SYSTEM_SANDBOX_OUTPUT_MAX)

/* In bytes. 0 stands for the usual limit. */
struct system_sandbox_limits {
    uint64_t output_max;
    uint64_t memory_max; /* Besides what the process has already. */
};

/* Tests whether a child can be confined. ASSAY_E_UNSAFE, ASSAY_E_LIBRARY. */
ASSAY_MUST_CHECK enum assay_err system_sandbox_probe(void);

/*
 * Runs a program with input on its standard input. It can read only itself and
 * the system's programs, libraries and fonts. Its environment only keeps its
 * libraries to one thread.
 *
 * ASSAY_E_NOT_FOUND if it is not installed, ASSAY_E_IO if it does not start,
 * ASSAY_E_STOPPED after Ctrl-C, ASSAY_E_LIMIT if it lacks time or memory or
 * another signal ends it, ASSAY_E_FULL, ASSAY_E_MALFORMED if it exits with
 * another error, ASSAY_E_UNSAFE if this system can't confine it,
 * ASSAY_E_LIBRARY, ASSAY_E_NOMEM. The result's failure has the cause.
 */
ASSAY_MUST_CHECK enum assay_err
system_sandbox_run(const char *const *argv, struct assay_bytes input,
                   unsigned time_max_s, struct system_output *result);

/* The same with a regular file as input, of any size. The program may also open
 * it as /dev/stdin, to seek in it, and may start threads. It can't change the
 * file, however fd was opened. */
ASSAY_MUST_CHECK enum assay_err
system_sandbox_run_file(const char *const *argv, int fd, unsigned time_max_s,
                        struct system_output *result);

/* The path under which a long job's program opens its output. */
#define SYSTEM_SANDBOX_OUTPUT "/proc/self/fd/3"

struct system_sandbox_job {
    const char *const *argv;
    int input;
    int output; /* An empty regular file, which the program can't truncate. */
    uint64_t output_max;
    unsigned time_max_s;
    /* Optional. The job is too slow if goes_on leaves this number unchanged for
     * stall_max_s. */
    const uint64_t *progress;
    unsigned stall_max_s;
    /* Called ten times a second with what the program has printed since, its
     * errors too. False ends the job with ASSAY_E_STOPPED. */
    bool (*goes_on)(void *context, const char *printed);
    void *context;
};

/* The same for a long job that writes one file. It has a low priority, and
 * three times the memory. */
ASSAY_MUST_CHECK enum assay_err
system_sandbox_run_job(const struct system_sandbox_job *job,
                       enum system_failure *failure_out);

/* The same for a function, in a copy of this process that can only compute,
 * allocate memory and write its output. False from work is an error. */
ASSAY_MUST_CHECK enum assay_err
system_sandbox_call(bool (*work)(void *context), void *context,
                    unsigned time_max_s, struct system_output *result);

struct system_sandbox_input {
    const struct assay_bytes *parts; /* In turn, they are the standard input. */
    size_t part_count;
    unsigned time_max_s;
    const atomic_bool *is_abandoned; /* Optional. */
};

/* The same for this program itself, started anew with name as its only
 * argument. It must call system_sandbox_enter. ASSAY_E_STOPPED once
 * is_abandoned is set. */
ASSAY_MUST_CHECK enum assay_err
system_sandbox_restart(const char *name,
                       const struct system_sandbox_input *input,
                       uint64_t output_max, struct system_output *result);

/* Starts a process of a sandboxed kind, or returns -1. */
pid_t system_sandbox_start(struct system_process process);

/* From true until false, the children of all threads end at once, with
 * ASSAY_E_STOPPED. */
void system_sandbox_cancel(bool cancels);

/* Confines this process, which has one thread, like a program; but it may start
 * threads and look for fonts, and can't count the cores. ASSAY_E_UNSAFE,
 * ASSAY_E_LIBRARY. */
ASSAY_MUST_CHECK enum assay_err
system_sandbox_enter(struct system_sandbox_limits limits);

/* Makes the named system calls, which end with NULL, fail in this process,
 * which has one thread. ASSAY_E_UNSAFE, ASSAY_E_LIBRARY. */
ASSAY_MUST_CHECK enum assay_err system_sandbox_deny(const char *const *calls);

#endif
