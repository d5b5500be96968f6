/* SPDX-License-Identifier: Apache-2.0 */
#include "room_node.h"

#include "interrupt.h"
#include "report.h"
#include "sync.h"
#include "system/process.h"

#include <errno.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

/* assayd refuses far fewer. */
#define ARGUMENTS_MAX 1024
#define START_STEP_MS 10
#define WAIT_STEP_MS 250

static enum cli_exit spawn(const struct cli_context *context,
                           const struct cli_args *args,
                           const struct cli_room_settings *settings,
                           struct cli_room_node *node)
{
    char *folder = cli_context_folder(context);
    const char *control = cli_args_has(args, "control")
                              ? cli_args_value(args, "control")
                              : getenv("ASSAY_CONTROL");
    const char *argv[ARGUMENTS_MAX] = {"assay",
                                       "--ledger",
                                       folder,
                                       "--log=warn",
                                       "--listen=",
                                       "--control",
                                       control == NULL ? "" : control};
    const char *const *more = settings->options;
    const struct system_process process = {
        .orphan_signal = SIGTERM, .in_child = cli_assayd_exec, .context = argv};

    if (folder == NULL) {
        return CLI_ENVIRONMENT;
    }
    for (size_t i = 0; more != NULL && *more != NULL && i + 1 < ARGUMENTS_MAX;
         i++) {
        argv[i] = argv[i] != NULL ? argv[i] : *more++;
    }
    cli_interrupt_catch();
    (void)fflush(stdout);
    const pid_t child = system_process_start(&process);
    free(folder);
    if (child < 0) {
        cli_report("assayd cannot be run: %s.", strerror(errno));
        return CLI_ENVIRONMENT;
    }
    node->child = child;
    return CLI_DONE;
}

/* Waits a moment. False if the node has ended, or should. */
static bool goes_on(struct cli_room_node *node, int step_ms,
                    enum cli_exit *code_out)
{
    const int exit_code = system_process_poll(node->child, step_ms);

    node->child = exit_code < 0 ? node->child : 0;
    if (cli_interrupt_has_come()) {
        *code_out = CLI_INTERRUPTED;
        return false;
    }
    if (exit_code < 0) {
        return true;
    }
    /* A node that fails says why. */
    if (exit_code == 0 || exit_code > SYSTEM_EXIT_SIGNAL) {
        cli_report("another program has stopped the node.");
    }
    *code_out = CLI_ENVIRONMENT;
    return false;
}

static void copy_text(char *to, size_t size, struct assay_bytes text)
{
    (void)snprintf(to, size, "%.*s", (int)text.len,
                   text.len == 0 ? "" : (const char *)text.data);
}

static enum cli_exit ask(struct cli_client *client, const char *port,
                         struct cli_room_node *node)
{
    struct assay_control request = {.type = ASSAY_CONTROL_ASK_ROOM};
    struct assay_control answer = {.type = ASSAY_CONTROL_FAILED};
    char address[64] = "";

    if (port != NULL) {
        (void)snprintf(address, sizeof(address), "127.0.0.1:%s", port);
    }
    request.as.address = assay_bytes_of(address);
    enum cli_exit code = cli_client_ask(client, &request);

    while (cli_client_more(client, &answer, &code)) {
        if (answer.type != ASSAY_CONTROL_ROOM) {
            continue;
        }
        copy_text(node->url, sizeof(node->url), answer.as.room.url);
        copy_text(node->ticket, sizeof(node->ticket), answer.as.room.ticket);
        copy_text(node->listen, sizeof(node->listen), answer.as.room.listen);
        node->is_new = answer.as.room.is_new;
        if (node->is_new && node->child == 0) {
            (void)fputs("The running node now serves pages to this machine, "
                        "until it stops.\n",
                        stderr);
        }
    }
    if (code == CLI_USAGE) {
        cli_report(
            "restart the node with this version of assayd, then try again.");
        return CLI_ENVIRONMENT;
    }
    return code;
}

static bool is_set(const char *variable)
{
    const char *value = getenv(variable);

    return value != NULL && value[0] != '\0';
}

/* xdg-open may stay as long as the browser, which Ctrl-C must not close. */
static void browse(const char *url)
{
    char path[PATH_MAX];
    const char *const argv[] = {path, url, NULL};
    const struct system_process process = {
        .argv = argv, .fds = {-1, -1, -1}, .fd_count = 3, .is_detached = true};

    if (!system_program_find("xdg-open", path) ||
        system_process_start(&process) < 0) {
        cli_report("xdg-open is missing. Copy the address into a browser.");
    }
}

enum cli_exit cli_room_node_start(struct cli_context *context,
                                  const struct cli_args *args,
                                  const struct cli_room_settings *settings,
                                  struct cli_room_node *node_out)
{
    struct cli_client *client = NULL;
    enum cli_exit code = CLI_DONE;

    *node_out = (struct cli_room_node){.child = 0};
    /* An open ledger could not be repaired while this command waits. */
    store_ledger_close(context->ledger);
    context->ledger = NULL;
    while (code == CLI_DONE &&
           cli_client_open(context, args, true, &client) != CLI_DONE) {
        if (node_out->child == 0) {
            code = spawn(context, args, settings, node_out);
        } else {
            (void)goes_on(node_out, START_STEP_MS, &code);
        }
    }
    if (code == CLI_DONE) {
        code = ask(client, settings->port, node_out);
    }
    cli_client_close(client);
    if (code != CLI_DONE) {
        cli_room_node_stop(node_out);
    }
    return code;
}

void cli_room_node_show(const struct cli_room_node *node, const char *page,
                        bool with_browser)
{
    char url[sizeof(node->url) * 2];

    (void)snprintf(url, sizeof(url), "%s%s", node->url, page);
    (void)puts(url);
    (void)fflush(stdout);
    if (with_browser &&
        (is_set("DISPLAY") || is_set("WAYLAND_DISPLAY") || is_set("BROWSER"))) {
        browse(url);
    }
}

enum cli_exit cli_room_node_wait(struct cli_room_node *node)
{
    enum cli_exit code = CLI_DONE;

    if (node->child != 0) {
        (void)fputs(
            "The pages are served to this machine only. To stop: Ctrl-C\n",
            stderr);
        while (goes_on(node, WAIT_STEP_MS, &code)) {
        }
    }
    cli_room_node_stop(node);
    return code;
}

void cli_room_node_stop(struct cli_room_node *node)
{
    (void)system_process_stop(node->child, SIGTERM);
    node->child = 0;
}
