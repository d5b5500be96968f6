/* SPDX-License-Identifier: Apache-2.0 */
#include "../erasing.h"
#include "../help.h"
#include "../report.h"
#include "../write/choices.h"
#include "../write/covers.h"
#include "../write/statement.h"
#include "protocol/rules/holding.h"
#include "store/acts/orders.h"
#include "store/captures/captures.h"
#include "store/erased.h"
#include "system/array.h"
#include "workflow/import/erasure_marks.h"

static const struct cli_option options[] = {
    {"reason", "TEXT",
     "the reason (- reads standard input; without it, an editor opens)", false,
     false},
    {"all", NULL, "also erase the records that belong to it", false, false},
    {"undo", NULL, "lift your erasure, so that the text can come back", false,
     false},
    CLI_CHECK_OPTION,
    CLI_PARTS_OPTIONS,
    CLI_EFFECT_OPTIONS,
    {NULL, NULL, NULL, false, false}};

static enum cli_exit report(struct cli_context *context, enum assay_err err)
{
    if (err != ASSAY_E_LIMIT) {
        return cli_context_err(context, err);
    }
    cli_report("more than %d records belong to this one. Nothing was "
               "changed. Begin with its verdicts, one at a time.",
               STORE_BATCH_RECORDS_MAX);
    return CLI_REFUSED;
}

struct erasing {
    struct cli_context *context;
    struct store_order_request order;
    bool has_any; /* There is something to do. */
    enum assay_err err;
};

static void plan(void *request, struct store_batch *batch)
{
    struct erasing *erasing = request;
    struct assay_buffer ids = {};

    erasing->order.choosing = cli_choices_begin(erasing->context);
    erasing->err =
        store_order_list_erased(store_batch_view(batch), &erasing->order, &ids);
    erasing->has_any = ids.len > 0;
    assay_buffer_clear(&ids);
}

static enum cli_exit try_out(struct erasing *erasing)
{
    struct store_batch *batch = NULL;
    enum cli_exit code = cli_context_batch(erasing->context, &batch);

    if (code == CLI_DONE) {
        plan(erasing, batch);
        code = cli_choices_check(erasing->context, store_batch_view(batch));
    }
    store_batch_abort(batch);
    return code == CLI_DONE ? report(erasing->context, erasing->err) : code;
}

/* Nobody is asked for a reason if there is nothing to do. */
static enum cli_exit find_record(const struct cli_args *args,
                                 struct erasing *erasing)
{
    const char *text = cli_args_positional(args, 0);
    const struct store_order_request *order = &erasing->order;
    struct store_view *view = NULL;
    enum cli_exit code = cli_builder_view(erasing->context, &view);

    if (code == CLI_DONE) {
        code = cli_context_record(view, text, 0, &erasing->order.id);
    }
    store_view_end(view);
    if (code == CLI_DONE) {
        code = cli_choices_settle(erasing->context, args, plan, erasing);
    }
    if (code == CLI_DONE) {
        code = try_out(erasing);
    }
    if (code != CLI_DONE || erasing->has_any) {
        return code;
    }
    if (order->is_undo) {
        cli_report("%s was not erased with assay erase, so there is nothing to "
                   "undo. See: assay erasures list",
                   text);
    } else {
        cli_report("the text of %s was already erased.", text);
    }
    return CLI_NO;
}

static enum cli_exit change(struct cli_context *context,
                            const struct store_order_request *order,
                            struct assay_buffer *ids)
{
    struct store_batch *batch = NULL;
    enum cli_exit code = cli_context_batch(context, &batch);

    context->effect.subject = order->id;
    context->effect.has_subject = true;
    if (code == CLI_DONE) {
        code = report(context,
                      store_order_erase(batch, order, &import_eraser, ids));
    }
    return cli_context_batch_end(context, batch, code);
}

/* Bytes go with the body once that is durable, where they can. */
static void tell_of_bytes(struct cli_context *context,
                          const struct assay_buffer *erased)
{
    const struct assay_id *ids = system_array_items(erased);
    struct store_view *view = NULL;
    struct store_erased entry;
    bool is_left = false;

    if (cli_context_view(context, STORE_NOW, &view) != CLI_DONE) {
        return;
    }
    for (size_t i = 0; i < erased->len / sizeof(*ids) && !is_left; i++) {
        is_left = store_erased_get(view, &ids[i], &entry) == ASSAY_OK &&
                  entry.has_page &&
                  store_captures_has(context->ledger, entry.page);
    }
    store_view_end(view);
    if (is_left) {
        cli_note("The saved copy is still here. Either another capture uses "
                 "it, or the file cannot be deleted now; the next command that "
                 "writes will try again.");
    }
}

static void tell_of_nodes(struct cli_context *context,
                          const struct assay_id *id)
{
    struct assay_desk_node node = {.cursor = 0};
    struct assay_validity *validity = NULL;
    struct store_view *view = NULL;
    struct store_item item;
    struct store_row row;

    if (cli_context_view(context, STORE_NOW, &view) == CLI_DONE &&
        store_item_find(view, id, &row, &item) == ASSAY_OK &&
        item.validity.authority != NULL &&
        store_view_validity(view, &validity) == ASSAY_OK &&
        assay_desk_next(store_view_logs(view), validity,
                        &item.validity.authority->team, &node) == ASSAY_OK) {
        cli_note("If this ledger's node is a desk node, the other desk nodes "
                 "erase the text when they next connect, and keep a hidden "
                 "copy for seven days. For other ledgers, see: assay help "
                 "erasures export");
    }
    store_view_end(view);
}

static void tell(struct cli_context *context,
                 const struct store_order_request *order,
                 const struct assay_buffer *erased)
{
    if (order->is_undo) {
        cli_note("The text can come back now, from a file or a node that has "
                 "it, unless a retraction erases it. If this ledger still had "
                 "a hidden copy, the text is restored already.");
        return;
    }
    tell_of_bytes(context, erased);
    if (!cli_cover_warn_if_local(context, &order->id)) {
        tell_of_nodes(context, &order->id);
    }
    cli_erasing_warn(context);
}

static enum cli_exit run(struct cli_context *context,
                         const struct cli_args *args)
{
    const bool is_undo = cli_args_has(args, "undo");
    struct erasing erasing = {
        .context = context,
        .order = {.takes_all = cli_choices_take_all(args), .is_undo = is_undo}};
    struct store_order_request *order = &erasing.order;
    struct assay_buffer erased = {0};
    struct cli_text reason = {
        .option = "reason",
        .hint = is_undo ? "Say why this text may come back."
                        : "Say why this text must be erased."};
    enum cli_exit code = find_record(args, &erasing);

    if (code == CLI_DONE) {
        code = cli_statement_text(context, args, &reason);
    }
    if (code == CLI_DONE) {
        order->reason = assay_bytes_of(reason.value);
        code = change(context, order, &erased);
    }
    code = cli_input_text_end(&reason, code);
    if (code == CLI_DONE) {
        tell(context, order, &erased);
    }
    if ((code == CLI_DONE || code == CLI_NO) && !is_undo) {
        cli_cover_tell_copy(context, &order->id);
    }
    assay_buffer_clear(&erased);
    return code;
}

const struct cli_command cli_cmd_erase = {
    .name = "erase",
    .sub = NULL,
    .summary = "Remove a record's text from this ledger.",
    .arguments = "RECORD",
    .positional_min = 1,
    .positional_max = 1,
    .options = options,
    .details =
        "For a court order or a privacy request. The signature stays and can "
        "still be checked, and your reason is kept. The saved copies of a page "
        "are deleted too, unless another capture uses them. This ledger won't "
        "accept the text again until you use --undo. To erase a claim is to "
        "erase its whole check. Its desk's records that arrive later are "
        "hidden, and "
        "later imports skip its article. You decide about the published parts "
        "of a split claim: "
        "a terminal asks, and a script needs an option. A claim that is erased "
        "already, or is a late edit, stands for itself unless you add "
        "--all.\n\nIf "
        "an editor of the record's desk "
        "has added this node, the desk's other nodes erase the text, too, but "
        "keep a hidden copy for seven days. Other ledgers keep it. To erase it "
        "in your other ledgers, see assay erasures. To ask all ledgers to "
        "erase it, use assay retract --erase." CLI_HELP_REMOVING,
    .example = "assay erase claim1qqqqqqqq --reason \"Court order 12/34\"",
    .run = run};
