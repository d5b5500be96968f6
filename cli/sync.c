/* SPDX-License-Identifier: Apache-2.0 */
#include "sync.h"

#include "report.h"
#include "system/array.h"
#include "system/process.h"
#include "terminal/term.h"

#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

/* What takes longer is explained to a person. */
#define PATIENCE_MS 2000

/* Some of a sync's addresses. */
struct portion {
    const char *texts[ASSAY_CONTROL_SYNCS_MAX + 1]; /* NULL: all peers. */
    size_t count;
};

struct child {
    const char *argv[5 + 2 * ASSAY_CONTROL_SYNCS_MAX + 1];
    int pipe[2];
};

static enum cli_exit worse(enum cli_exit a, enum cli_exit b)
{
    return a > b ? a : b;
}

static struct cli_sync_address *find(const struct cli_sync *sync,
                                     const struct assay_key *node)
{
    struct cli_sync_address *list = system_array_items(&sync->addresses);
    char id[ASSAY_ID_TEXT_MAX];

    assay_id_format(ASSAY_ID_NODE, node->bytes, id);
    for (size_t i = 0; i < sync->addresses.len / sizeof(*list); i++) {
        if (strncmp(list[i].text, id, strlen(id)) == 0) {
            return &list[i];
        }
    }
    return nullptr;
}

/* Reads the answers to one request. */
static enum cli_exit read_answers(struct cli_client *client,
                                  struct cli_sync *sync)
{
    enum cli_exit code = CLI_DONE;
    struct assay_control answer = {.type = ASSAY_CONTROL_DONE};
    struct cli_sync_result result = {};

    cli_client_be_quiet(client);
    while (cli_client_more(client, &answer, &code)) {
        if (result.has_node) {
            SYSTEM_ARRAY_ADD(&sync->results, result);
        }
        result.has_node = answer.type == ASSAY_CONTROL_PROGRESS;
        result.progress = answer.as.progress;
    }
    if (answer.type == ASSAY_CONTROL_FAILED) {
        const struct assay_bytes why = answer.as.failure.text;

        result.code = code;
        (void)snprintf(result.why, sizeof(result.why), "%.*s", (int)why.len,
                       why.len > 0 ? (const char *)why.data : "");
    }
    SYSTEM_ARRAY_ADD(&sync->results, result);
    return code;
}

/* A connection carries one request at a time, so each gets its own. */
static enum cli_exit ask_node(struct cli_context *context,
                              const struct cli_args *args,
                              const struct portion *portion,
                              struct cli_sync *sync)
{
    struct cli_client *clients[ASSAY_CONTROL_SYNCS_MAX + 1] = {};
    enum cli_exit asked = CLI_DONE;

    for (size_t i = 0; asked == CLI_DONE && i < portion->count; i++) {
        const struct assay_control request = {
            .type = ASSAY_CONTROL_SYNC,
            .as.address = assay_bytes_of(portion->texts[i])};

        asked = cli_client_open(context, args, false, &clients[i]);
        asked =
            asked == CLI_DONE ? cli_client_ask(clients[i], &request) : asked;
    }
    if (asked == CLI_DONE && sync->is_patient && cli_is_terminal(stderr) &&
        cli_client_is_silent(clients[0], PATIENCE_MS)) {
        cli_note("Still waiting for the other node. Ctrl-C ends this command, "
                 "but the sync goes on.");
    }
    enum cli_exit code = asked;

    for (size_t i = 0; i < portion->count; i++) {
        if (asked == CLI_DONE) {
            code = worse(code, read_answers(clients[i], sync));
        }
        cli_client_close(clients[i]);
    }
    return code;
}

static int exec_child(void *context)
{
    struct child *child = context;

    return dup2(child->pipe[1], STDOUT_FILENO) < 0
               ? CLI_ENVIRONMENT
               : cli_assayd_exec(child->argv);
}

/* The answers are few and short, so they wait in the pipe until the child has
 * ended. It goes by this command's name, since its errors are this command's.
 */
static enum cli_exit ask_child(struct cli_context *context,
                               const struct portion *portion,
                               struct cli_sync *sync)
{
    char *folder = cli_context_folder(context);
    struct child child = {
        .argv = {"assay", "--ledger", folder, "--log=warn", "--answers"}};
    const struct system_process process = {
        .orphan_signal = SIGTERM, .in_child = exec_child, .context = &child};

    if (folder == NULL || pipe(child.pipe) != 0) {
        free(folder);
        return folder == NULL ? CLI_ENVIRONMENT
                              : cli_report_err("assayd", ASSAY_E_IO, NULL);
    }
    for (size_t i = 0; i < portion->count; i++) {
        child.argv[5 + 2 * i] = "--sync-once";
        child.argv[6 + 2 * i] = portion->texts[i];
    }
    (void)fflush(stdout);
    const int status = system_process_wait(system_process_start(&process));
    struct cli_client *client = cli_client_of(child.pipe[0]);
    const bool has_answers = status == CLI_DONE && client != NULL;
    enum cli_exit code = (enum cli_exit)status;

    (void)close(child.pipe[1]);
    if (status > CLI_ENVIRONMENT || client == NULL) {
        cli_report(
            "assayd was killed or could not start. To try again: assay sync");
        code = CLI_ENVIRONMENT;
    }
    for (size_t i = 0; has_answers && i < portion->count; i++) {
        code = worse(code, read_answers(client, sync));
    }
    cli_client_close(client);
    free(folder);
    return code;
}

void cli_sync_add(struct cli_sync *sync, const struct assay_key *node,
                  const char *place)
{
    struct cli_sync_address address;
    char id[ASSAY_ID_TEXT_MAX];

    if (place[0] != '\0' && find(sync, node) == nullptr) {
        assay_id_format(ASSAY_ID_NODE, node->bytes, id);
        (void)snprintf(address.text, sizeof(address.text), "%s@%s", id, place);
        SYSTEM_ARRAY_ADD(&sync->addresses, address);
    }
}

void cli_sync_add_text(struct cli_sync *sync, const char *text)
{
    struct cli_sync_address address;

    (void)snprintf(address.text, sizeof(address.text), "%s", text);
    SYSTEM_ARRAY_ADD(&sync->addresses, address);
}

void cli_sync_strike(struct cli_sync *sync, const struct assay_key *node)
{
    struct cli_sync_address *list = system_array_items(&sync->addresses);
    struct cli_sync_address *found = find(sync, node);

    if (found != nullptr) {
        sync->addresses.len -= sizeof(*list);
        *found = list[sync->addresses.len / sizeof(*list)];
    }
}

enum cli_exit cli_sync_run(struct cli_context *context,
                           const struct cli_args *args, struct cli_sync *sync)
{
    const struct cli_sync_address *list = system_array_items(&sync->addresses);
    const size_t count = sync->addresses.len / sizeof(*list);
    struct cli_client *client = NULL;
    const bool is_running =
        cli_client_open(context, args, true, &client) == CLI_DONE;
    struct portion portion = {.count = is_running && sync->asks_peers};
    enum cli_exit code = CLI_DONE;

    cli_client_close(client);
    store_ledger_close(context->ledger);
    context->ledger = NULL;
    for (size_t at = 0; at < count || portion.count > 0; portion.count = 0) {
        for (size_t i = 0; i < ASSAY_CONTROL_SYNCS_MAX && at < count; i++) {
            portion.texts[portion.count++] = list[at++].text;
        }
        code = worse(code, is_running ? ask_node(context, args, &portion, sync)
                                      : ask_child(context, &portion, sync));
    }
    return sync->addresses.has_failed || sync->results.has_failed
               ? cli_report_err("the sync", ASSAY_E_NOMEM, NULL)
               : code;
}

void cli_sync_report(const struct cli_sync *sync,
                     const struct cli_sync_result *result)
{
    const struct cli_sync_address *address =
        result->has_node ? find(sync, &result->progress.node) : nullptr;

    (void)fflush(stdout);
    if (result->code != CLI_DONE && address != nullptr) {
        cli_report("%s: %s.", address->text, result->why);
    } else if (result->code != CLI_DONE) {
        cli_report("%s", result->why);
    }
}

enum cli_exit cli_sync_finish(struct cli_context *context,
                              const struct cli_args *args,
                              struct cli_sync *sync)
{
    const enum cli_exit code = cli_sync_run(context, args, sync);
    const struct cli_sync_result *results = system_array_items(&sync->results);

    for (size_t i = 0; i < sync->results.len / sizeof(*results); i++) {
        cli_sync_report(sync, &results[i]);
    }
    cli_sync_clear(sync);
    return code;
}

void cli_sync_clear(struct cli_sync *sync)
{
    assay_buffer_clear(&sync->addresses);
    assay_buffer_clear(&sync->results);
}

int cli_assayd_exec(void *argv)
{
    char path[PATH_MAX];

    (void)fflush(stdout);
    system_program_exec(system_program_beside("assayd", path), argv);
    cli_report("no node is running here, and the program assayd cannot be "
               "started. Is it installed?");
    return CLI_ENVIRONMENT;
}
