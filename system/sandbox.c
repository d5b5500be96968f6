/* SPDX-License-Identifier: Apache-2.0 */
#include "sandbox.h"

#include "assay_features.h"
#include "files.h"
#include "library.h"

#include <errno.h>
#include <fcntl.h>
#include <linux/filter.h>
#include <linux/landlock.h>
#include <linux/seccomp.h>
#include <sched.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <sys/resource.h>
#include <sys/socket.h>
#include <sys/syscall.h>
#include <unistd.h>

/* Stands in a filter for the id of the child, which has none yet. */
#define OWN_PID 0x7ffffffdU
#define FILTER_MAX 256

#define JOB_OUTPUT_FD 3
#define JOB_STEP_MS 100
#define JOB_NICENESS 10

/* Of addresses. 4K video needs less than half. */
#define JOB_MEMORY_MAX (3 * (rlim_t)SYSTEM_SANDBOX_MEMORY_MAX)

/* A program, or else a function. */
struct task {
    char program[PATH_MAX];
    const char *file; /* That the program may read, too; or NULL. */
    bool (*work)(void *context);
    void *context;
    bool is_job;
    struct system_sandbox_limits limits;
    bool has_threads;
    bool may_truncate;
    bool hides_cores;
    struct sock_filter filter[FILTER_MAX];
    size_t filter_count;
};

/* The network, other processes, and the changes to files that Landlock lets
 * through. A filter works for every user and in containers; namespaces
 * don't. */
static const char *const denied_to_programs[] = {"socket",
                                                 "socketpair",
                                                 "io_uring_setup",
                                                 "ptrace",
                                                 "process_vm_readv",
                                                 "process_vm_writev",
                                                 "pidfd_send_signal",
                                                 "kill",
                                                 "tkill",
                                                 "tgkill",
                                                 "rt_sigqueueinfo",
                                                 "rt_tgsigqueueinfo",
                                                 "fork",
                                                 "vfork",
                                                 "clone",
                                                 "clone3",
                                                 "keyctl",
                                                 "truncate",
                                                 "creat",
                                                 "openat2",
                                                 "open_by_handle_at",
                                                 "setxattr",
                                                 "lsetxattr",
                                                 "fsetxattr",
                                                 "chmod",
                                                 "fchmod",
                                                 "fchmodat",
                                                 "chown",
                                                 "lchown",
                                                 "fchown",
                                                 "fchownat",
                                                 NULL};

static const char *const allowed_to_functions[] = {
    "write",       "brk",        "mmap",  "mmap2",
    "mremap",      "munmap",     "futex", "rt_sigprocmask",
    "sigaltstack", "exit_group", NULL};

/* Not all of /usr: a ledger may lie in /usr/local/var or /usr/src. */
static const char *const readable[] = {"/bin",
                                       "/lib",
                                       "/lib64",
                                       "/usr/bin",
                                       "/usr/lib",
                                       "/usr/lib64",
                                       "/usr/local/lib",
                                       "/usr/share/fonts",
                                       "/usr/share/poppler",
                                       "/usr/share/tesseract-ocr",
                                       "/etc/ld.so.cache",
                                       NULL};

static const char *const font_lists[] = {"/etc/fonts", "/usr/share/fontconfig",
                                         "/usr/local/share/fonts",
                                         "/var/cache/fontconfig", NULL};

/* Libraries start a thread for each core, and reserve memory for each thread,
 * which counts against the limit: OpenBLAS 136 MiB, and malloc 64 MiB. */
#define ENVIRONMENT                                                            \
    "MALLOC_ARENA_MAX=1", "OMP_NUM_THREADS=1", "OMP_THREAD_LIMIT=1",           \
        "OPENBLAS_NUM_THREADS=1"

static atomic_bool is_cancelled;

#if ASSAY_HAS_SECCOMP
#include <seccomp.h>

#define SECCOMP_MAP(X)                                                         \
    X(seccomp_export_bpf)                                                      \
    X(seccomp_init)                                                            \
    X(seccomp_release) X(seccomp_rule_add) X(seccomp_syscall_resolve_name)

/* fchmodat2, whose name older versions of libseccomp don't know. */
#define CALL_FCHMODAT2 452

struct seccomp {
    SECCOMP_MAP(SYSTEM_LIBRARY_MEMBER)
};

/* Denies a clone that makes no thread. A filter can't see the flags of clone3,
 * so the C library is told that there is none, and falls back on clone. */
static bool deny_clone(const struct seccomp *lib, scmp_filter_ctx filter,
                       const char *name)
{
    const struct scmp_arg_cmp no_thread = {0, SCMP_CMP_MASKED_EQ, CLONE_THREAD,
                                           0};
    const bool has_flags = strcmp(name, "clone") == 0;

    return lib->seccomp_rule_add(filter,
                                 has_flags ? SCMP_ACT_ERRNO(EPERM)
                                           : SCMP_ACT_ERRNO(ENOSYS),
                                 lib->seccomp_syscall_resolve_name(name),
                                 has_flags, no_thread) == 0;
}

/* O_TRUNC empties even a file that is opened for reading, and Landlock has no
 * right for that before Linux 6.2. */
static bool deny_truncating(const struct seccomp *lib, scmp_filter_ctx filter,
                            const char *name, unsigned flags_index)
{
    const struct scmp_arg_cmp truncates = {flags_index, SCMP_CMP_MASKED_EQ,
                                           O_TRUNC, O_TRUNC};

    return lib->seccomp_rule_add(filter, SCMP_ACT_ERRNO(EACCES),
                                 lib->seccomp_syscall_resolve_name(name), 1,
                                 truncates) == 0;
}

/* Decoders such as dav1d heed no variable. Without this call and /sys, the C
 * library counts two cores at most. ffmpeg would warn, and takes options. */
static bool hide_cores(const struct seccomp *lib, scmp_filter_ctx filter)
{
    return lib->seccomp_rule_add(
               filter, SCMP_ACT_ERRNO(ENOSYS),
               lib->seccomp_syscall_resolve_name("sched_getaffinity"), 0) == 0;
}

static bool keep_filter(struct task *task, const struct seccomp *lib,
                        scmp_filter_ctx filter)
{
    const int fd = memfd_create("filter", MFD_CLOEXEC);
    size_t len = 0;
    const bool is_kept =
        fd >= 0 && lib->seccomp_export_bpf(filter, fd) == 0 &&
        system_files_read_at(fd, 0, (uint8_t *)task->filter,
                             sizeof(task->filter), &len) == ASSAY_OK;

    system_files_close(fd);
    task->filter_count = len / sizeof(task->filter[0]);
    return is_kept && task->filter_count < FILTER_MAX;
}

/* Before the fork: another thread may hold a lock of the allocator, and not
 * every allocator frees it in the child. */
static enum assay_err make_filter(struct task *task, const char *const *names,
                                  bool allows)
{
    static const char *const seccomp_names[] = {SECCOMP_MAP(SYSTEM_LIBRARY_NAME)
                                                    NULL};
    struct seccomp lib;

    if (!system_library_load(SYSTEM_LIBRARY_SECCOMP, seccomp_names, &lib)) {
        return ASSAY_E_LIBRARY;
    }
    const uint32_t actions[] = {SCMP_ACT_ERRNO(EPERM), SCMP_ACT_ALLOW};
    scmp_filter_ctx filter = lib.seccomp_init(actions[!allows]);
    const struct scmp_arg_cmp to_others = {0, SCMP_CMP_NE, OWN_PID, 0};
    bool is_made = filter != NULL;

    for (; is_made && *names != NULL; names++) {
        const int call = lib.seccomp_syscall_resolve_name(*names);
        /* A program may signal itself, as abort() does. */
        const unsigned condition_count = strstr(*names, "kill") != NULL;

        is_made = task->has_threads && strstr(*names, "clone") != NULL
                      ? deny_clone(&lib, filter, *names)
                      : lib.seccomp_rule_add(filter, actions[allows], call,
                                             condition_count, to_others) == 0;
    }
    if (is_made && !allows && !task->may_truncate) {
        is_made =
            deny_truncating(&lib, filter, "open", 1) &&
            deny_truncating(&lib, filter, "openat", 2) &&
            lib.seccomp_rule_add(filter, actions[0], CALL_FCHMODAT2, 0) == 0;
    }
    if (is_made && task->hides_cores) {
        is_made = hide_cores(&lib, filter);
    }
    is_made = is_made && keep_filter(task, &lib, filter);
    lib.seccomp_release(filter);
    return is_made ? ASSAY_OK : ASSAY_E_UNSAFE;
}

#else

static enum assay_err make_filter(struct task *task, const char *const *names,
                                  bool allows)
{
    (void)task;
    (void)names;
    (void)allows;
    return system_library_fail(SYSTEM_LIBRARY_SECCOMP);
}

#endif

static bool filter_calls(struct task *task)
{
    const struct sock_fprog program = {(unsigned short)task->filter_count,
                                       task->filter};

    for (size_t i = 0; i < task->filter_count; i++) {
        if (task->filter[i].k == OWN_PID) {
            task->filter[i].k = (uint32_t)getpid();
        }
    }
    return prctl(PR_SET_NO_NEW_PRIVS, 1UL, 0UL, 0UL, 0UL) == 0 &&
           prctl(PR_SET_SECCOMP, (unsigned long)SECCOMP_MODE_FILTER,
                 &program) == 0;
}

/* A path that this system doesn't have is left out. */
static void allow_reading(long rules, const char *path)
{
    struct landlock_path_beneath_attr rule = {LANDLOCK_ACCESS_FS_READ_FILE |
                                                  LANDLOCK_ACCESS_FS_EXECUTE,
                                              open(path, O_PATH | O_CLOEXEC)};
    struct stat info;

    if (stat(path, &info) == 0 && S_ISDIR(info.st_mode)) {
        rule.allowed_access |= LANDLOCK_ACCESS_FS_READ_DIR;
    }
    (void)syscall(SYS_landlock_add_rule, rules, LANDLOCK_RULE_PATH_BENEATH,
                  &rule, 0);
}

/* The paths in also stay readable. The exception is optional. */
static bool hide_files(const char *const *also,
                       const struct landlock_path_beneath_attr *exception)
{
    /* Every right that Landlock has had from the start, in Linux 5.13. */
    const struct landlock_ruleset_attr all = {
        .handled_access_fs = 2 * LANDLOCK_ACCESS_FS_MAKE_SYM - 1};
    const long rules =
        syscall(SYS_landlock_create_ruleset, &all, sizeof(all), 0);

    for (const char *const *path = also; *path != NULL; path++) {
        allow_reading(rules, *path);
    }
    for (const char *const *path = readable; *path != NULL; path++) {
        allow_reading(rules, *path);
    }
    if (exception != NULL) {
        (void)syscall(SYS_landlock_add_rule, rules, LANDLOCK_RULE_PATH_BENEATH,
                      exception, 0);
    }
    return rules >= 0 && syscall(SYS_landlock_restrict_self, rules, 0) == 0;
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

static uint64_t or_usual(uint64_t limit, uint64_t usual)
{
    return limit > 0 ? limit : usual;
}

/* These calls fail only where the limit is lower already. */
static void set_limits(const struct task *task, rlim_t mapped)
{
    rlim_t memory =
        mapped + or_usual(task->limits.memory_max, SYSTEM_SANDBOX_MEMORY_MAX);
    const rlim_t output =
        or_usual(task->limits.output_max, SYSTEM_SANDBOX_OUTPUT_MAX);

    if (task->is_job) {
        memory = JOB_MEMORY_MAX;
        (void)setpriority(PRIO_PROCESS, 0, JOB_NICENESS);
    }
    (void)signal(SIGXFSZ, SIG_DFL);
    (void)setrlimit(RLIMIT_CORE, &(struct rlimit){0, 0});
    (void)setrlimit(RLIMIT_FSIZE, &(struct rlimit){output, output});
    (void)setrlimit(RLIMIT_AS, &(struct rlimit){memory, memory});
}

/* The caller's descriptor may be open for writing. */
static bool reopen_input(const char *path)
{
    const int fd = open(path, O_RDONLY | O_CLOEXEC);

    return fd >= 0 && dup2(fd, STDIN_FILENO) == STDIN_FILENO;
}

/* setenv would allocate, which is not safe after a fork. */
static void set_environment(const char *const *variables)
{
    memcpy(&environ, &variables, sizeof(environ));
}

static int confine_program(void *context)
{
    static const char *const variables[] = {ENVIRONMENT, NULL};
    struct task *task = context;
    const struct landlock_path_beneath_attr output = {
        LANDLOCK_ACCESS_FS_READ_FILE | LANDLOCK_ACCESS_FS_WRITE_FILE,
        JOB_OUTPUT_FD};

    if ((task->file != NULL && !reopen_input(task->file)) ||
        !filter_calls(task) ||
        !hide_files((const char *[]){task->program, task->file, NULL},
                    task->is_job ? &output : NULL)) {
        return SYSTEM_EXIT_CANNOT_RUN;
    }
    set_environment(variables);
    set_limits(task, 0);
    return 0;
}

static int confine_function(void *context)
{
    struct task *task = context;
    const rlim_t mapped = mapped_size();

    set_limits(task, mapped);
    if (mapped == 0 || !filter_calls(task)) {
        return SYSTEM_EXIT_CANNOT_RUN;
    }
    return task->work(task->context) ? EXIT_SUCCESS : EXIT_FAILURE;
}

/* The program may need this one variable to find its libraries. */
static int clear_environment(void *context)
{
    static const char name[] = "LD_LIBRARY_PATH=";
    static const char *variables[] = {ENVIRONMENT, NULL, NULL};

    (void)context;
    for (char **at = environ; at != NULL && *at != NULL; at++) {
        if (strncmp(*at, name, strlen(name)) == 0) {
            variables[sizeof(variables) / sizeof(variables[0]) - 2] = *at;
        }
    }
    set_environment(variables);
    return 0;
}

/* It fills in a failure that is not known yet. */
static enum assay_err err_of(int exit_code, enum system_failure *failure)
{
    if (exit_code == 0) {
        *failure = SYSTEM_FAILURE_NONE;
    } else if (is_cancelled) {
        return ASSAY_E_STOPPED;
    } else if (*failure == SYSTEM_FAILURE_NONE) {
        *failure = system_failure_of_exit(exit_code);
    }
    if (*failure == SYSTEM_FAILURE_NO_ROOM) {
        return ASSAY_E_FULL;
    }
    if (*failure == SYSTEM_FAILURE_NO_MEMORY) {
        return ASSAY_E_LIMIT;
    }
    switch (exit_code) {
    case 0:
        return ASSAY_OK;
    case SYSTEM_EXIT_CANNOT_RUN:
        return ASSAY_E_UNSAFE;
    case SYSTEM_EXIT_NOT_FOUND:
        return ASSAY_E_IO;
    case SYSTEM_EXIT_SIGNAL + SIGHUP:
    case SYSTEM_EXIT_SIGNAL + SIGINT:
    case SYSTEM_EXIT_SIGNAL + SIGQUIT:
    case SYSTEM_EXIT_SIGNAL + SIGTERM:
        return ASSAY_E_STOPPED;
    default:
        return exit_code > SYSTEM_EXIT_SIGNAL ? ASSAY_E_LIMIT
                                              : ASSAY_E_MALFORMED;
    }
}

/* Makes a process of a sandboxed kind ready to be started. It borrows the
 * task. */
static enum assay_err prepare(struct system_process *process, struct task *task)
{
    const bool is_on_file = process->kind != SYSTEM_CHILD_SANDBOXED;

    if (process->kind == SYSTEM_CHILD_SANDBOXED_SELF) {
        process->path = SYSTEM_PROGRAM_SELF;
        process->in_child = clear_environment;
        return access(process->path, F_OK) == 0 ? ASSAY_OK : ASSAY_E_UNSAFE;
    }
    *task = (struct task){.file = is_on_file ? "/dev/stdin" : NULL,
                          .is_job = process->kind == SYSTEM_CHILD_SANDBOXED_JOB,
                          .limits.output_max = process->output_max,
                          .has_threads = is_on_file};
    process->path = task->program;
    process->in_child = confine_program;
    process->context = task;
    return system_program_find(process->argv[0], task->program)
               ? make_filter(task, denied_to_programs, false)
               : ASSAY_E_NOT_FOUND;
}

static enum assay_err run(struct system_process process, unsigned time_max_s,
                          struct system_output *result)
{
    const struct system_limits limits = {
        time_max_s, or_usual(process.output_max, SYSTEM_SANDBOX_OUTPUT_MAX),
        &is_cancelled, -1};
    const enum assay_err err = system_process_run(process, limits, result);

    if (process.is_abandoned != NULL && *process.is_abandoned) {
        return ASSAY_E_STOPPED;
    }
    if (result->failure == SYSTEM_FAILURE_NONE) {
        result->failure =
            system_failure_said(assay_buffer_bytes(&result->errors));
    }
    return err == ASSAY_OK ? err_of(result->exit_code, &result->failure) : err;
}

static enum assay_err run_on_input(struct system_process process,
                                   const struct system_sandbox_input *input,
                                   struct system_output *result)
{
    struct task task;
    enum assay_err err = prepare(&process, &task);

    if (err != ASSAY_OK) {
        return err;
    }
    const int fd = memfd_create("input", MFD_CLOEXEC);
    bool is_written = fd >= 0;

    for (size_t i = 0; is_written && i < input->part_count; i++) {
        is_written = system_files_write(fd, input->parts[i]) == ASSAY_OK;
    }
    process.fds[0] = fd;
    process.is_abandoned = input->is_abandoned;
    err = is_written && lseek(fd, 0, SEEK_SET) == 0
              ? run(process, input->time_max_s, result)
              : ASSAY_E_NOMEM;
    system_files_close(fd);
    return err;
}

static enum assay_err watch_job(pid_t pid, const struct system_sandbox_job *job,
                                int printed_fd, enum system_failure *failure)
{
    uint64_t progress = 0;
    uint64_t progress_ms = 0;

    for (uint64_t ms = 0; ms / 1000 < job->time_max_s; ms += JOB_STEP_MS) {
        char printed[PIPE_BUF + 1];
        const int code = system_process_poll(pid, JOB_STEP_MS);
        const ssize_t len = read(printed_fd, printed, PIPE_BUF);

        printed[len > 0 ? len : 0] = '\0';
        if (*failure == SYSTEM_FAILURE_NONE) {
            *failure = system_failure_said(assay_bytes_of(printed));
        }
        if (!job->goes_on(job->context, printed) || is_cancelled) {
            (void)system_process_stop(code < 0 ? pid : -1, SIGKILL);
            return ASSAY_E_STOPPED;
        }
        /* ffmpeg may report success although it could not write the end. */
        if (code >= 0) {
            return *failure == SYSTEM_FAILURE_NO_ROOM ? ASSAY_E_FULL
                                                      : err_of(code, failure);
        }
        if (job->progress == NULL) {
            continue;
        }
        if (*job->progress != progress) {
            progress = *job->progress;
            progress_ms = ms;
        } else if ((ms - progress_ms) / 1000 >= job->stall_max_s) {
            break;
        }
    }
    (void)system_process_stop(pid, SIGKILL);
    *failure = SYSTEM_FAILURE_TOO_SLOW;
    return ASSAY_E_LIMIT;
}

enum assay_err system_sandbox_run(const char *const *argv,
                                  struct assay_bytes input, unsigned time_max_s,
                                  struct system_output *result)
{
    const struct system_process process = {.kind = SYSTEM_CHILD_SANDBOXED,
                                           .argv = argv};

    return run_on_input(
        process, &(struct system_sandbox_input){&input, 1, time_max_s, NULL},
        result);
}

enum assay_err system_sandbox_run_file(const char *const *argv, int fd,
                                       unsigned time_max_s,
                                       struct system_output *result)
{
    struct system_process process = {
        .kind = SYSTEM_CHILD_SANDBOXED_ON_FILE, .argv = argv, .fds = {fd}};
    struct task task;
    const enum assay_err err = prepare(&process, &task);

    return err == ASSAY_OK ? run(process, time_max_s, result) : err;
}

enum assay_err system_sandbox_run_job(const struct system_sandbox_job *job,
                                      enum system_failure *failure_out)
{
    struct system_process process = {.kind = SYSTEM_CHILD_SANDBOXED_JOB,
                                     .argv = job->argv,
                                     .fds = {job->input, -1, -1, job->output},
                                     .fd_count = JOB_OUTPUT_FD + 1,
                                     .orphan_signal = SIGKILL,
                                     .output_max = job->output_max};
    struct task task;
    int ends[2];
    enum assay_err err = prepare(&process, &task);

    *failure_out = SYSTEM_FAILURE_NONE;
    if (err != ASSAY_OK) {
        return err;
    }
    if (pipe2(ends, O_CLOEXEC | O_NONBLOCK) != 0) {
        return ASSAY_E_NOMEM;
    }
    process.fds[STDOUT_FILENO] = ends[1];
    process.fds[STDERR_FILENO] = ends[1];
    const pid_t pid = system_process_start(&process);

    err = pid > 0 ? watch_job(pid, job, ends[0], failure_out) : ASSAY_E_NOMEM;
    system_files_close(ends[0]);
    system_files_close(ends[1]);
    return err;
}

enum assay_err system_sandbox_call(bool (*work)(void *context), void *context,
                                   unsigned time_max_s,
                                   struct system_output *result)
{
    struct task task = {.work = work, .context = context};
    const struct system_process process = {
        .fds = {-1}, .in_child = confine_function, .context = &task};
    const enum assay_err err = make_filter(&task, allowed_to_functions, true);

    return err == ASSAY_OK ? run(process, time_max_s, result) : err;
}

enum assay_err system_sandbox_restart(const char *name,
                                      const struct system_sandbox_input *input,
                                      uint64_t output_max,
                                      struct system_output *result)
{
    const char *const argv[] = {name, NULL};
    const struct system_process process = {.kind = SYSTEM_CHILD_SANDBOXED_SELF,
                                           .argv = argv,
                                           .output_max = output_max};

    return run_on_input(process, input, result);
}

pid_t system_sandbox_start(struct system_process process)
{
    struct task task;

    return prepare(&process, &task) == ASSAY_OK ? system_process_start(&process)
                                                : -1;
}

void system_sandbox_cancel(bool cancels)
{
    is_cancelled = cancels;
}

enum assay_err system_sandbox_enter(struct system_sandbox_limits limits)
{
    struct task task = {
        .has_threads = true, .hides_cores = true, .limits = limits};
    const enum assay_err err = make_filter(&task, denied_to_programs, false);

    if (err != ASSAY_OK) {
        return err;
    }
    const rlim_t mapped = mapped_size();

    set_limits(&task, mapped);
    return mapped > 0 && filter_calls(&task) && hide_files(font_lists, NULL)
               ? ASSAY_OK
               : ASSAY_E_UNSAFE;
}

enum assay_err system_sandbox_deny(const char *const *calls)
{
    struct task task = {.may_truncate = true};
    const enum assay_err err = make_filter(&task, calls, false);

    if (err != ASSAY_OK) {
        return err;
    }
    return filter_calls(&task) ? ASSAY_OK : ASSAY_E_UNSAFE;
}

enum assay_err system_sandbox_probe(void)
{
    struct task task = {.file = NULL};
    const enum assay_err err = make_filter(&task, allowed_to_functions, true);

    if (err != ASSAY_OK) {
        return err;
    }
    const bool has_landlock = syscall(SYS_landlock_create_ruleset, NULL, 0,
                                      LANDLOCK_CREATE_RULESET_VERSION) > 0;

    /* Without /proc, this program can't start itself anew. */
    return has_landlock && access(SYSTEM_PROGRAM_SELF, F_OK) == 0
               ? ASSAY_OK
               : ASSAY_E_UNSAFE;
}
