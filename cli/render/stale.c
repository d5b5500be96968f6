/* SPDX-License-Identifier: Apache-2.0 */
#include "stale.h"

#include "../report.h"
#include "origin_words.h"
#include "present/desk/page_notices.h"
#include "present/item_id.h"
#include "present/json/chain.h"
#include "steps.h"
#include "store/contents.h"
#include "store/desk/stale.h"
#include "store/public/changed_checks.h"
#include "system/array.h"
#include "system/files.h"
#include "unsettled.h"

#include <fcntl.h>
#include <stdlib.h>
#include <unistd.h>

/* Verdicts that a retraction names. */
#define NAMED_MAX 20

/* Adds to the page's last verdict which source has made it stale. */
static void add_cause(struct cli_page *page, const struct store_source *source)
{
    if (page->list == NULL) {
        cli_stale_words(&page->term, source);
        return;
    }
    fmt_doc_put(&page->doc, json_array_get(page->list, page->count - 1),
                "stale_source", present_doubt_json(&page->doc, source));
}

static void add_change(struct cli_page *page,
                       const struct store_changed_check *check)
{
    if (page->list != NULL) {
        json_t *entry = json_array_get(page->list, page->count - 1);

        fmt_doc_put_word(&page->doc, entry, "change",
                         store_check_change_name(check->change));
        fmt_doc_put_id(&page->doc, entry, "newest_wording", ASSAY_ID_CLAIM,
                       check->change != STORE_CHECK_UNCHANGED
                           ? check->wording.hash
                           : NULL);
    } else if (check->change != STORE_CHECK_UNCHANGED) {
        const struct present_inbox_item item = {
            .kind = PRESENT_INBOX_CHANGED,
            .claim = check->wording,
            .cause = store_check_change_name(check->change)};

        cli_steps_advise(page, "changed", &item);
    }
}

/* Stale verdicts and changed checks, merged: the newest first. */
struct listing {
    struct store_stale_search stale;
    struct store_row stale_row; /* The next; with an LSN of 0 at the end. */
    struct assay_buffer changed;
    size_t changed_index;
    uint64_t last_lsn;
};

static enum assay_err next_stale(struct listing *listing)
{
    const enum assay_err err =
        store_stale_next(&listing->stale, &listing->stale_row);

    if (err != ASSAY_OK) {
        listing->stale_row.lsn = 0;
    }
    return assay_allow_not_found(err);
}

/* With an LSN of 0 at the end. */
static struct store_changed_check next_changed(struct listing *listing)
{
    const struct store_changed_check *list =
        system_array_items(&listing->changed);

    for (; listing->changed_index < listing->changed.len / sizeof(*list);
         listing->changed_index++) {
        if (listing->last_lsn == 0 ||
            list[listing->changed_index].verdict_lsn < listing->last_lsn) {
            return list[listing->changed_index];
        }
    }
    return (struct store_changed_check){.verdict_lsn = 0};
}

/* ASSAY_E_NOT_FOUND at the end of the list, and of the page. */
static enum assay_err add_next(struct cli_page *page, struct listing *listing)
{
    struct store_changed_check check = next_changed(listing);
    const bool is_stale = listing->stale_row.lsn >= check.verdict_lsn;
    struct store_row row;

    if (listing->stale_row.lsn > check.verdict_lsn) {
        check =
            (struct store_changed_check){.verdict_lsn = listing->stale_row.lsn};
    }
    if (check.verdict_lsn == 0 || page->count == page->limit) {
        page->next = check.verdict_lsn != 0 ? listing->last_lsn : 0;
        return ASSAY_E_NOT_FOUND;
    }
    listing->last_lsn = check.verdict_lsn;
    enum assay_err err = store_view_by_lsn(page->view, check.verdict_lsn, &row);

    if (err == ASSAY_OK) {
        err = cli_page_add(page, &row);
    }
    if (err == ASSAY_OK) {
        add_cause(page, is_stale ? listing->stale.source : NULL);
        add_change(page, &check);
    }
    return err == ASSAY_OK && is_stale ? next_stale(listing) : err;
}

static enum assay_err fill_page(struct cli_page *page,
                                struct store_ledger *ledger,
                                const struct assay_id *teams, size_t count,
                                bool *has_stale_out)
{
    struct listing listing = {.stale = {.view = page->view,
                                        .ledger = ledger,
                                        .teams = teams,
                                        .team_count = count,
                                        .cursor_lsn = page->after},
                              .last_lsn = page->after};
    enum assay_err err =
        store_changed_checks_list(page->view, teams, count, &listing.changed);

    if (err == ASSAY_OK) {
        err = present_page_notices_suspect(&listing.stale);
    }
    if (err == ASSAY_OK) {
        err = next_stale(&listing);
    }
    while (err == ASSAY_OK) {
        err = add_next(page, &listing);
    }
    store_stale_clear(&listing.stale);
    assay_buffer_clear(&listing.changed);
    *has_stale_out = page->count > 0;
    return err == ASSAY_E_NOT_FOUND ? cli_unsettled_add(page, teams, count)
                                    : err;
}

/* ASSAY_E_NOT_FOUND if there is nothing to tell. */
static enum assay_err tell(struct cli_context *context, struct store_view *view,
                           uint64_t told_lsn)
{
    struct assay_id *own = NULL;
    struct store_row row;
    size_t count = 0;
    enum assay_err err = store_stale_find_cause(view, told_lsn);

    if (err != ASSAY_OK ||
        cli_context_own_teams(context, view, &own, &count) != CLI_DONE) {
        return err;
    }
    struct store_stale_search search = {.view = view,
                                        .ledger = context->ledger,
                                        .teams = own,
                                        .team_count = count};
    err = store_stale_next(&search, &row);
    if (search.source != NULL) {
        cli_note("A verdict of your team rests on a source that has changed or "
                 "was withdrawn. See: assay list stale");
    } else if (err == ASSAY_OK) {
        cli_note("A verdict of your team rests on a check that was replaced or "
                 "withdrawn. See: assay list stale");
    }
    store_stale_clear(&search);
    free(own);
    return err;
}

/* In the ledger's folder: the LSN up to which its owner was told. */
static int open_told(struct store_ledger *ledger)
{
    struct stat status;
    int folder = open(store_ledger_dir(ledger), O_DIRECTORY | O_CLOEXEC);
    int fd = -1;

    if (folder >= 0 && fstat(folder, &status) == 0 &&
        status.st_uid == geteuid()) {
        fd = openat(folder, STORE_PATH_TOLD_STALE,
                    O_RDWR | O_CREAT | O_NOFOLLOW | O_CLOEXEC,
                    S_IRUSR | S_IWUSR);
    }
    system_files_close(folder);
    return fd;
}

enum cli_exit cli_stale_list(struct cli_context *context,
                             const struct cli_args *args,
                             struct store_view *view)
{
    struct assay_id *own = NULL;
    struct assay_id team;
    struct cli_page page;
    size_t count = 1;
    bool has_stale = false;
    enum cli_exit code =
        context->team_option != NULL
            ? cli_context_team(view, context->team_option, &team)
            : cli_context_own_teams(context, view, &own, &count);

    if (code == CLI_DONE) {
        code = cli_page_begin(&page, view, args, context->json);
    }
    if (code == CLI_DONE) {
        page.if_empty =
            "No verdict rests on a check or source that has changed.";
        code = cli_page_end(&page,
                            fill_page(&page, context->ledger,
                                      own != NULL ? own : &team, count,
                                      &has_stale),
                            "assay-list/1");
    }
    if (code == CLI_DONE && has_stale && !context->json) {
        cli_note("Read what has changed with \"assay chain CLAIM\". Then edit "
                 "your verdict as assay inbox says, or withdraw it.");
    }
    free(own);
    return code;
}

void cli_stale_tell(struct cli_context *context)
{
    struct store_view *view = NULL;
    uint64_t lsn = 0;
    int fd = context->ledger != NULL && cli_is_terminal(stderr)
                 ? open_told(context->ledger)
                 : -1;

    if (fd >= 0 && pread(fd, &lsn, sizeof(lsn), 0) >= 0 &&
        store_view_begin(context->ledger, STORE_NOW, &view) == ASSAY_OK &&
        lsn != store_view_last_lsn(view)) {
        const uint64_t last = store_view_last_lsn(view);
        /* A restored ledger may be shorter than the one that was told of. */
        enum assay_err err = tell(context, view, lsn < last ? lsn : 0);

        if (err == ASSAY_OK || err == ASSAY_E_NOT_FOUND) {
            (void)!pwrite(fd, &last, sizeof(last), 0);
        }
    }
    store_view_end(view);
    system_files_close(fd);
}

void cli_stale_name(struct cli_context *context, struct store_view *view,
                    const struct assay_id *team, uint64_t after_lsn)
{
    struct store_stale_search search = {.view = view,
                                        .ledger = context->ledger,
                                        .teams = team,
                                        .team_count = 1};
    char verdict[ASSAY_ID_TEXT_MAX];
    char claim[ASSAY_ID_TEXT_MAX];
    struct store_row cause;
    struct store_row row;
    size_t count = 0;

    while (store_stale_next(&search, &row) == ASSAY_OK) {
        if (search.source == NULL ||
            store_view_by_id(view, &search.source->doubt_by, &cause) !=
                ASSAY_OK ||
            cause.lsn <= after_lsn) {
            continue;
        }
        if (count++ == NAMED_MAX) {
            cli_note("It makes more verdicts stale. Afterwards, see: assay "
                     "list stale");
            break;
        }
        fmt_id_short(ASSAY_ID_VERDICT, row.record.id.hash, 0, verdict);
        fmt_id_short(ASSAY_ID_CLAIM,
                     assay_record_about(&row.record, ASSAY_REL_ON)->hash, 0,
                     claim);
        cli_note("This makes %s on %s stale. Its rating stays.", verdict,
                 claim);
    }
    store_stale_clear(&search);
}
