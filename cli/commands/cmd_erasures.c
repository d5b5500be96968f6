/* SPDX-License-Identifier: Apache-2.0 */
/* assay erasures: the list of erasures, shown and moved between ledgers. */
#include "../erasing.h"
#include "../output_file.h"
#include "../render/json.h"
#include "../report.h"
#include "../restored.h"
#include "../terminal/term.h"
#include "formats/text/display.h"
#include "store/erasure/notes.h"
#include "store/order_terms.h"
#include "store/transfer/upgrade.h"
#include "store/write/erase_aside.h"

#include <inttypes.h>

/* An entry of the list, with what this ledger has of its record. */
struct shown {
    struct store_erased entry;
    enum assay_id_type type;
    bool is_held;
    bool has_sender;
    struct store_aside_sender sender;
    uint64_t aside_until_s; /* 0: nothing lies aside. */
};

static enum cli_exit read_own(struct cli_context *context,
                              struct store_view **view_out,
                              struct store_erasures *list)
{
    enum cli_exit code = cli_context_view(context, STORE_NOW, view_out);
    enum assay_err err =
        code == CLI_DONE ? store_erasures_of_view(list, *view_out) : ASSAY_OK;

    if (code == CLI_DONE && err == ASSAY_OK) {
        err = store_upgrade_find_erasures(list, *view_out);
    }
    return err == ASSAY_OK ? code
                           : cli_report_err("reading the erasures", err, NULL);
}

static void look_up(struct cli_context *context, struct store_view *view,
                    struct shown *shown)
{
    struct store_erasure erasure;
    struct store_row row;

    shown->is_held = store_view_by_id(view, &shown->entry.id, &row) == ASSAY_OK;
    shown->type =
        assay_id_type_of_kind(shown->is_held ? row.record.payload.kind : 0);
    shown->aside_until_s = 0;
    shown->has_sender = false;
    if (shown->is_held &&
        store_erase_aside_has(context->ledger, &shown->entry.id) &&
        store_view_erasure(view, row.lsn, &erasure) == ASSAY_OK) {
        if (!erasure.has_by &&
            store_erase_aside_sender(context->ledger, &shown->entry.id,
                                     &shown->sender) == ASSAY_OK) {
            erasure.at_s = shown->sender.at_s;
            shown->has_sender =
                !assay_key_equal(&shown->sender.node, &(struct assay_key){{0}});
        }
        shown->aside_until_s = erasure.at_s + STORE_ERASE_ASIDE_S;
    }
}

static void put_time(struct cli_term *term, const char *label, uint64_t time_s)
{
    cli_dot(term);
    cli_put(term, CLI_PLAIN, label);
    cli_put_time(term, CLI_PLAIN, time_s);
}

static void write_entry(struct cli_term *term, const struct shown *shown)
{
    static const char *const labels[] = {
        [STORE_ORDER_NONE] = "erased ",
        [STORE_ORDER_ERASE] = "erased by the operator ",
        [STORE_ORDER_LIFT] = "erasure undone by the operator "};
    const struct store_erased *entry = &shown->entry;
    char id[ASSAY_ID_TEXT_MAX];

    cli_put_id(term, CLI_BOLD, shown->type, entry->id.hash, 0);
    cli_put(term, CLI_PLAIN, shown->is_held ? "" : " (not stored here)");
    put_time(term, labels[entry->order], entry->at_s);
    if (shown->has_sender) {
        fmt_id_short(ASSAY_ID_NODE, shown->sender.node.bytes, 0, id);
        cli_dot(term);
        cli_putf(term, CLI_PLAIN, "sent by %s", id);
    }
    if (entry->has_by) {
        fmt_id_short(ASSAY_ID_RECORD, entry->by.hash, 0, id);
        cli_dot(term);
        cli_putf(term, CLI_PLAIN, "retracted by %s", id);
    }
    cli_end(term);
    cli_node_begin(term, true);
    cli_put_text(term, CLI_PLAIN, store_order_terms_read(entry->reason).reason,
                 CLI_LINE);
    if (shown->aside_until_s > 0) {
        put_time(term, "kept aside until ", shown->aside_until_s);
    }
    cli_end(term);
    cli_node_end(term);
}

static json_t *entry_of(struct fmt_doc *doc, const struct shown *shown)
{
    static const char *const orders[] = {[STORE_ORDER_ERASE] = "erase",
                                         [STORE_ORDER_LIFT] = "undo"};
    const struct store_erased *entry = &shown->entry;
    json_t *object = fmt_doc_object(doc);

    fmt_doc_put_id(doc, object, "id", shown->type, entry->id.hash);
    fmt_doc_put_bool(doc, object, "is_held", shown->is_held);
    fmt_doc_put_word(doc, object, "order", orders[entry->order]);
    fmt_doc_put_id(doc, object, "by", ASSAY_ID_RECORD,
                   entry->has_by ? entry->by.hash : NULL);
    fmt_doc_put_time(doc, object, "at", entry->at_s);
    fmt_doc_put_text(doc, object, "reason",
                     store_order_terms_read(entry->reason).reason);
    if (shown->aside_until_s > 0) {
        fmt_doc_put_time(doc, object, "aside_until", shown->aside_until_s);
    } else {
        fmt_doc_put_null(doc, object, "aside_until");
    }
    fmt_doc_put_id(doc, object, "sent_by", ASSAY_ID_NODE,
                   shown->has_sender ? shown->sender.node.bytes : NULL);
    return object;
}

static enum cli_exit print_json(struct cli_context *context,
                                struct store_view *view,
                                const struct store_erasures *list)
{
    struct fmt_doc doc = {false};
    json_t *document = fmt_doc_begin(&doc, "assay-erasures/1");
    json_t *entries = fmt_doc_list(&doc);
    struct shown shown;

    for (size_t at = 0; store_erasures_next(list, &at, &shown.entry);) {
        look_up(context, view, &shown);
        fmt_doc_add(&doc, entries, entry_of(&doc, &shown));
    }
    fmt_doc_put(&doc, document, "erasures", entries);
    return cli_doc_print(&doc, document);
}

static enum cli_exit print_text(struct cli_context *context,
                                struct store_view *view,
                                const struct store_erasures *list)
{
    struct cli_term term;
    struct shown shown;

    if (list->len == 0) {
        cli_note("Nothing was erased in this ledger.");
    }
    cli_term_open(&term, stdout, NULL);
    for (size_t at = 0; store_erasures_next(list, &at, &shown.entry);) {
        look_up(context, view, &shown);
        write_entry(&term, &shown);
    }
    cli_term_close(&term);
    return CLI_DONE;
}

static enum cli_exit run_list(struct cli_context *context,
                              const struct cli_args *args)
{
    struct store_erasures list = {NULL, 0, 0};
    struct store_view *view = NULL;
    enum cli_exit code = read_own(context, &view, &list);

    (void)args;
    if (code == CLI_DONE) {
        code = context->json ? print_json(context, view, &list)
                             : print_text(context, view, &list);
    }
    store_view_end(view);
    store_erasures_clear(&list);
    return code;
}

static enum cli_exit run_export(struct cli_context *context,
                                const struct cli_args *args)
{
    struct store_erasures list = {NULL, 0, 0};
    struct store_view *view = NULL;
    struct cli_output_file file;
    enum cli_exit code = read_own(context, &view, &list);

    if (code == CLI_DONE) {
        code = cli_context_err(
            context,
            store_erasures_add_notes(&list, view, STORE_BY_ERASURES_EXPORT));
    }
    store_view_end(view);
    if (code == CLI_DONE) {
        code = cli_output_file_open(&file, cli_args_positional(args, 0));
    }
    if (code == CLI_DONE) {
        code =
            cli_output_file_finish(&file, store_erasures_write(&list, file.fd));
    }
    store_erasures_clear(&list);
    return code;
}

static enum cli_exit take(struct cli_context *context,
                          const struct store_erasures *list)
{
    struct store_stats before;
    struct store_stats after;
    enum assay_err err = store_ledger_stats(context->ledger, &before);

    if (err == ASSAY_OK) {
        err = store_tidy_take(context->ledger, list, context->now_s);
    }
    if (err == ASSAY_OK) {
        err = store_ledger_stats(context->ledger, &after);
    }
    if (err != ASSAY_OK) {
        return cli_context_err(context, err);
    }
    cli_note("Erased texts in this ledger: %" PRIu64 " before, %" PRIu64
             " now. See: assay erasures list",
             before.erased, after.erased);
    cli_restored_tell_takedowns(context, list);
    cli_erasing_warn(context);
    return CLI_DONE;
}

static enum cli_exit run_import(struct cli_context *context,
                                const struct cli_args *args)
{
    struct store_erasures list = {NULL, 0, 0};
    enum cli_exit code = cli_erasing_read(cli_args_positional(args, 0), &list);

    if (code == CLI_DONE) {
        code = cli_context_open(context, STORE_WRITE);
    }
    if (code == CLI_DONE) {
        code = take(context, &list);
    }
    store_erasures_clear(&list);
    return code;
}

const struct cli_command cli_cmd_erasures_export = {
    .name = "erasures",
    .sub = "export",
    .summary = "Write the list of erasures to a file.",
    .arguments = "FILE",
    .positional_min = 1,
    .positional_max = 1,
    .details = "The file has ids, times and your reasons, but no erased text. "
               "It also says what is hidden. "
               "Keep it with your backups, for assay restore --erasures.",
    .example = "assay erasures export erasures.list",
    .run = run_export,
};

const struct cli_command cli_cmd_erasures_import = {
    .name = "erasures",
    .sub = "import",
    .summary = "Erase here what was erased in another ledger.",
    .arguments = "FILE",
    .positional_min = 1,
    .positional_max = 1,
    .details = "FILE is a list from assay erasures export, a backup, or a "
               "ledger's folder. The list also applies to records that arrive "
               "later, and hides what the other ledger had hidden. A list is "
               "not signed: import only your own.",
    .example = "assay erasures import erasures.list",
    .run = run_import,
};

const struct cli_command cli_cmd_erasures_list = {
    .name = "erasures",
    .sub = "list",
    .summary = "List what was erased in this ledger, and why.",
    .arguments = "",
    .example = "assay erasures list",
    .run = run_list,
};
