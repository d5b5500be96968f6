/* SPDX-License-Identifier: Apache-2.0 */
#include "../render/logs.h"
#include "../team_option.h"
#include "../write/input.h"
#include "store/damaged.h"

static enum cli_exit take_whose(struct cli_context *context,
                                struct store_view *view, const char *text,
                                struct cli_whose *whose)
{
    struct store_key_info info;

    if (assay_id_parse(assay_bytes_of(text), &whose->key, NULL) == ASSAY_OK) {
        whose->is_key = whose->key.type == ASSAY_ID_KEY;
    } else if (store_keyring_find(context->ledger, text, &info) == ASSAY_OK) {
        whose->is_key = true;
        whose->key = (struct assay_id_prefix){.type = ASSAY_ID_KEY,
                                              .bit_count = 8 * ASSAY_KEY_SIZE};
        memcpy(whose->key.bytes, info.key.bytes, ASSAY_KEY_SIZE);
    }
    return whose->is_key ? CLI_DONE
                         : cli_context_team(view, text, &whose->team);
}

/* Everything here, the newest first. */
static enum assay_err write_all(struct cli_page *page,
                                const struct cli_team_filter *filter,
                                uint64_t since_s)
{
    uint64_t lsn = store_view_last_lsn(page->view);
    struct store_row row;
    enum assay_err err = ASSAY_OK;

    if (page->after > 0 && page->after <= lsn) {
        lsn = page->after - 1;
    }
    while (err == ASSAY_OK && lsn > 0 && page->count < page->limit) {
        bool passes = false;

        err = store_readable_by_lsn(page->view, lsn, &row);
        if (err == ASSAY_OK && row.received_s < since_s) {
            break;
        }
        if (err == ASSAY_OK) {
            err = cli_team_filter_passes(filter, page->view, &row.record,
                                         &passes);
        }
        if (passes) {
            err = cli_page_add(page, &row);
        }
        /* A repaired ledger may have gaps. */
        err = err == ASSAY_E_NOT_FOUND ? ASSAY_OK : err;
        lsn--;
    }
    const bool is_at_since =
        store_readable_by_lsn(page->view, lsn, &row) == ASSAY_OK &&
        row.received_s < since_s;

    page->next = lsn > 0 && !is_at_since ? lsn + 1 : 0;
    return err;
}

static enum cli_exit run(struct cli_context *context,
                         const struct cli_args *args)
{
    const char *text = cli_args_positional(args, 0);
    const char *since = cli_args_value(args, "since");
    uint64_t since_s = 0;
    struct cli_whose whose = {0};
    struct cli_team_filter filter;
    struct cli_page page;
    struct store_view *view = NULL;
    enum cli_exit code = cli_context_view(context, STORE_NOW, &view);

    if (code == CLI_DONE && since != NULL) {
        code = cli_input_time(since, &since_s);
    }
    if (code == CLI_DONE && text != NULL) {
        code = take_whose(context, view, text, &whose);
    } else if (code == CLI_DONE) {
        code = cli_team_filter_read(context, view, &filter);
    }
    if (code == CLI_DONE) {
        code = cli_page_begin(&page, view, args, context->json);
        if (code == CLI_DONE && text != NULL) {
            code = cli_logs_show(&page, &whose, since_s);
        } else if (code == CLI_DONE) {
            code = cli_page_end(&page, write_all(&page, &filter, since_s),
                                "assay-log/1");
        }
    }
    store_view_end(view);
    return code;
}

static const struct cli_option options[] = {
    {"since", "TIME",
     "only records that arrived here from this time on, such as yesterday, 2h "
     "or 2025-10-09",
     false, false},
    {"limit", "N", "records per page (default: 50)", false, false},
    {"after", "N", "show the next page; the last line of a page gives N", false,
     false},
    {0},
};

const struct cli_command cli_cmd_log = {
    .name = "log",
    .lists_texts = true,
    .team = CLI_TEAM_HEEDED,
    .summary = "List all records, or those of one key or team.",
    .arguments = "[KEY|TEAM]",
    .positional_min = 0,
    .positional_max = 1,
    .options = options,
    .details =
        "Without an argument, it lists all records, the newest arrivals "
        "first; with --team, only that team's.\n\nWith a key (a name from "
        "assay key list, or key1...) or a "
        "team (team1... or its exact name), it lists what each member signed, "
        "in order. A log is marked as forked if its key was used in two "
        "places, and as frozen if that happened too often.",
    .example = "assay log --limit 20",
    .run = run,
};
