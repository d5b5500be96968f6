/* SPDX-License-Identifier: Apache-2.0 */
#include "../erasing.h"
#include "../report.h"
#include "../write/statement.h"
#include "../write/targets.h"

#include "../write/covers.h"
#include "../write/orders.h"
#include "protocol/rules/holding.h"
#include "store/captures/captures.h"
#include "store/fact_check/parts.h"
#include "store/handle.h"
#include "store/write/erase_aside.h"
#include "store/write/erase_list.h"
#include "workflow/import/erasure_marks.h"

#include <stdlib.h>

static const struct cli_option options[] = {
    {"reason", "TEXT",
     "the reason (- reads standard input; without it, an editor opens)", false,
     false},
    {"all", NULL, "also erase the records that belong to it", false, false},
    {"undo", NULL, "lift your erasure, so that the text can come back", false,
     false},
    CLI_EFFECT_OPTIONS,
    {NULL, NULL, NULL, false, false}};

static bool applies(const void *args, struct store_view *view,
                    const struct store_item *item)
{
    const bool is_erased =
        item->body == STORE_BODY_ERASED && !item->erasure.has_by;

    if (cli_args_has(args, "undo")) {
        return is_erased;
    }
    return !is_erased ||
           store_erase_aside_has(store_view_ledger(view), &item->id);
}

static bool is_same_order(struct store_view *view, const struct assay_id *a,
                          const struct assay_id *b)
{
    struct store_erased of_a;
    struct store_erased of_b;

    return store_erased_get(view, a, &of_a) == ASSAY_OK &&
           store_erased_get(view, b, &of_b) == ASSAY_OK &&
           of_a.order == of_b.order && of_a.at_s == of_b.at_s &&
           assay_bytes_equal(of_a.reason, of_b.reason);
}

static void drop_target(struct cli_targets *targets, const struct assay_id *id)
{
    size_t kept = 0;

    for (size_t i = 0; i < targets->count; i++) {
        if (!assay_id_equal(&targets->ids[i], id)) {
            targets->ids[kept++] = targets->ids[i];
        }
    }
    targets->count = kept;
}

/* An earlier version that was erased by itself needs an undo of its own. */
static enum assay_err keep_separate_orders(struct store_view *view,
                                           struct cli_targets *targets)
{
    struct assay_id version = targets->named;
    enum assay_err err = ASSAY_OK;

    while ((err = store_parts_move_to_mended(view, &version)) == ASSAY_OK) {
        if (!is_same_order(view, &targets->named, &version)) {
            drop_target(targets, &version);
        }
    }
    return assay_allow_not_found(err);
}

static enum cli_exit find_targets(struct cli_context *context,
                                  const struct cli_args *args,
                                  struct cli_targets *targets)
{
    const char *text = cli_args_positional(args, 0);
    struct store_view *view = NULL;
    enum cli_exit code = cli_builder_view(context, &view);

    if (code == CLI_DONE) {
        code = cli_context_record(view, text, 0, &targets->named);
    }
    if (code == CLI_DONE) {
        code =
            cli_targets_find(context, targets, view, cli_args_has(args, "all"));
    }
    if (code == CLI_DONE && cli_args_has(args, "undo")) {
        code = cli_context_err(context, keep_separate_orders(view, targets));
    }
    store_view_end(view);
    if (code != CLI_DONE || targets->count > 0) {
        return code;
    }
    if (cli_args_has(args, "undo")) {
        cli_report("%s was not erased with assay erase, so there is nothing to "
                   "undo. See: assay erasures list",
                   text);
    } else {
        cli_report("the text of %s was already erased.", text);
    }
    return CLI_NO;
}

static enum assay_err erase(struct store_batch *batch,
                            const struct assay_id *id,
                            enum store_order_reach reach,
                            struct assay_bytes reason)
{
    struct assay_buffer stored = {0};
    enum assay_err err =
        cli_order_reason(store_batch_view(batch), id, reach, reason, &stored);

    if (err == ASSAY_OK) {
        err = import_marks_leave(batch, id);
    }
    if (err == ASSAY_OK) {
        err = store_batch_erase(batch, id, NULL, assay_buffer_bytes(&stored));
    }
    assay_buffer_clear(&stored);
    return err;
}

/* A claim that was erased alone keeps its order, which has to reach further. */
static enum assay_err widen_order(struct store_batch *batch,
                                  const struct assay_id *id)
{
    struct store_view *view = store_batch_view(batch);
    struct assay_buffer stored = {0};
    struct store_erased order;
    enum assay_err err = store_erased_get(view, id, &order);

    if (err != ASSAY_OK || order.order != STORE_ORDER_ERASE) {
        return err;
    }
    const struct store_order_terms terms = store_order_terms_read(order.reason);

    if (terms.reach == STORE_ORDER_WORDINGS) {
        err = cli_order_reason(view, id, STORE_ORDER_RECORDS, terms.reason,
                               &stored);
        order.reason = assay_buffer_bytes(&stored);
        order.at_s++;
        err = err == ASSAY_OK ? store_erase_list_take(batch, &order) : err;
    }
    assay_buffer_clear(&stored);
    return err;
}

static enum cli_exit change(struct cli_context *context,
                            const struct cli_targets *targets,
                            const struct cli_args *args,
                            struct assay_bytes reason)
{
    const bool is_undo = cli_args_has(args, "undo");
    const enum store_order_reach reach =
        cli_args_has(args, "all") ? STORE_ORDER_RECORDS : STORE_ORDER_WORDINGS;
    struct store_batch *batch = NULL;
    enum assay_err err = ASSAY_OK;
    enum cli_exit code = cli_context_batch(context, &batch);

    if (code != CLI_DONE) {
        return code;
    }
    for (size_t i = 0; i < targets->count && err == ASSAY_OK; i++) {
        err = is_undo ? store_erase_list_lift(batch, &targets->ids[i], reason)
                      : erase(batch, &targets->ids[i], reach, reason);
        err = err == ASSAY_E_EXISTS ? ASSAY_OK : err; /* Done meanwhile. */
    }
    if (err == ASSAY_OK && !is_undo && reach == STORE_ORDER_RECORDS) {
        err = widen_order(batch, &targets->named);
    }
    return cli_context_batch_end(context, batch, cli_context_err(context, err));
}

/* Bytes go with the body once that is durable, where they can. */
static void tell_of_bytes(struct cli_context *context,
                          const struct cli_targets *targets)
{
    struct store_view *view = NULL;
    struct store_erased entry;
    bool is_left = false;

    if (cli_context_view(context, STORE_NOW, &view) != CLI_DONE) {
        return;
    }
    for (size_t i = 0; i < targets->count && !is_left; i++) {
        is_left =
            store_erased_get(view, &targets->ids[i], &entry) == ASSAY_OK &&
            entry.has_page && store_captures_has(context->ledger, entry.page);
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
                 "copy for seven days. For other ledgers, and nodes with "
                 "0.1.0, see: assay help erasures export");
    }
    store_view_end(view);
}

static void tell(struct cli_context *context, const struct cli_targets *targets,
                 bool is_undo)
{
    if (is_undo) {
        cli_note("The text can come back now, from a file or a node that has "
                 "it, unless a retraction erases it. If this ledger still had "
                 "a hidden copy, the text is restored already.");
        return;
    }
    tell_of_bytes(context, targets);
    if (!cli_cover_warn_if_local(context, &targets->named)) {
        tell_of_nodes(context, &targets->named);
    }
    cli_erasing_warn(context);
}

static enum cli_exit run(struct cli_context *context,
                         const struct cli_args *args)
{
    const bool is_undo = cli_args_has(args, "undo");
    struct cli_targets targets = {.applies = applies, .context = args};
    struct cli_text reason = {
        .option = "reason",
        .hint = is_undo ? "Say why this text may come back."
                        : "Say why this text must be erased."};
    enum cli_exit code = find_targets(context, args, &targets);

    if (code == CLI_DONE) {
        code = cli_statement_text(context, args, &reason);
    }
    if (code == CLI_DONE && !is_undo && !cli_args_has(args, "all")) {
        code = cli_cover_spare_successors(context, &targets.named);
    }
    if (code == CLI_DONE) {
        code = change(context, &targets, args, assay_bytes_of(reason.value));
    }
    code = cli_input_text_end(&reason, code);
    if (code == CLI_DONE) {
        tell(context, &targets, is_undo);
    }
    if ((code == CLI_DONE || code == CLI_NO) && !is_undo) {
        cli_cover_tell_copy(context, &targets.named);
    }
    free(targets.ids);
    return code;
}

const struct cli_command cli_cmd_erase = {
    .name = "erase",
    .sub = NULL,
    .team = CLI_TEAM_IGNORED,
    .summary = "Remove a record's text from this ledger.",
    .arguments = "RECORD",
    .positional_min = 1,
    .positional_max = 1,
    .options = options,
    .details =
        "For a court order or a privacy request. The signature stays and can "
        "still be checked, and your reason is kept. The saved copies of a page "
        "are deleted too, unless another capture uses them. This ledger won't "
        "accept the text again until you use --undo. Later wordings of a claim "
        "are hidden, with --all also its desk's records that arrive later, and "
        "later imports skip its article.\n\nIf an editor of the record's desk "
        "has added this node, the desk's other nodes erase the text, too, but "
        "keep a hidden copy for seven days. Other ledgers keep it. To erase it "
        "in your other ledgers, see assay erasures. To ask all ledgers to "
        "erase it, use assay retract --erase.",
    .example = "assay erase claim1qqqqqqqq --reason \"Court order 12/34\"",
    .run = run};
