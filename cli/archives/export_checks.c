/* SPDX-License-Identifier: Apache-2.0 */
#include "export_checks.h"

#include "../interrupt.h"
#include "../query/search_options.h"
#include "../report.h"
#include "files.h"
#include "formats/text/display.h"
#include "formats/text/json_dump.h"
#include "store/chain/version.h"
#include "store/damaged.h"
#include "store/public/export_view.h"
#include "system/temporary.h"
#include "workflow/export/claimreview.h"
#include "workflow/export/sheet.h"

#include <stdlib.h>

/* A feed's values take many times the memory of their text, so they are made
 * and written a page at a time. */
#define FEED_PAGE 64

struct output {
    struct cli_context *context;
    const struct cli_args *args;
    struct store_view *view;
    struct cli_search search;
    struct export_selection selection;
    struct assay_buffer out;
    size_t count;
    size_t without_url_count;
    enum export_rows rows;
    char room_url[ASSAY_URL_MAX + sizeof("/")];
};

/* By enum export_rows. */
static const char *const row_names[] = {"checks", "citations", "versions"};

static enum cli_exit exit_of(enum assay_err err)
{
    return err == ASSAY_OK ? CLI_DONE
                           : cli_report_err("reading the checks", err, NULL);
}

static enum cli_exit select_checks(struct output *output,
                                   const struct assay_id *team)
{
    struct cli_search *search = &output->search;
    struct search_query query = search->query;
    struct cli_watch watch;

    query.team = team;
    query.words = assay_bytes_of(cli_args_value(output->args, "search"));
    query.is_corrected = cli_args_has(output->args, "corrected");
    cli_watch_begin(&watch, "records indexed");
    store_ledger_watch(output->context->ledger, &watch.store);
    const enum assay_err err = export_selection_make(
        &output->selection, output->view, &search->asker, &query);
    store_ledger_watch(output->context->ledger, NULL);
    cli_watch_end(&watch);
    cli_interrupt_release();
    if (err != ASSAY_OK) {
        return cli_search_report_matches(search, err);
    }
    return cli_interrupt_has_come() ? CLI_INTERRUPTED : CLI_DONE;
}

static const char *why_not(struct store_view *view,
                           const struct assay_id *verdict)
{
    struct workflow_check held = {.is_public = false};

    if (store_view_by_id(view, verdict, &held.row) != ASSAY_OK ||
        workflow_check_read(view, &held) != ASSAY_OK) {
        return "or its claim has no text in this ledger";
    }
    if (held.is_withdrawn) {
        return "or its claim was withdrawn";
    }
    if (workflow_check_is_current(&held)) {
        return held.item.basis.is_stale ? "repeats a check that has changed"
                                        : "is taken down or hidden";
    }
    return held.is_replaced ? "was replaced by a newer verdict"
                            : "is not published";
}

static void report_no_markup(struct store_view *view,
                             const struct assay_id *verdict, const char *text)
{
    char name[ASSAY_ID_TEXT_MAX];
    struct assay_id current;
    struct store_row row;

    if (store_view_by_id(view, verdict, &row) == ASSAY_OK &&
        store_version_current(view, &row.record, &current) == ASSAY_OK &&
        !assay_id_equal(&current, verdict)) {
        fmt_id_short(ASSAY_ID_VERDICT, current.hash, 0, name);
        cli_report("the verdict %s, so it has no markup. For the current "
                   "version, run: assay export --claimreview %s",
                   why_not(view, verdict), name);
    } else {
        cli_report("the verdict %s, so it has no markup. See: assay show %s",
                   why_not(view, verdict), text);
    }
}

static enum cli_exit write_review(struct output *output)
{
    const char *text = cli_args_value(output->args, "claimreview");
    const struct export_review_address address = {
        .url = cli_args_value(output->args, "url")};
    struct assay_id verdict;
    json_t *review = NULL;
    enum cli_exit code =
        cli_context_record(output->view, text, ASSAY_KIND_VERDICT, &verdict);

    if (code != CLI_DONE) {
        return code;
    }
    struct store_export_view masked;
    enum assay_err err = store_export_view_begin(&masked, output->view, NULL);

    if (err == ASSAY_OK) {
        err = export_claimreview(masked.view, &verdict, &address, &review);
    }
    err = store_export_view_end(&masked, err);
    if (err == ASSAY_E_NOT_FOUND &&
        store_damaged_costs_checks(store_damaged_met(output->view))) {
        err = ASSAY_E_CORRUPT;
    }
    if (err == ASSAY_E_NOT_FOUND) {
        report_no_markup(output->view, &verdict, text);
        return CLI_REFUSED;
    }
    if (err == ASSAY_OK && json_object_get(review, "url") == NULL) {
        cli_report(
            "the verdict has no address of an article, which ClaimReview "
            "needs. Name the page that gets the markup: --url URL");
        code = CLI_REFUSED;
    } else if (err == ASSAY_OK) {
        (cli_args_has(output->args, "script")
             ? export_claimreview_script
             : export_claimreview_json)(review, &output->out);
        output->count = 1;
    }
    json_decref(review);
    return err == ASSAY_OK ? code : exit_of(err);
}

/* Moves a page's elements into a text. */
static void take_elements(struct output *output, json_t *feed,
                          struct assay_buffer *text)
{
    json_t *elements = json_object_get(feed, "dataFeedElement");

    for (size_t i = 0; i < json_array_size(elements); i++) {
        output->count++;
        output->without_url_count +=
            json_object_get(json_array_get(elements, i), "url") == NULL;
    }
    fmt_json_dump_items(elements, 1, text);
    (void)json_array_clear(elements);
}

/* The last page gives the rest, since it knows of all damage. */
static enum assay_err write_pages(struct output *output,
                                  struct store_view *view,
                                  const struct assay_id *team,
                                  struct export_feed_page *page)
{
    struct assay_buffer elements = {0};
    json_t *feed = NULL;
    enum assay_err err = ASSAY_OK;

    do {
        json_decref(feed);
        feed = NULL;
        page->after = page->next;
        err = export_datafeed(view, team, page, &feed);
        take_elements(output, feed, &elements);
    } while (err == ASSAY_OK && page->next != 0);
    if (err == ASSAY_OK) {
        export_claimreview_json(feed, &output->out);
    }
    if (err == ASSAY_OK && elements.len > 0 && !output->out.has_failed) {
        output->out.len -= strlen("]\n}\n");
        assay_buffer_add(&output->out, assay_buffer_bytes(&elements));
        assay_buffer_add(&output->out, assay_bytes_of("\n  ]\n}\n"));
    }
    assay_buffer_clear_for(&elements, &output->out);
    json_decref(feed);
    return err;
}

/* With a final slash; NULL without --url. */
static const char *room_of(struct output *output)
{
    const char *url = cli_args_value(output->args, "url");

    if (url == NULL || url[0] == '\0') {
        return NULL;
    }
    (void)snprintf(output->room_url, sizeof(output->room_url), "%s%s", url,
                   url[strlen(url) - 1] == '/' ? "" : "/");
    return output->room_url;
}

static enum cli_exit write_feed(struct output *output)
{
    struct export_feed_page page = {.selection = &output->selection,
                                    .room_url = room_of(output),
                                    .limit = FEED_PAGE};
    struct assay_id team;
    enum cli_exit code = cli_context_team(
        output->view, cli_args_value(output->args, "feed"), &team);

    if (code == CLI_DONE) {
        code = select_checks(output, &team);
    }
    if (code == CLI_DONE) {
        struct store_export_view masked;
        enum assay_err err =
            store_export_view_begin(&masked, output->view, &team);

        if (err == ASSAY_OK) {
            err = write_pages(output, masked.view, &team, &page);
        }
        code = exit_of(store_export_view_end(&masked, err));
    }
    if (code == CLI_DONE && output->without_url_count > 0) {
        cli_note("Verdicts without the address of an article: %zu. Readers of "
                 "the feed may skip these. To point them to your reading room, "
                 "add --url URL.",
                 output->without_url_count);
    }
    return code;
}

static enum cli_exit exit_of_sheet(enum assay_err err)
{
    if (err == ASSAY_E_LIMIT) {
        cli_report("a workbook can't hold so many checks. Export fewer with "
                   "--since and --until, or use --csv.");
        return CLI_REFUSED;
    }
    if (err == ASSAY_E_IO) {
        cli_report("the workbook could not be written. It needs temporary "
                   "files in %s, and /proc. See to these, or use --csv.",
                   system_temporary_parent());
        return CLI_ENVIRONMENT;
    }
    return err == ASSAY_OK
               ? CLI_DONE
               : cli_report_err("writing the spreadsheet", err, NULL);
}

static enum cli_exit write_sheet(struct output *output,
                                 const struct assay_id *teams, size_t count)
{
    struct export_sheet sheet = {.out = &output->out,
                                 .is_workbook =
                                     cli_args_has(output->args, "xlsx"),
                                 .rows = output->rows,
                                 .room_url = room_of(output)};
    enum cli_exit code = exit_of_sheet(export_sheet_begin(&sheet));

    for (size_t i = 0; code == CLI_DONE && i < count; i++) {
        code = select_checks(output, &teams[i]);
        if (code == CLI_DONE) {
            code = exit_of(export_sheet_add(&sheet, output->view, &teams[i],
                                            &output->selection));
        }
    }
    if (code == CLI_DONE) {
        code = exit_of_sheet(export_sheet_end(&sheet));
    }
    if (code == CLI_DONE && sheet.lacks_room && sheet.row_count > 0) {
        cli_note("The column assay-page has only paths, since your room's "
                 "address is not known. For whole addresses, add --url URL.");
    }
    output->count = sheet.row_count;
    export_sheet_clear(&sheet);
    return code;
}

static enum cli_exit write_rows(struct output *output)
{
    const char *name = output->context->team_option;
    struct assay_id *own = NULL;
    struct assay_id team;
    size_t count = 1;
    enum cli_exit code =
        name != NULL ? cli_context_team(output->view, name, &team)
                     : cli_context_own_teams(output->context, output->view,
                                             &own, &count);

    if (code == CLI_DONE && count == 0) {
        cli_report(
            "you are in no team. Name one with --team. See: assay team list");
        code = CLI_USAGE;
    }
    if (code == CLI_DONE) {
        code = write_sheet(output, own != NULL ? own : &team, count);
    }
    free(own);
    return code;
}

static enum cli_exit choose_rows(struct output *output, const char *name)
{
    for (size_t i = 0; i < sizeof(row_names) / sizeof(row_names[0]); i++) {
        if (name == NULL || strcmp(name, row_names[i]) == 0) {
            output->rows = (enum export_rows)i;
            return CLI_DONE;
        }
    }
    cli_report("--rows must be checks, citations or versions, not %s.", name);
    return CLI_USAGE;
}

static enum cli_exit write_checks(struct output *output)
{
    if (choose_rows(output, cli_args_value(output->args, "rows")) != CLI_DONE) {
        return CLI_USAGE;
    }
    if (cli_args_has(output->args, "claimreview")) {
        return write_review(output);
    }
    return cli_args_has(output->args, "feed") ? write_feed(output)
                                              : write_rows(output);
}

static void tell_empty(const struct output *output)
{
    const struct search_query *query = &output->selection.query;

    if (output->rows != EXPORT_CHECKS) {
        cli_note("The export is empty: no published check that passes the "
                 "filters has %s.",
                 row_names[output->rows]);
    } else if (output->selection.has_searched || query->rating != 0 ||
               query->topic.len + query->speaker.len + query->lang.len > 0 ||
               query->since_s != 0 || query->until_s != 0) {
        cli_note("The export is empty: no published check passes the filters.");
    } else {
        cli_note("The export is empty. It never has drafts, and only --csv and "
                 "--xlsx have the checks of other desks.");
    }
}

enum cli_exit cli_export_checks(struct cli_context *context,
                                const struct cli_args *args)
{
    const char *path = cli_args_value(args, "output");
    struct output output = {.context = context, .args = args};
    enum cli_exit code = cli_search_begin(&output.search, context, args);

    output.view = output.search.view;
    if (code == CLI_DONE) {
        code = write_checks(&output);
    }
    if (code == CLI_DONE) {
        code = exit_of(store_view_err(output.view));
    }
    /* A slow reader must not keep the ledger open. */
    cli_search_end(&output.search);
    export_selection_clear(&output.selection);
    if (code == CLI_DONE) {
        code = cli_files_write(path, &output.out);
    }
    if (code == CLI_DONE && output.count == 0) {
        tell_empty(&output);
    } else if (code == CLI_DONE && path != NULL) {
        const char *name = row_names[output.rows];

        cli_note("%zu %.*s%s in %s.", output.count, (int)strlen(name) - 1, name,
                 output.count == 1 ? " is" : "s are", path);
    }
    assay_buffer_clear(&output.out);
    return code;
}
