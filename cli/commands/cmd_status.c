/* SPDX-License-Identifier: Apache-2.0 */
/* assay status: how the node of this ledger is. */
#include <inttypes.h>
#include <limits.h>
#include <stdio.h>

#include "../client.h"
#include "../render/json.h"
#include "../report.h"
#include "../terminal/lines.h"
#include "formats/text/display.h"
#include "store/desk/files.h"
#include "store/lists.h"
#include "store/teams/hosted.h"
#include "store/teams/restored.h"
#include "store/teams/trust.h"
#include "system/array.h"

static struct store_files_missing
missing_of(const struct assay_control_status *status)
{
    char dir[PATH_MAX];

    (void)snprintf(dir, sizeof(dir), "%.*s", (int)status->ledger.len,
                   (const char *)status->ledger.data);
    return store_files_noted_missing(dir);
}

/* What the node's ledger has noted since a restore. */
struct catching_up {
    bool is_behind;
    bool has_asked_nobody;
    struct assay_buffer not_asked;   /* Of struct store_restored_node. */
    struct assay_buffer differences; /* From a mirror, as lines of text. */
};

static void add_difference(struct assay_buffer *lines,
                           const struct assay_id *team, const char *words)
{
    char id[ASSAY_ID_TEXT_MAX];
    char line[ASSAY_ID_TEXT_MAX + 80];

    fmt_id_short(ASSAY_ID_TEAM, team->hash, 0, id);
    (void)snprintf(line, sizeof(line), "    %s: %s\n", id, words);
    assay_buffer_add(lines, assay_bytes_of(line));
}

static void find_differences(struct store_view *view,
                             struct assay_buffer *lines)
{
    const struct store_list_query teams = {.list = STORE_LIST_KIND,
                                           .kind = ASSAY_KIND_FOUND};
    struct store_row row;
    uint64_t lsn = 0;

    while (store_list_next(view, &teams, &lsn, &row) == ASSAY_OK) {
        const struct assay_id *team = &row.record.id;
        const unsigned bits = store_restored_team(view, team);
        const bool hosts = store_hosted_has(view, team);
        const bool trusts = store_trust_has(view, team);

        if ((bits & STORE_HOSTING_ENDED) != 0) {
            add_difference(lines, team,
                           hosts ? "not hosted there, but hosted here"
                                 : "not hosted there, and no longer here");
        } else if ((bits & STORE_HOSTING_MISSED) != 0 && !hosts) {
            add_difference(lines, team,
                           "hosted only there; see assay host open");
        }
        if ((bits & STORE_TRUST_ENDED) != 0) {
            add_difference(lines, team,
                           trusts ? "not trusted there, but trusted here"
                                  : "not trusted there, and no longer here");
        } else if ((bits & STORE_TRUST_MISSED) != 0 && !trusts) {
            add_difference(lines, team,
                           "trusted only there; see assay trust add");
        }
    }
}

/* Zeros for a caller who may use the socket, but not read the ledger. */
static struct catching_up
catching_up_of(const struct assay_control_status *status)
{
    struct catching_up found = {.is_behind = false};
    struct store_restored_node node = {.asking = STORE_NOT_TRIED};
    struct store_ledger *ledger = NULL;
    struct store_view *view = NULL;
    char dir[PATH_MAX];

    (void)snprintf(dir, sizeof(dir), "%.*s", (int)status->ledger.len,
                   (const char *)status->ledger.data);
    if (store_ledger_open(dir, STORE_READ, &ledger, NULL) == ASSAY_OK &&
        store_view_begin(ledger, STORE_NOW, &view) == ASSAY_OK) {
        found.is_behind = store_restored_state(view) == STORE_BEHIND;
        find_differences(view, &found.differences);
        found.has_asked_nobody = store_restored_state(view) == STORE_RESUMED;
        while (store_restored_next(view, &node) == ASSAY_OK) {
            found.has_asked_nobody &= node.asking != STORE_ASKED;
            if (store_restored_reason(node.asking) != NULL) {
                SYSTEM_ARRAY_ADD(&found.not_asked, node);
            }
        }
    }
    store_view_end(view);
    store_ledger_close(ledger);
    return found;
}

static void put_catching_up(struct fmt_doc *doc, json_t *document,
                            const struct assay_control_status *status)
{
    struct catching_up found = catching_up_of(status);
    const struct store_restored_node *nodes =
        system_array_items(&found.not_asked);
    json_t *list = fmt_doc_list(doc);

    for (size_t i = 0; i < found.not_asked.len / sizeof(*nodes); i++) {
        json_t *node = fmt_doc_object(doc);

        fmt_doc_put_id(doc, node, "node", ASSAY_ID_NODE, nodes[i].key.bytes);
        fmt_doc_put_word(doc, node, "reason",
                         store_restored_reason(nodes[i].asking));
        fmt_doc_add(doc, list, node);
    }
    fmt_doc_put_bool(doc, document, "is_catching_up", found.is_behind);
    fmt_doc_put(doc, document, "not_asked", list);
    assay_buffer_clear(&found.not_asked);
    assay_buffer_clear(&found.differences);
}

static void print_catching_up(const struct assay_control_status *status)
{
    struct catching_up found = catching_up_of(status);
    const struct store_restored_node *nodes =
        system_array_items(&found.not_asked);
    char id[ASSAY_ID_TEXT_MAX];

    if (found.is_behind) {
        (void)printf("  The node is catching up after a restore, and serves "
                     "nothing yet.\n  To stop waiting: assay resume\n");
    }
    if (found.has_asked_nobody) {
        (void)printf("  The node caught up with no peer or mirror after the "
                     "restore, so what was\n  retracted, taken down or erased "
                     "since the backup may be public again.\n");
    }
    if (found.differences.len > 0) {
        (void)printf(
            "  At the restore, a mirror differed from the backup:\n%.*s",
            (int)found.differences.len, (const char *)found.differences.data);
    }
    if (found.not_asked.len > 0) {
        (void)printf(
            "  Since its restore, the node could not catch up with:\n");
    }
    for (size_t i = 0; i < found.not_asked.len / sizeof(*nodes); i++) {
        fmt_id_short(ASSAY_ID_NODE, nodes[i].key.bytes, 0, id);
        (void)printf("    %s: %s\n", id,
                     store_restored_reason(nodes[i].asking));
    }
    assay_buffer_clear(&found.not_asked);
    assay_buffer_clear(&found.differences);
}

/* An id in both spellings, or else a name. */
static void put_subject(struct fmt_doc *doc, json_t *object, const char *key,
                        struct assay_bytes text)
{
    struct assay_id_prefix id = {.type = ASSAY_ID_TEAM};

    if (text.len == 0) {
        fmt_doc_put_id(doc, object, key, id.type, NULL);
    } else if (assay_id_parse(text, &id, NULL) == ASSAY_OK &&
               id.bit_count == 8 * sizeof(id.bytes)) {
        fmt_doc_put_id(doc, object, key, id.type, id.bytes);
    } else {
        fmt_doc_put_text(doc, object, key, text);
    }
}

/* Adds them to a list, as --json prints them. */
static enum cli_exit ask_conditions(struct cli_client *client,
                                    struct fmt_doc *doc, json_t *list)
{
    struct assay_control message = {.type = ASSAY_CONTROL_ASK_CONDITIONS};
    const struct assay_control_condition *condition = &message.as.condition;
    enum cli_exit code = cli_client_ask(client, &message);

    while (cli_client_more(client, &message, &code)) {
        if (message.type != ASSAY_CONTROL_CONDITION) {
            continue;
        }
        json_t *object = fmt_doc_object(doc);

        fmt_doc_put_text(doc, object, "name", condition->name);
        put_subject(doc, object, "desk", condition->desk);
        put_subject(doc, object, "subject", condition->subject);
        fmt_doc_put_text(doc, object, "problem", condition->problem);
        fmt_doc_put_text(doc, object, "detail",
                         condition->detail.len > 0 ? condition->detail
                                                   : ASSAY_BYTES_NONE);
        fmt_doc_put_text(doc, object, "advice", condition->advice);
        fmt_doc_put_time(doc, object, "since", condition->since_s);
        fmt_doc_put_bool(doc, object, "is_lasting", condition->is_lasting);
        fmt_doc_add(doc, list, object);
    }
    return code;
}

static void print_condition(const json_t *condition)
{
    static const char *const keys[] = {"problem", "subject", "detail",
                                       "advice"};
    struct assay_buffer words = {0};
    char head[96];

    (void)snprintf(head, sizeof(head), "%s, since %s:",
                   json_string_value(json_object_get(condition, "name")),
                   json_string_value(json_object_get(condition, "since")));
    for (size_t i = 0; i < sizeof(keys) / sizeof(keys[0]); i++) {
        const struct assay_bytes text = fmt_doc_text(condition, keys[i]);
        const bool is_aside = i == 1 || i == 2;

        if (text.len > 0) {
            assay_buffer_add(&words, assay_bytes_of(i == 0 ? "" : " "));
            assay_buffer_add(&words, assay_bytes_of(is_aside ? "(" : ""));
            assay_buffer_add(&words, text);
            assay_buffer_add(&words, assay_bytes_of(is_aside ? ")" : ""));
        }
    }
    (void)printf("\n");
    cli_term_entry(stdout, head, assay_buffer_bytes(&words));
    assay_buffer_clear(&words);
}

static enum cli_exit print_json(const struct assay_control_status *status,
                                json_t *conditions)
{
    struct fmt_doc doc = {false};
    json_t *document = fmt_doc_begin(&doc, "assay-status/1");
    json_t *listen = fmt_doc_list(&doc);
    const struct store_files_missing missing = missing_of(status);

    fmt_doc_put_id(&doc, document, "node", ASSAY_ID_NODE, status->node.bytes);
    fmt_doc_put_text(&doc, document, "version", status->version);
    fmt_doc_put_text(&doc, document, "ledger", status->ledger);
    fmt_doc_put_number(&doc, document, "uptime_s", status->uptime_s);
    fmt_doc_put_number(&doc, document, "records", status->records);
    fmt_doc_put_number(&doc, document, "last_lsn", status->last_lsn);
    fmt_doc_put_number(&doc, document, "connections", status->connections);
    fmt_doc_put_number(&doc, document, "neighbours", status->active);
    fmt_doc_put_number(&doc, document, "in_reserve", status->passive);
    fmt_doc_put_number(&doc, document, "queued", status->queued);
    fmt_doc_put_number(&doc, document, "waiting", status->waiting);
    fmt_doc_put_number(&doc, document, "added", status->added);
    fmt_doc_put_number(&doc, document, "refused", status->refused);
    fmt_doc_put_bool(&doc, document, "is_blocked", status->is_blocked);
    fmt_doc_put_bool(&doc, document, "follows_all", status->follows_all);
    fmt_doc_put_number(&doc, document, "teams", status->teams);
    fmt_doc_put_number(&doc, document, "missing_own_captures", missing.own);
    fmt_doc_put_number(&doc, document, "missing_other_captures",
                       missing.others);
    for (size_t i = 0; i < status->listen_count; i++) {
        fmt_doc_add_text(&doc, listen, status->listen[i]);
    }
    fmt_doc_put(&doc, document, "listen", listen);
    put_catching_up(&doc, document, status);
    fmt_doc_put(&doc, document, "conditions", json_incref(conditions));
    return cli_doc_print(&doc, document);
}

static void print_number(const char *what, uint64_t number)
{
    char text[FMT_NUMBER_MAX];

    fmt_number(number, text);
    (void)printf("  %-26s %s\n", what, text);
}

static void print_text(const char *what, struct assay_bytes text)
{
    (void)printf("  %-26s ", what);
    cli_term_line(stdout, text);
}

static void print_plain(const struct assay_control_status *status,
                        const json_t *conditions)
{
    const struct store_files_missing missing = missing_of(status);

    cli_print_id(ASSAY_ID_NODE, status->node.bytes);
    print_text("ledger", status->ledger);
    print_text("version", status->version);
    (void)printf("  %-26s %" PRIu64 " h %" PRIu64 " min\n", "up",
                 status->uptime_s / 3600, status->uptime_s / 60 % 60);
    for (size_t i = 0; i < status->listen_count; i++) {
        print_text(i == 0 ? "listens on" : "", status->listen[i]);
    }
    print_number("records", status->records);
    print_number("connections", status->connections);
    print_number("neighbours among them", status->active);
    print_number("known addresses", status->passive);
    if (status->follows_all) {
        (void)printf("  %-26s %s\n", "teams followed", "any");
    } else {
        print_number("teams followed", status->teams);
    }
    print_number("records from peers", status->added);
    print_number("refused", status->refused);
    print_number("being checked or saved", status->queued);
    print_number("waiting for older records", status->waiting);
    print_number("own saved pages missing", missing.own);
    print_number("other saved pages missing", missing.others);
    print_catching_up(status);
    if (status->is_blocked) {
        (void)printf("  The node cannot write to the ledger. To see why, read "
                     "its log.\n");
    }
    for (size_t i = 0; i < json_array_size(conditions); i++) {
        print_condition(json_array_get(conditions, i));
    }
}

static enum cli_exit run(struct cli_context *context,
                         const struct cli_args *args)
{
    struct assay_control request = {.type = ASSAY_CONTROL_ASK_STATUS};
    struct assay_control answer = {.type = ASSAY_CONTROL_FAILED};
    struct cli_client *client = NULL;
    struct fmt_doc doc = {false};
    json_t *conditions = fmt_doc_list(&doc);
    enum cli_exit code = cli_client_open(context, args, false, &client);

    if (code == CLI_DONE) {
        code = ask_conditions(client, &doc, conditions);
    }
    if (code == CLI_DONE && doc.has_failed) {
        code = cli_report_err("the node's answer", ASSAY_E_NOMEM, NULL);
    }
    if (code == CLI_DONE) {
        code = cli_client_ask(client, &request);
    }
    if (code == CLI_DONE) {
        code = cli_client_next(client, &answer);
    }
    if (code == CLI_DONE && answer.type != ASSAY_CONTROL_STATUS) {
        cli_report("the node sent an unexpected answer.");
        code = CLI_ENVIRONMENT;
    } else if (code == CLI_DONE && context->json) {
        code = print_json(&answer.as.status, conditions);
    } else if (code == CLI_DONE) {
        print_plain(&answer.as.status, conditions);
    }
    json_decref(conditions);
    cli_client_close(client);
    return code;
}

static const struct cli_option options[] = {CLI_CLIENT_OPTION, {0}};

const struct cli_command cli_cmd_status = {
    .name = "status",
    .expects_damage = true,
    .team = CLI_TEAM_NEEDLESS,
    .summary = "Show the node's status.",
    .arguments = "",
    .options = options,
    .details = "Below the figures come the node's conditions: what is wrong, "
               "and what to do. They don't change the exit code, which is 4 if "
               "no node is running.",
    .example = "assay status",
    .run = run,
};
