/* SPDX-License-Identifier: Apache-2.0 */
#include "../archives/approve_import.h"
#include "../render/paging.h"
#include "../team_option.h"
#include "store/desk/imports.h"
#include "store/lists.h"

/* Adds a record, or notes where the next page begins and ends the walk. */
static enum assay_err add(struct cli_page *page, struct store_row *row)
{
    if (page->count == page->limit) {
        page->next = page->after;
        return ASSAY_E_NOT_FOUND;
    }
    page->after = row->lsn;
    return cli_page_add(page, row);
}

static enum assay_err add_imports(struct cli_page *page,
                                  const struct cli_team_filter *filter)
{
    const struct store_list_query query = {.list = STORE_LIST_KIND,
                                           .kind = ASSAY_KIND_IMPORT,
                                           .newest_first = true};
    struct store_row row;
    uint64_t cursor = page->after;
    enum assay_err err = ASSAY_OK;

    page->if_empty = "No imports. See: assay help import";
    while (err == ASSAY_OK) {
        bool passes = false;

        err = store_list_next(page->view, &query, &cursor, &row);
        if (err == ASSAY_OK) {
            err = cli_team_filter_passes(filter, page->view, &row.record,
                                         &passes);
        }
        if (passes) {
            err = add(page, &row);
        }
    }
    return err;
}

static enum assay_err add_checks(struct cli_page *page,
                                 const struct assay_id *id)
{
    struct store_row import;
    struct store_row row;
    enum assay_err err = store_view_by_id(page->view, id, &import);

    if (err == ASSAY_OK) {
        row = import;
    }
    while (err == ASSAY_OK) {
        err = store_import_step(page->view, &import.record, &row);
        if (err == ASSAY_OK && (page->after == 0 || row.lsn < page->after) &&
            store_import_is_check(&row.record)) {
            err = add(page, &row);
        }
    }
    return err;
}

static enum cli_exit run(struct cli_context *context,
                         const struct cli_args *args)
{
    const char *text = cli_args_positional(args, 0);
    struct store_view *view = NULL;
    struct cli_team_filter filter;
    struct cli_page page;
    struct assay_id id;
    enum cli_exit code = cli_context_view(context, STORE_NOW, &view);

    if (code == CLI_DONE && text != NULL) {
        code = cli_context_record(view, text, ASSAY_KIND_IMPORT, &id);
    } else if (code == CLI_DONE) {
        code = cli_team_filter_read(context, view, &filter);
    }
    if (code == CLI_DONE) {
        code = cli_page_begin(&page, view, args, context->json);
    }
    if (code == CLI_DONE) {
        code = cli_page_end(&page,
                            text != NULL ? add_checks(&page, &id)
                                         : add_imports(&page, &filter),
                            "assay-list/1");
    }
    store_view_end(view);
    if (code == CLI_DONE && text != NULL) {
        (void)fflush(stdout);
        code = cli_import_name_gone(context, &id);
    }
    return code;
}

static const struct cli_option options[] = {
    {"limit", "N", "show at most N entries (default: 50)", false, false},
    {"after", "LSN", "continue after the previous page", false, false},
    {0},
};

const struct cli_command cli_cmd_imports_list = {
    .name = "imports",
    .sub = "list",
    .team = CLI_TEAM_HEEDED,
    .summary = "List the imports of fact checks, the newest first.",
    .arguments = "",
    .options = options,
    .details = "\"assay endorse\", \"assay publish\" and \"assay retract\" "
               "take the id of an import, and act on all its checks.",
    .example = "assay imports list",
    .run = run,
};

const struct cli_command cli_cmd_imports_show = {
    .name = "imports",
    .sub = "show",
    .team = CLI_TEAM_NEEDLESS,
    .summary = "List the checks of one import.",
    .arguments = "RECORD",
    .positional_min = 1,
    .positional_max = 1,
    .options = options,
    .details = "To leave a check out of an import that waits for approval, "
               "withdraw it first with \"assay retract\". The command names "
               "the waiting checks whose articles are gone from the website.",
    .example = "assay imports show record1qqqqqqqq",
    .run = run,
};
