/* SPDX-License-Identifier: Apache-2.0 */
#include "process.h"

#include "files.h"

#include <errno.h>
#include <fcntl.h>
#include <poll.h>
#include <sched.h>
#include <signal.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <sys/syscall.h>
#include <sys/wait.h>
#include <unistd.h>

/* How often a limit is looked at. */
#define STEP_MS 20

/* For a child to clean up. A container has ten seconds to stop. */
#define GRACE_MS 5000

static system_start_fn delegate;

/* All are copied first, since one may have the number that another gets. */
static bool set_descriptors(const int *fds, int count)
{
    int copies[SYSTEM_PROCESS_FDS_MAX];

    for (int i = 0; i < count; i++) {
        copies[i] = fcntl(fds[i] < 0 ? open("/dev/null", O_RDWR) : fds[i],
                          F_DUPFD, count);
    }
    for (int i = 0; i < count; i++) {
        if (copies[i] < 0 || dup2(copies[i], i) < 0) {
            return false;
        }
    }
    closefrom(count); /* LMDB leaves its file open for children. */
    return true;
}

/* As exec does, for a child that runs no program. */
static void reset_signals(void)
{
    struct sigaction before;
    sigset_t none;

    for (int number = 1; number < NSIG; number++) {
        if (sigaction(number, NULL, &before) == 0 &&
            before.sa_handler != SIG_IGN) {
            (void)signal(number, SIG_DFL);
        }
    }
    (void)sigemptyset(&none);
    (void)sigprocmask(SIG_SETMASK, &none, NULL);
}

static int run_child(const struct system_process *process)
{
    reset_signals();
    (void)prctl(PR_SET_PDEATHSIG, (unsigned long)process->orphan_signal);
    if ((process->is_detached && setsid() < 0) ||
        (process->fd_count > 0 &&
         !set_descriptors(process->fds, process->fd_count))) {
        return SYSTEM_EXIT_CANNOT_RUN;
    }
    int code =
        process->in_child != NULL ? process->in_child(process->context) : 0;
    if (code != 0 || process->argv == NULL) {
        return code;
    }
    system_program_exec(process->path != NULL ? process->path
                                              : process->argv[0],
                        process->argv);
    return SYSTEM_EXIT_NOT_FOUND;
}

static int reap(pid_t pid, int options)
{
    int status = 0;
    pid_t ended = -1;

    while (pid > 0 && (ended = waitpid(pid, &status, options)) < 0 &&
           errno == EINTR) {
    }
    if (ended <= 0) {
        return ended == 0 ? -1 : SYSTEM_EXIT_CANNOT_RUN;
    }
    return WIFEXITED(status) ? WEXITSTATUS(status)
                             : SYSTEM_EXIT_SIGNAL + WTERMSIG(status);
}

static bool is_set(const atomic_bool *flag)
{
    return flag != NULL && *flag;
}

/* -1 if the child still runs when its time is up. */
static int wait_within(pid_t pid, struct system_limits limits,
                       const atomic_bool *is_abandoned)
{
    struct pollfd stop = {limits.stop_fd, POLLIN, 0};
    unsigned end_ms = limits.time_s * 1000;

    for (unsigned ms = 0; ms < end_ms; ms += STEP_MS) {
        if (is_set(limits.is_cancelled) || is_set(is_abandoned)) {
            return system_process_stop(pid, SIGKILL);
        }
        const int code = system_process_poll(pid, STEP_MS);

        if (code >= 0) {
            return code;
        }
        if (stop.fd > 0 && poll(&stop, 1, 0) > 0) {
            (void)kill(pid, SIGINT);
            stop.fd = -1;
            end_ms = ms + GRACE_MS;
        }
    }
    return -1;
}

static pid_t fork_sibling(void)
{
    return (pid_t)syscall(SYS_clone, CLONE_PARENT | SIGCHLD, 0, 0, 0, 0);
}

void system_process_delegate(system_start_fn start)
{
    delegate = start;
}

pid_t system_process_start(const struct system_process *process)
{
    if (delegate != NULL && process->kind != SYSTEM_CHILD_OTHER) {
        return delegate(process);
    }
    const pid_t pid = process->is_sibling ? fork_sibling() : fork();

    if (pid == 0) {
        _exit(run_child(process));
    }
    return pid;
}

int system_process_wait(pid_t pid)
{
    return reap(pid, 0);
}

int system_process_poll(pid_t pid, int wait_ms)
{
    /* Where the kernel gives no such descriptor, poll only sleeps. */
    struct pollfd end = {(int)syscall(SYS_pidfd_open, pid, 0), POLLIN, 0};

    (void)poll(&end, 1, wait_ms);
    system_files_close(end.fd);
    return reap(pid, WNOHANG);
}

int system_process_stop(pid_t pid, int signal_number)
{
    if (pid > 0 && kill(-pid, signal_number) != 0) {
        (void)kill(pid, signal_number);
    }
    return reap(pid, 0);
}

enum assay_err system_process_run(struct system_process process,
                                  struct system_limits limits,
                                  struct system_output *result)
{
    int *const fds = process.fds;
    enum assay_err err = ASSAY_E_NOMEM;

    /* In memory, so that no draft reaches the disk. */
    fds[1] = memfd_create("output", MFD_CLOEXEC);
    fds[2] = memfd_create("errors", MFD_CLOEXEC);
    process.fd_count = process.fd_count > 3 ? process.fd_count : 3;
    process.orphan_signal = SIGKILL;
    const pid_t pid =
        fds[1] < 0 || fds[2] < 0 ? -1 : system_process_start(&process);
    if (pid > 0) {
        result->exit_code = wait_within(pid, limits, process.is_abandoned);
        if (result->exit_code < 0) {
            result->exit_code = system_process_stop(pid, SIGKILL);
            result->failure = SYSTEM_FAILURE_TOO_SLOW;
        }
        err = ASSAY_OK;
    }
    for (int i = 1; i <= 2; i++) {
        if (err == ASSAY_OK) {
            (void)lseek(fds[i], 0, SEEK_SET);
            err = system_files_load(fds[i], limits.output_len, -1,
                                    i == 1 ? &result->output : &result->errors);
        }
        system_files_close(fds[i]);
    }
    return err;
}

void system_output_clear(struct system_output *result)
{
    assay_buffer_clear(&result->output);
    assay_buffer_clear(&result->errors);
}
