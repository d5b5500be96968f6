/* SPDX-License-Identifier: Apache-2.0 */
/* For closefrom. */
/* NOLINTNEXTLINE(bugprone-reserved-identifier,readability-identifier-naming) */
#define _DEFAULT_SOURCE

#include "run_assay.h"

#include <limits.h>
#include <signal.h>
#include <stdlib.h>
#include <sys/wait.h>
#include <time.h>
#include <unistd.h>

#define PROGRAM "assay"
#define ARGUMENTS_MAX 16

/* Half of the desk's threads stay free for other calls. */
#define CHILDREN_MAX 4

/* Proxies give up after a minute. */
#define TIME_MAX_MS 55000
#define LOOK_MS 10

/* The text of a long book. */
#define OUTPUT_MAX (16L * 1024 * 1024)

/* As a shell says that it found no program. */
#define EXIT_NO_PROGRAM 127

struct child {
    char program[PATH_MAX];
    /* exec does not change its arguments, though its type allows it. */
    union {
        const char *given[ARGUMENTS_MAX];
        char *taken[ARGUMENTS_MAX];
    } argv;
    FILE *files[3]; /* Its standard input, output and error. */
    int status;
};

/* $ASSAY_PROGRAM, else the program beside this one, else that in $PATH. */
static void find_program(char path[PATH_MAX])
{
    const char *named = getenv("ASSAY_PROGRAM");
    ssize_t len = readlink("/proc/self/exe", path, PATH_MAX - sizeof(PROGRAM));

    while (len > 0 && path[len - 1] != '/') {
        len--;
    }
    if (len > 0) {
        memcpy(path + len, PROGRAM, sizeof(PROGRAM));
    }
    if (named != NULL || len <= 0 || access(path, X_OK) != 0) {
        (void)snprintf(path, PATH_MAX, "%s", named != NULL ? named : PROGRAM);
    }
}

static pid_t start(const struct child *child)
{
    const int fds[] = {fileno(child->files[0]), fileno(child->files[1]),
                       fileno(child->files[2])};
    sigset_t none;

    (void)sigemptyset(&none);
    const pid_t pid = fork();
    if (pid != 0) {
        return pid;
    }
    if (dup2(fds[0], STDIN_FILENO) >= 0 && dup2(fds[1], STDOUT_FILENO) >= 0 &&
        dup2(fds[2], STDERR_FILENO) >= 0) {
        closefrom(STDERR_FILENO + 1);
        (void)sigprocmask(SIG_SETMASK, &none, NULL);
        (void)execvp(child->program, child->argv.taken);
    }
    _exit(EXIT_NO_PROGRAM);
}

static enum assay_err run(struct web_desk *desk, struct child *child)
{
    const struct timespec pause = {.tv_nsec = LOOK_MS * 1000000L};
    const pid_t pid = start(child);
    pid_t ended = pid < 0 ? pid : 0;

    for (long waited_ms = 0; ended == 0; waited_ms += LOOK_MS) {
        if (waited_ms >= TIME_MAX_MS || desk->is_stopping) {
            (void)kill(pid, SIGKILL);
        }
        (void)nanosleep(&pause, NULL);
        ended = waitpid(pid, &child->status, WNOHANG);
    }
    return ended < 0 ? ASSAY_E_IO : ASSAY_OK;
}

static enum assay_err put_file(struct web_desk_call *call, const char *key,
                               FILE *file)
{
    const off_t len = lseek(fileno(file), 0, SEEK_END);

    if (len < 0 || len > OUTPUT_MAX) {
        return len < 0 ? ASSAY_E_IO : ASSAY_E_LIMIT;
    }
    uint8_t *text = malloc((size_t)len + 1);
    if (text == NULL) {
        return ASSAY_E_NOMEM;
    }
    const bool is_read = pread(fileno(file), text, (size_t)len, 0) == len;
    if (is_read) {
        fmt_doc_put_text(&call->doc, call->out, key,
                         (struct assay_bytes){text, (size_t)len});
    }
    free(text);
    return is_read ? ASSAY_OK : ASSAY_E_IO;
}

static enum assay_err tell(struct web_desk_call *call,
                           const struct child *child, int exit_max)
{
    if (!WIFEXITED(child->status)) {
        return web_desk_refuse(call, WEB_CAPTURE_FAILED,
                               "This took too long or was stopped. Try "
                               "again, or use a smaller file.");
    }
    if (WEXITSTATUS(child->status) == EXIT_NO_PROGRAM) {
        return web_desk_refuse(call, WEB_CAPTURE_FAILED,
                               "The node can't run the program assay. Ask its "
                               "operator to install it.");
    }
    if (WEXITSTATUS(child->status) > exit_max) {
        web_desk_put_problem(call, WEB_CAPTURE_FAILED, "Nothing was saved.");
        (void)put_file(call, "detail", child->files[2]);
        return ASSAY_E_IO;
    }
    return put_file(call, "output", child->files[1]);
}

enum assay_err web_run_assay(struct web_desk_call *call,
                             const char *const *words, FILE *input,
                             int exit_max)
{
    char team[ASSAY_ID_TEXT_MAX];
    struct child child = {
        .argv.given = {PROGRAM, "--ledger",
                       store_ledger_dir(call->desk->ledger), "--team", team},
        .files = {input != NULL ? input : tmpfile(), tmpfile(), tmpfile()}};
    enum assay_err err = ASSAY_E_IO;

    web_desk_end_view(call);
    find_program(child.program);
    assay_id_format(ASSAY_ID_TEAM, call->me.team.hash, team);
    for (size_t i = 0; *words != NULL && i + 1 < ARGUMENTS_MAX; i++) {
        if (child.argv.given[i] == NULL) {
            child.argv.given[i] = *words++;
        }
    }
    if (++call->desk->child_count > CHILDREN_MAX) {
        err = ASSAY_E_BUSY;
    } else if (child.files[0] != NULL && child.files[1] != NULL &&
               child.files[2] != NULL) {
        err = run(call->desk, &child);
    }
    call->desk->child_count--;
    if (err == ASSAY_OK) {
        err = tell(call, &child, exit_max);
    }
    for (size_t i = 0; i < 3; i++) {
        if (child.files[i] != NULL) {
            (void)fclose(child.files[i]);
        }
    }
    return err;
}
