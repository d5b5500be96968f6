/* SPDX-License-Identifier: Apache-2.0 */
/* assay follow: records as the node gets them. */
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>

#include "../client.h"
#include "../optional_ledger.h"
#include "../query/resolve.h"
#include "../render/json.h"
#include "../report.h"
#include "../terminal/lines.h"
#include "formats/text/display.h"
#include "protocol/kind.h"
#include "store/chain/item.h"

/* What the ledger adds to the node's word; nulls if it can't be read. */
static void put_subject(struct fmt_doc *doc, json_t *document,
                        struct store_ledger *ledger, const struct assay_id *id)
{
    struct store_view *view = NULL;
    struct store_item item;
    struct store_row row;
    const bool is_held =
        ledger != NULL &&
        store_view_begin(ledger, STORE_NOW, &view) == ASSAY_OK &&
        store_item_find(view, id, &row, &item) == ASSAY_OK;
    const bool is_rated = is_held && item.rating != 0 && !item.is_waiting;
    const bool has_claim =
        is_held && cli_resolve_subject(view, &row) == ASSAY_OK;

    fmt_doc_put_id(doc, document, "claim", ASSAY_ID_CLAIM,
                   has_claim ? row.record.id.hash : NULL);
    fmt_doc_put_word(doc, document, "rating",
                     is_rated ? assay_rating_name(item.rating) : NULL);
    store_view_end(view);
}

static enum cli_exit print_json(struct cli_context *context,
                                const struct assay_control_record *record)
{
    struct fmt_doc doc = {false};
    json_t *document = fmt_doc_begin(&doc, "assay-follow/1");

    fmt_doc_put_number(&doc, document, "lsn", record->lsn);
    fmt_doc_put_id(&doc, document, "id", assay_id_type_of_kind(record->kind),
                   record->id.hash);
    fmt_doc_put_word(&doc, document, "kind", assay_kind_name(record->kind));
    fmt_doc_put_number(&doc, document, "kind_number", record->kind);
    fmt_doc_put_time(&doc, document, "received", record->received_s);
    if (context->ledger == NULL) {
        context->ledger = cli_optional_ledger_open(context);
    }
    put_subject(&doc, document, context->ledger, &record->id);
    return cli_doc_print_line(&doc, document);
}

static enum cli_exit print_plain(const struct assay_control_record *record)
{
    char id[ASSAY_ID_TEXT_MAX];
    char when[FMT_TIME_MAX];
    char head[FMT_NUMBER_MAX + FMT_TIME_MAX];

    assay_id_format(assay_id_type_of_kind(record->kind), record->id.hash, id);
    fmt_time_words(record->received_s, when);
    (void)snprintf(head, sizeof(head), "%" PRIu64 "  %s", record->lsn, when);
    cli_term_entry(stdout, head, assay_bytes_of(id));
    return cli_report_output();
}

static enum cli_exit run(struct cli_context *context,
                         const struct cli_args *args)
{
    struct assay_control request = {.type = ASSAY_CONTROL_FOLLOW,
                                    .as.after_lsn = UINT64_MAX};
    struct assay_control answer = {.type = ASSAY_CONTROL_FAILED};
    struct cli_client *client = NULL;
    enum cli_exit code = CLI_DONE;

    if (!cli_args_number(args, "after", 0, INT64_MAX, &request.as.after_lsn)) {
        return CLI_USAGE;
    }
    code = cli_client_open(context, args, false, &client);
    if (code == CLI_DONE) {
        code = cli_client_ask(client, &request);
    }
    while (code == CLI_DONE) {
        /* An open ledger would keep a repair waiting. */
        if (context->ledger != NULL && cli_client_is_silent(client, 0)) {
            store_ledger_close(context->ledger);
            context->ledger = NULL;
        }
        code = cli_client_next(client, &answer);
        if (code == CLI_DONE && answer.type == ASSAY_CONTROL_RECORD) {
            code = context->json ? print_json(context, &answer.as.record)
                                 : print_plain(&answer.as.record);
        }
    }
    cli_client_close(client);
    return code;
}

static const struct cli_option options[] = {
    {"after", "N", "start after record number N (0: with the first)", false,
     false},
    CLI_CLIENT_OPTION,
    {0}};

const struct cli_command cli_cmd_follow = {
    .name = "follow",
    .summary = "Print new records as the node receives them.",
    .arguments = "",
    .options = options,
    .details = "Each line has the record's number in this ledger, the time and "
               "the id; with --json it is a JSON object, which also has the "
               "claim and a verdict's rating. Stop with Ctrl-C.",
    .example = "assay follow --after 0",
    .run = run,
};
