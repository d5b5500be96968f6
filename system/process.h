/* SPDX-License-Identifier: Apache-2.0 */
/*
 * process.h - starts, waits for and ends child processes. Nothing else forks.
 * All functions work on any thread.
 */
#ifndef ASSAY_SYSTEM_PROCESS_H
#define ASSAY_SYSTEM_PROCESS_H

#include "failure.h"
#include "program.h"
#include "protocol/buffer.h"

#include <stdatomic.h>
#include <sys/types.h>

/* Exit codes as a shell has them. */
#define SYSTEM_EXIT_CANNOT_RUN 126
#define SYSTEM_EXIT_NOT_FOUND 127

/* Signal N gives this + N, above all codes that a program can exit with. */
#define SYSTEM_EXIT_SIGNAL 256

#define SYSTEM_PROCESS_FDS_MAX 5

/* What a child is. A launcher (launcher.h) goes by this alone, and ignores the
 * path and in_child. */
enum system_child {
    SYSTEM_CHILD_OTHER, /* It is never given to a launcher. */
    SYSTEM_CHILD_ASSAY,
    SYSTEM_CHILD_SELF, /* This program, under the name of one of its helpers. */
    /* The rest is for sandbox.c. */
    SYSTEM_CHILD_SANDBOXED_SELF,
    SYSTEM_CHILD_SANDBOXED,
    SYSTEM_CHILD_SANDBOXED_ON_FILE,
    SYSTEM_CHILD_SANDBOXED_JOB
};

struct system_process {
    enum system_child kind;
    const char *const *argv; /* Ends with NULL. NULL: only in_child runs. */
    const char *path;        /* NULL: argv[0], which is looked up in $PATH. */
    /* These become the descriptors 0, 1, 2 and so on, with -1 for /dev/null,
     * and all others are closed. With a count of 0 the child keeps ours. */
    int fds[SYSTEM_PROCESS_FDS_MAX];
    int fd_count;
    int orphan_signal; /* The child gets it when the calling thread ends. */
    bool is_detached; /* In a session of its own, which Ctrl-C doesn't reach. */
    /* Runs before the program; any result but 0 is the exit code. Optional. */
    int (*in_child)(void *context);
    void *context;
    uint64_t output_max; /* Of a sandboxed child; 0: the usual limit. */
    /* Optional. system_process_run kills the child once another thread sets it.
     */
    const atomic_bool *is_abandoned;
    bool is_sibling; /* It becomes a child of our parent. Needs one thread. */
};

typedef pid_t (*system_start_fn)(const struct system_process *process);

/* From now on, start makes all children but those of SYSTEM_CHILD_OTHER. Call
 * it before there are threads. */
void system_process_delegate(system_start_fn start);

/* Returns -1, with errno, if the system has no process to give. */
pid_t system_process_start(const struct system_process *process);

/* The exit code; SYSTEM_EXIT_CANNOT_RUN for a pid of -1. */
int system_process_wait(pid_t pid);

/* The same after wait_ms at most; -1 while the child runs. */
int system_process_poll(pid_t pid, int wait_ms);

/* Signals a child, and its own children if it is detached. Then waits. */
int system_process_stop(pid_t pid, int signal_number);

struct system_limits {
    unsigned time_s; /* Then the child is killed. */
    size_t output_len;
    const atomic_bool *is_cancelled; /* Optional. */
    /* Optional. Once it can be read, the child gets SIGINT, and is killed a few
     * seconds later. */
    int stop_fd;
};

/* Begin with zeros, and clear it whatever happened. */
struct system_output {
    int exit_code;
    /* system_process_run knows only TOO_SLOW; the sandbox adds the others. */
    enum system_failure failure;
    struct assay_buffer output;
    struct assay_buffer errors;
};

/* Runs a child to its end with fds[0] as its input and perhaps more from fds[3]
 * on, and collects what it prints in memory. ASSAY_E_LIMIT if that is too long;
 * ASSAY_E_NOMEM. */
ASSAY_MUST_CHECK enum assay_err
system_process_run(struct system_process process, struct system_limits limits,
                   struct system_output *result);

void system_output_clear(struct system_output *result);

#endif
