/* SPDX-License-Identifier: Apache-2.0 */
#include "sandbox.h"

#include "cli/interrupt.h"
#include "files.h"

#include <errno.h>
#include <linux/audit.h>
#include <linux/filter.h>
#include <linux/seccomp.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <sys/resource.h>
#include <sys/syscall.h>
#include <sys/wait.h>
#include <unistd.h>

#if defined(__x86_64__)
#define ARCHITECTURE AUDIT_ARCH_X86_64
#elif defined(__aarch64__)
#define ARCHITECTURE AUDIT_ARCH_AARCH64
#elif defined(__arm__)
#define ARCHITECTURE AUDIT_ARCH_ARM
#else
#define ARCHITECTURE 0
#endif

/* x86-64 has every call a second time, from this number on. */
#define X32_CALLS 0x40000000

#define LOAD(field)                                                            \
    BPF_STMT(BPF_LD | BPF_W | BPF_ABS, offsetof(struct seccomp_data, field))
#define DENY BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_ERRNO | EPERM)
#define DENY_IF(test, value)                                                   \
    BPF_JUMP(BPF_JMP | (test) | BPF_K, (value), 0, 1), DENY
#define ALLOW BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_ALLOW)
#define ALLOW_CALL(number)                                                     \
    BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, (number), 0, 1), ALLOW

#ifdef SYS_mmap2
#define CALL_MMAP SYS_mmap2
#else
#define CALL_MMAP SYS_mmap
#endif

enum { STREAM_COUNT = 3, EXIT_NOT_CONFINED = 126, EXIT_NOT_FOUND = 127 };

/* A program, or else a function. */
struct task {
    const char *const *argv;
    bool (*work)(void *context);
    void *context;
};

/* A filter works for every user and in containers; a network namespace doesn't.
 */
static bool forbid_network(void)
{
    struct sock_filter rules[] = {
        LOAD(arch),
        BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, ARCHITECTURE, 1, 0),
        DENY,
        LOAD(nr),
        DENY_IF(BPF_JGE, X32_CALLS),
        DENY_IF(BPF_JEQ, SYS_socket),
        DENY_IF(BPF_JEQ, SYS_io_uring_setup),
        DENY_IF(BPF_JEQ, SYS_ptrace),
        ALLOW,
    };
    struct sock_fprog filter = {sizeof(rules) / sizeof(rules[0]), rules};

    return ARCHITECTURE != 0 &&
           prctl(PR_SET_NO_NEW_PRIVS, 1UL, 0UL, 0UL, 0UL) == 0 &&
           prctl(PR_SET_SECCOMP, (unsigned long)SECCOMP_MODE_FILTER, &filter) ==
               0;
}

/* On top of forbid_network, which checks the architecture. */
static bool forbid_all_but_computing(void)
{
    struct sock_filter rules[] = {
        LOAD(nr),
        ALLOW_CALL(SYS_write),
        ALLOW_CALL(SYS_brk),
        ALLOW_CALL(CALL_MMAP),
        ALLOW_CALL(SYS_mremap),
        ALLOW_CALL(SYS_munmap),
        ALLOW_CALL(SYS_futex),
        ALLOW_CALL(SYS_rt_sigprocmask),
        ALLOW_CALL(SYS_sigaltstack),
        ALLOW_CALL(SYS_exit_group),
        DENY,
    };
    struct sock_fprog filter = {sizeof(rules) / sizeof(rules[0]), rules};

    return prctl(PR_SET_SECCOMP, (unsigned long)SECCOMP_MODE_FILTER, &filter) ==
           0;
}

/* Bytes that this process has mapped, the ledger among them; 0: not known. */
static rlim_t mapped_size(void)
{
    char pages[32];
    FILE *file = fopen("/proc/self/statm", "re");
    rlim_t size = 0;

    if (file == NULL) {
        return 0;
    }
    if (fgets(pages, sizeof(pages), file) != NULL) {
        size = (rlim_t)strtoull(pages, NULL, 10) * (rlim_t)getpagesize();
    }
    (void)fclose(file);
    return size;
}

static int call(const struct task *task)
{
    const rlim_t mapped = mapped_size();
    const rlim_t size_max = mapped + SYSTEM_SANDBOX_MEMORY_MAX;

    cli_interrupt_release();
    (void)setrlimit(RLIMIT_AS, &(struct rlimit){size_max, size_max});
    if (mapped == 0 || !forbid_all_but_computing()) {
        return EXIT_NOT_CONFINED;
    }
    return task->work(task->context) ? EXIT_SUCCESS : EXIT_FAILURE;
}

static _Noreturn void become(const struct task *task, const int *streams,
                             unsigned time_max_s)
{
    char *const *arguments = NULL;

    memcpy(&arguments, &task->argv, sizeof(arguments)); /* Without const. */
    for (int fd = 0; fd < STREAM_COUNT; fd++) {
        (void)dup2(streams[fd], fd);
    }
    closefrom(STREAM_COUNT); /* LMDB leaves its file open for children. */
    if (!forbid_network()) {
        _exit(EXIT_NOT_CONFINED);
    }
    (void)prctl(PR_SET_PDEATHSIG, (unsigned long)SIGKILL);
    (void)signal(SIGALRM, SIG_DFL);
    (void)signal(SIGXFSZ, SIG_DFL);
    (void)alarm(time_max_s);
    /* These fail only where the limit is lower already. */
    (void)setrlimit(RLIMIT_CORE, &(struct rlimit){0, 0});
    (void)setrlimit(RLIMIT_FSIZE, &(struct rlimit){SYSTEM_SANDBOX_OUTPUT_MAX,
                                                   SYSTEM_SANDBOX_OUTPUT_MAX});
    if (task->work != NULL) {
        _exit(call(task));
    }
    (void)setrlimit(RLIMIT_AS, &(struct rlimit){SYSTEM_SANDBOX_MEMORY_MAX,
                                                SYSTEM_SANDBOX_MEMORY_MAX});
    (void)execvp(arguments[0], arguments);
    _exit(EXIT_NOT_FOUND);
}

static enum assay_err run(const struct task *task, const int *streams,
                          unsigned time_max_s)
{
    int status = 0;
    pid_t child = fork();

    if (child < 0) {
        return ASSAY_E_NOMEM;
    }
    if (child == 0) {
        become(task, streams, time_max_s);
    }
    while (waitpid(child, &status, 0) < 0) {
        if (errno != EINTR) {
            return ASSAY_E_UNSAFE;
        }
    }
    if (!WIFEXITED(status)) {
        return ASSAY_E_LIMIT;
    }
    switch (WEXITSTATUS(status)) {
    case 0:
        return ASSAY_OK;
    case EXIT_NOT_CONFINED:
        return ASSAY_E_UNSAFE;
    case EXIT_NOT_FOUND:
        return ASSAY_E_NOT_FOUND;
    default:
        return ASSAY_E_MALFORMED;
    }
}

static bool read_back(int fd, struct assay_buffer *out)
{
    uint8_t chunk[16384];
    ssize_t len = 0;

    while (!out->has_failed &&
           (len = pread(fd, chunk, sizeof(chunk), (off_t)out->len)) > 0) {
        assay_buffer_add(out, (struct assay_bytes){chunk, (size_t)len});
    }
    return len == 0;
}

static enum assay_err confine(const struct task *task, struct assay_bytes input,
                              unsigned time_max_s,
                              struct system_sandbox_result *result)
{
    int streams[STREAM_COUNT]; /* In memory, so no words reach the disk. */
    bool is_ready = true;
    enum assay_err err = ASSAY_E_NOMEM;

    for (int i = 0; i < STREAM_COUNT; i++) {
        streams[i] = memfd_create("assay", 0);
        is_ready = is_ready && streams[i] >= 0;
    }
    if (is_ready && system_files_write(streams[0], input) == ASSAY_OK &&
        lseek(streams[0], 0, SEEK_SET) == 0) {
        err = run(task, streams, time_max_s);
        if (!read_back(streams[1], &result->output) ||
            !read_back(streams[2], &result->errors)) {
            err = ASSAY_E_NOMEM;
        }
    }
    for (int i = 0; i < STREAM_COUNT; i++) {
        system_files_close(streams[i]);
    }
    return err;
}

enum assay_err system_sandbox_run(const char *const *argv,
                                  struct assay_bytes input, unsigned time_max_s,
                                  struct system_sandbox_result *result)
{
    return confine(&(struct task){.argv = argv}, input, time_max_s, result);
}

enum assay_err system_sandbox_call(bool (*work)(void *context), void *context,
                                   unsigned time_max_s,
                                   struct system_sandbox_result *result)
{
    return confine(&(struct task){.work = work, .context = context},
                   ASSAY_BYTES_NONE, time_max_s, result);
}
