/* SPDX-License-Identifier: Apache-2.0 */
#include "launcher.h"

#include "files.h"
#include "sandbox.h"

#include <errno.h>
#include <fcntl.h>
#include <poll.h>
#include <pthread.h>
#include <signal.h>
#include <stddef.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/prctl.h>
#include <sys/resource.h>
#include <sys/socket.h>
#include <unistd.h>

/* Far more than the longest command of ffmpeg, or the longest address. */
#define WORDS_MAX 128
#define TEXT_MAX 32768

enum action { START, OPEN, WRITE };

/* A request, or its answer. Only numbers, so that any bytes are a message. */
struct message {
    uint64_t output_max;
    int32_t action;
    int32_t kind;
    int32_t orphan_signal;
    int32_t is_detached;
    int32_t niceness;
    int32_t result; /* A pid or 0; else a negative errno. */
    int32_t fd_count;
    int32_t fds[SYSTEM_PROCESS_FDS_MAX]; /* Those from 0 up are attached. */
    uint32_t text_len;
    char text[TEXT_MAX]; /* Words, each with its NUL. */
};

union attachments {
    struct cmsghdr head;
    uint8_t space[CMSG_SPACE(SYSTEM_PROCESS_FDS_MAX * sizeof(int))];
};

static struct {
    pthread_mutex_t lock;
    int socket;
    pid_t pid;
} launcher = {PTHREAD_MUTEX_INITIALIZER, -1, -1};

static bool send_message(int socket, struct message *message)
{
    union attachments attached = {.space = {0}};
    struct iovec part = {message,
                         offsetof(struct message, text) + message->text_len};
    struct msghdr header = {.msg_iov = &part, .msg_iovlen = 1};
    size_t len = 0;
    ssize_t sent = 0;

    for (int i = 0; i < message->fd_count; i++) {
        if (message->fds[i] >= 0) {
            memcpy(attached.space + CMSG_LEN(len), &message->fds[i],
                   sizeof(int));
            len += sizeof(int);
        }
    }
    if (len > 0) {
        attached.head.cmsg_len = CMSG_LEN(len);
        attached.head.cmsg_level = SOL_SOCKET;
        attached.head.cmsg_type = SCM_RIGHTS;
        header.msg_control = &attached;
        header.msg_controllen = CMSG_SPACE(len);
    }
    do {
        sent = sendmsg(socket, &header, MSG_NOSIGNAL);
    } while (sent < 0 && errno == EINTR);
    return sent > 0;
}

/* Puts the attached descriptors in the places of the sender's numbers. */
static bool take_descriptors(struct message *message,
                             const union attachments *attached)
{
    size_t len = 0;

    for (int i = 0; i < message->fd_count; i++) {
        if (message->fds[i] < 0) {
            continue;
        }
        if (CMSG_LEN(len + sizeof(int)) > attached->head.cmsg_len) {
            return false;
        }
        memcpy(&message->fds[i], attached->space + CMSG_LEN(len), sizeof(int));
        len += sizeof(int);
    }
    return true;
}

static bool receive_message(int socket, struct message *message)
{
    union attachments attached = {.space = {0}};
    struct iovec part = {message, sizeof(*message)};
    struct msghdr header = {.msg_iov = &part,
                            .msg_iovlen = 1,
                            .msg_control = &attached,
                            .msg_controllen = sizeof(attached)};
    const size_t head_len = offsetof(struct message, text);
    ssize_t len = 0;

    do {
        len = recvmsg(socket, &header, MSG_CMSG_CLOEXEC);
    } while (len < 0 && errno == EINTR);
    return len >= (ssize_t)head_len &&
           (size_t)len - head_len == message->text_len &&
           message->fd_count >= 0 &&
           message->fd_count <= SYSTEM_PROCESS_FDS_MAX &&
           take_descriptors(message, &attached);
}

static bool split_words(const struct message *message,
                        const char *words_out[WORDS_MAX + 1])
{
    size_t count = 0;
    size_t at = 0;

    if (message->text_len == 0 ||
        message->text[message->text_len - 1] != '\0') {
        return false;
    }
    for (; at < message->text_len && count < WORDS_MAX; count++) {
        words_out[count] = message->text + at;
        at += strlen(message->text + at) + 1;
    }
    words_out[count] = NULL;
    return at == message->text_len;
}

static int open_here(const char *path)
{
    /* Only the opening must not wait, as it would for a pipe without a writer.
     */
    const int fd = open(path, O_RDONLY | O_CLOEXEC | O_NOCTTY | O_NONBLOCK);

    if (fd >= 0) {
        (void)fcntl(fd, F_SETFL, 0);
    }
    return fd;
}

/* Returns 0, or a negative errno. */
static int write_here(const char *path, const char *text)
{
    char aside[PATH_MAX];

    if (snprintf(aside, sizeof(aside), "%s.new", path) >= PATH_MAX) {
        return -ENAMETOOLONG;
    }
    FILE *file = fopen(aside, "we");

    if (file == NULL) {
        return -errno;
    }
    const bool is_written = fputs(text, file) >= 0;

    if (fclose(file) == 0 && is_written && rename(aside, path) == 0) {
        return 0;
    }
    const int number = errno;

    (void)unlink(aside);
    return -number;
}

static bool is_helper(const struct system_launcher_rules *rules,
                      const char *const *argv)
{
    const char *const *name = rules->helpers;

    while (*name != NULL && strcmp(*name, argv[0]) != 0) {
        name++;
    }
    return *name != NULL && argv[1] == NULL;
}

static pid_t start_allowed(const struct system_launcher_rules *rules,
                           struct system_process process)
{
    char path[PATH_MAX];

    errno = EPERM;
    switch (process.kind) {
    case SYSTEM_CHILD_ASSAY:
        if (!rules->may_run_assay(rules->context, process.argv)) {
            return -1;
        }
        process.path = system_program_assay(path);
        return system_process_start(&process);
    case SYSTEM_CHILD_SELF:
        process.path = SYSTEM_PROGRAM_SELF;
        return is_helper(rules, process.argv) ? system_process_start(&process)
                                              : -1;
    case SYSTEM_CHILD_SANDBOXED_SELF:
        return is_helper(rules, process.argv) ? system_sandbox_start(process)
                                              : -1;
    case SYSTEM_CHILD_SANDBOXED:
    case SYSTEM_CHILD_SANDBOXED_ON_FILE:
    case SYSTEM_CHILD_SANDBOXED_JOB:
        return system_sandbox_start(process);
    case SYSTEM_CHILD_OTHER:
        break;
    }
    return -1;
}

/* A child may open its descriptors anew, which must give it no more rights than
 * the server has. Landlock lets the server have an O_PATH one of any file. */
static bool has_honest_descriptors(const struct message *request)
{
    for (int i = 0; i < request->fd_count; i++) {
        const int flags =
            request->fds[i] < 0 ? O_RDWR : fcntl(request->fds[i], F_GETFL);
        const bool is_output =
            i > 0 && request->kind == SYSTEM_CHILD_SANDBOXED_JOB;
        const int mode = flags & O_ACCMODE;

        if ((flags & O_PATH) != 0 || mode == O_ACCMODE ||
            (is_output && mode == O_RDONLY)) {
            return false;
        }
    }
    return true;
}

static int serve_start(const struct system_launcher_rules *rules,
                       const struct message *request, const char *const *argv)
{
    struct system_process process = {.kind = (enum system_child)request->kind,
                                     .argv = argv,
                                     .fd_count = request->fd_count,
                                     .orphan_signal = request->orphan_signal,
                                     .is_detached = request->is_detached != 0,
                                     .output_max = request->output_max,
                                     .is_sibling = true};

    /* Without any, the child would keep the launcher's socket. */
    if (request->fd_count == 0 || !has_honest_descriptors(request)) {
        return -EPERM;
    }
    memcpy(process.fds, request->fds, sizeof(process.fds));
    const pid_t pid = start_allowed(rules, process);

    if (pid < 0) {
        return -errno;
    }
    /* As if the thread that asked had forked it. */
    if (request->niceness > getpriority(PRIO_PROCESS, (id_t)pid)) {
        (void)setpriority(PRIO_PROCESS, (id_t)pid, request->niceness);
    }
    return pid;
}

/* Returns the answer's result, and perhaps a descriptor for it. */
static int serve_request(const struct system_launcher_rules *rules,
                         const struct message *request, int *fd_out)
{
    const char *words[WORDS_MAX + 1];

    if (!split_words(request, words)) {
        return -EINVAL;
    }
    if (request->action == START) {
        return serve_start(rules, request, words);
    }
    if (request->action == OPEN && rules->may_read(rules->context, words[0])) {
        *fd_out = open_here(words[0]);
        return *fd_out < 0 ? -errno : 0;
    }
    if (request->action == WRITE && rules->writable != NULL &&
        strcmp(words[0], rules->writable) == 0 && words[1] != NULL) {
        return write_here(words[0], words[1]);
    }
    return -EACCES;
}

static void close_descriptors(const struct message *message)
{
    for (int i = 0; i < message->fd_count; i++) {
        system_files_close(message->fds[i]);
    }
}

/* Signals for the whole group, such as Ctrl-C, are the server's matter. */
static int serve(void *context)
{
    struct message message;
    sigset_t all;

    (void)prctl(PR_SET_NAME, "assay-launcher");
    (void)sigfillset(&all);
    (void)sigprocmask(SIG_BLOCK, &all, NULL);
    while (receive_message(STDIN_FILENO, &message)) {
        int fd = -1;

        message.result = serve_request(context, &message, &fd);
        close_descriptors(&message);
        message.text_len = 0;
        message.fd_count = 1;
        message.fds[0] = fd;
        (void)send_message(STDIN_FILENO, &message);
        close_descriptors(&message);
    }
    return EXIT_SUCCESS;
}

/* Replaces the request by its answer, and returns the result as the system
 * would: -1, with errno, on failure. */
static int ask(struct message *message, const char *const *words)
{
    for (; *words != NULL; words++) {
        const size_t size = strlen(*words) + 1;

        if (size > TEXT_MAX - message->text_len) {
            errno = E2BIG;
            return -1;
        }
        memcpy(message->text + message->text_len, *words, size);
        message->text_len += (uint32_t)size;
    }
    (void)pthread_mutex_lock(&launcher.lock);
    const bool is_answered = send_message(launcher.socket, message) &&
                             receive_message(launcher.socket, message);

    (void)pthread_mutex_unlock(&launcher.lock);
    if (is_answered && message->result >= 0) {
        return message->result;
    }
    errno = is_answered ? -message->result : EIO;
    return -1;
}

static pid_t ask_to_start(const struct system_process *process)
{
    struct message message = {.action = START,
                              .kind = (int32_t)process->kind,
                              .orphan_signal = process->orphan_signal,
                              .is_detached = process->is_detached,
                              .niceness = getpriority(PRIO_PROCESS, 0),
                              .output_max = process->output_max,
                              .fd_count = process->fd_count};

    memcpy(message.fds, process->fds, sizeof(message.fds));
    return ask(&message, process->argv);
}

enum assay_err system_launcher_start(const struct system_launcher_rules *rules)
{
    struct system_launcher_rules copy = *rules;
    int ends[2];

    if (socketpair(AF_UNIX, SOCK_SEQPACKET | SOCK_CLOEXEC, 0, ends) != 0) {
        return ASSAY_E_NOMEM;
    }
    launcher.pid =
        system_process_start(&(struct system_process){.fds = {ends[1], -1, -1},
                                                      .fd_count = 3,
                                                      .orphan_signal = SIGKILL,
                                                      .in_child = serve,
                                                      .context = &copy});
    system_files_close(ends[1]);
    if (launcher.pid < 0) {
        system_files_close(ends[0]);
        return ASSAY_E_NOMEM;
    }
    launcher.socket = ends[0];
    system_process_delegate(ask_to_start);
    return ASSAY_OK;
}

void system_launcher_stop(void)
{
    (void)system_process_stop(launcher.pid, SIGKILL);
    /* Nobody waits for a thread that looks up a name, so one may still ask. */
    (void)pthread_mutex_lock(&launcher.lock);
    system_files_close(launcher.socket);
    launcher.pid = -1;
    launcher.socket = -1;
    system_process_delegate(NULL);
    (void)pthread_mutex_unlock(&launcher.lock);
}

bool system_launcher_is_lost(void)
{
    return poll(&(struct pollfd){.fd = launcher.socket}, 1, 0) > 0;
}

int system_launcher_open(const char *path)
{
    struct message message = {.action = OPEN};

    if (launcher.socket < 0) {
        return open_here(path);
    }
    return ask(&message, (const char *[]){path, NULL}) < 0 ? -1
                                                           : message.fds[0];
}

enum assay_err system_launcher_write(const char *path, const char *text)
{
    struct message message = {.action = WRITE};

    if (launcher.socket < 0) {
        return system_files_err(-write_here(path, text));
    }
    return ask(&message, (const char *[]){path, text, NULL}) < 0
               ? system_files_err(errno)
               : ASSAY_OK;
}
