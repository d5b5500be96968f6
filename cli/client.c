/* SPDX-License-Identifier: Apache-2.0 */
#include "client.h"

#include <errno.h>
#include <limits.h>
#include <poll.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/un.h>
#include <unistd.h>

#include "formats/text/shell.h"
#include "optional_ledger.h"
#include "report.h"
#include "store/contents.h"
#include "store/teams/dialled.h"
#include "system/files.h"

/* Where a node's socket is in its ledger's folder. */
#define SOCKET "/" STORE_PATH_CONTROL

struct cli_client {
    bool expects_no;
    bool is_quiet;
    int fd;
    size_t used; /* Of in: the message that was lent. */
    size_t in_len;
    uint8_t in[ASSAY_CONTROL_MAX];
};

/* The socket's path, malloc'ed; NULL where the reason was said. */
static char *find_path(struct cli_context *context, const struct cli_args *args)
{
    const char *named = cli_args_value(args, "control");
    char *folder = NULL;
    char *path = NULL;

    if (named == NULL) {
        named = getenv("ASSAY_CONTROL");
    }
    if (named != NULL && named[0] != '\0') {
        return strdup(named);
    }
    folder = cli_context_folder(context);
    if (folder == NULL) {
        return NULL;
    }
    path = system_files_join(folder, SOCKET);
    free(folder);
    return path;
}

/* Connects; -1 with errno where nobody answers. */
static int connect_to(const char *path)
{
    struct sockaddr_un address = {.sun_family = AF_UNIX};
    size_t len = strlen(path);
    int fd = -1;

    if (len >= sizeof(address.sun_path)) {
        errno = ENAMETOOLONG;
        return -1;
    }
    memcpy(address.sun_path, path, len);
    fd = socket(AF_UNIX, SOCK_STREAM, 0);
    if (fd >= 0 && connect(fd, (const struct sockaddr *)&address,
                           (socklen_t)sizeof(address)) != 0) {
        int number = errno;

        (void)close(fd);
        errno = number;
        return -1;
    }
    return fd;
}

static void say_why(const struct cli_context *context, const char *path,
                    int number)
{
    if (number == ENOENT || number == ECONNREFUSED) {
        const char *name = strrchr(path, '/');
        char folder[PATH_MAX] = "DIR";

        if (name != NULL && strcmp(name, SOCKET) == 0) {
            (void)snprintf(folder, sizeof(folder), "%.*s", (int)(name - path),
                           path);
        }
        cli_report(
            "no node is running at %s. Start one with: assayd --ledger %s%s",
            path, fmt_shell_word(folder).text,
            cli_client_http_option(context).text);
    } else if (number == EACCES) {
        cli_report("the node at %s belongs to another user. Run this command "
                   "as that user.",
                   path);
    } else if (number == ENAMETOOLONG) {
        cli_report(
            "the socket path %s is too long. Set a shorter one in the node's "
            "configuration (control = PATH), and use it here with --control.",
            path);
    } else {
        cli_report(
            "the node at %s cannot be reached. To see why, read its log.",
            path);
    }
}

struct cli_http_option cli_client_http_option(const struct cli_context *context)
{
    struct store_ledger *ledger = context->ledger != NULL
                                      ? context->ledger
                                      : cli_optional_ledger_open(context);
    struct cli_http_option option = {""};
    struct store_dialled dialled;

    if (store_dialled_read(ledger, &dialled)) {
        (void)snprintf(option.text, sizeof(option.text), " --http %.*s",
                       (int)(sizeof(option.text) - sizeof(" --http ")),
                       fmt_shell_word(dialled.listen).text);
    }
    if (ledger != context->ledger) {
        store_ledger_close(ledger);
    }
    return option;
}

enum cli_exit cli_client_open(struct cli_context *context,
                              const struct cli_args *args, bool is_quiet,
                              struct cli_client **client_out)
{
    char *path = find_path(context, args);
    int fd = -1;

    if (path == NULL) {
        return CLI_ENVIRONMENT;
    }
    fd = connect_to(path);
    if (fd < 0) {
        if (!is_quiet) {
            say_why(context, path, errno);
        }
        free(path);
        return CLI_ENVIRONMENT;
    }
    free(path);
    *client_out = cli_client_of(fd);
    return *client_out != NULL
               ? CLI_DONE
               : cli_report_err("the node", ASSAY_E_NOMEM, NULL);
}

struct cli_client *cli_client_of(int fd)
{
    struct cli_client *client = calloc(1, sizeof(*client));

    if (client == NULL) {
        (void)close(fd);
    } else {
        client->fd = fd;
    }
    return client;
}

void cli_client_close(struct cli_client *client)
{
    if (client != NULL) {
        (void)close(client->fd);
        free(client);
    }
}

enum cli_exit cli_client_ask(struct cli_client *client,
                             const struct assay_control *request)
{
    uint8_t space[ASSAY_CONTROL_MAX];
    struct assay_bytes bytes;
    enum assay_err err = assay_control_write(request, space, &bytes);

    if (err != ASSAY_OK) {
        return cli_report_err("the request", err, NULL);
    }
    while (bytes.len > 0) {
        ssize_t len = send(client->fd, bytes.data, bytes.len, MSG_NOSIGNAL);

        if (len < 0 && errno != EINTR) {
            cli_report(
                "the node closed the connection. To see why, read its log.");
            return CLI_ENVIRONMENT;
        }
        bytes.data += len > 0 ? len : 0;
        bytes.len -= len > 0 ? (size_t)len : 0;
    }
    return CLI_DONE;
}

/* Waits for bytes; Ctrl-C ends the program, which has nothing to lose. */
static enum cli_exit receive(struct cli_client *client)
{
    ssize_t len = -1;

    do {
        len = read(client->fd, client->in + client->in_len,
                   sizeof(client->in) - client->in_len);
    } while (len < 0 && errno == EINTR);
    if (len <= 0) {
        cli_report("the node closed the connection. To see why, read its log.");
        return CLI_ENVIRONMENT;
    }
    client->in_len += (size_t)len;
    return CLI_DONE;
}

static enum cli_exit exit_of(uint64_t code)
{
    switch (code) {
    case CLI_NO:
        return CLI_NO;
    case CLI_USAGE:
        return CLI_USAGE;
    case CLI_REFUSED:
        return CLI_REFUSED;
    default:
        return CLI_ENVIRONMENT;
    }
}

static enum cli_exit take(struct cli_client *client, size_t len,
                          struct assay_control *answer_out)
{
    struct assay_bytes bytes = {client->in + ASSAY_CONTROL_HEAD_SIZE,
                                len - ASSAY_CONTROL_HEAD_SIZE};
    struct assay_fault fault = {0, NULL};
    enum assay_err err = assay_control_read(bytes, answer_out, &fault);

    client->used = len;
    if (err != ASSAY_OK) {
        return cli_report_err("the node's answer", err, &fault);
    }
    if (answer_out->type == ASSAY_CONTROL_FAILED) {
        struct assay_bytes text = answer_out->as.failure.text;

        if (client->expects_no && answer_out->as.failure.exit_code == CLI_NO) {
            return CLI_NO;
        }
        if (!client->is_quiet) {
            cli_report("%.*s", (int)text.len,
                       text.len == 0 ? "" : (const char *)text.data);
        }
        return exit_of(answer_out->as.failure.exit_code);
    }
    return CLI_DONE;
}

enum cli_exit cli_client_next(struct cli_client *client,
                              struct assay_control *answer_out)
{
    enum cli_exit code = CLI_DONE;

    client->in_len -= client->used;
    memmove(client->in, client->in + client->used, client->in_len);
    client->used = 0;
    while (code == CLI_DONE) {
        struct assay_bytes input = {client->in, client->in_len};
        size_t len = 0;
        enum assay_err err = assay_control_length(input, &len);

        if (err != ASSAY_OK) {
            return cli_report_err("the node's answer", err, NULL);
        }
        if (len > 0 && len <= client->in_len) {
            return take(client, len, answer_out);
        }
        code = receive(client);
    }
    return code;
}

void cli_client_be_quiet(struct cli_client *client)
{
    client->is_quiet = true;
}

bool cli_client_is_silent(const struct cli_client *client, int patience_ms)
{
    struct pollfd wanted = {.fd = client->fd, .events = POLLIN};

    return client->in_len == client->used && poll(&wanted, 1, patience_ms) == 0;
}

bool cli_client_more(struct cli_client *client,
                     struct assay_control *answer_out, enum cli_exit *code)
{
    if (*code == CLI_DONE) {
        *code = cli_client_next(client, answer_out);
    }
    return *code == CLI_DONE && answer_out->type != ASSAY_CONTROL_DONE;
}

enum cli_exit cli_client_order(struct cli_client *client,
                               const struct assay_control *request)
{
    struct assay_control answer = {.type = ASSAY_CONTROL_FAILED};
    enum cli_exit code = cli_client_ask(client, request);

    while (cli_client_more(client, &answer, &code)) {
    }
    return code;
}

enum cli_exit cli_client_order_if_needed(struct cli_client *client,
                                         const struct assay_control *request)
{
    client->expects_no = true;
    const enum cli_exit code = cli_client_order(client, request);

    client->expects_no = false;
    return code == CLI_NO ? CLI_DONE : code;
}
