/* SPDX-License-Identifier: Apache-2.0 */
#include "erasing.h"

#include "bucket.h"
#include "report.h"
#include "search/index/maintenance.h"
#include "store/contents.h"
#include "store/erasure/hidden_list.h"
#include "store/handle.h"
#include "store/transfer/upgrade.h"
#include "store/transfer/whole.h"
#include "system/library.h"
#include "system/listing.h"
#include "system/lock.h"
#include "workflow/website/tidy.h"

#include <fcntl.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

#define OLD_DATABASE (&STORE_PATH_DAMAGED[sizeof(STORE_PATH_DB)])

static void tidy(struct cli_context *context, enum store_tidy_mode mode)
{
    enum assay_err err = store_tidy(context->ledger, mode, context->now_s);
    const enum assay_err index_err = search_index_wipe(context->ledger);
    const enum assay_err websites_err = website_wipe(context->ledger);

    err = err == ASSAY_OK ? index_err : err;
    err = err == ASSAY_OK ? websites_err : err;

    if (err == ASSAY_E_BUSY) {
        cli_note("Erased text is no longer shown or sent, but it is still on "
                 "the disk, because another program is reading the ledger. "
                 "A running node tries again by itself. Otherwise, when that "
                 "program has ended, run: assay check");
    } else if (err != ASSAY_OK) {
        cli_note("Erased text may still be on the disk (%s). To try again: "
                 "assay check",
                 system_library_phrase(err));
    }
}

/* Commands share a lock on the folder while they tidy. One that has erased
 * nothing leaves the work to those that are at it. */
void cli_erasing_finish(struct cli_context *context)
{
    const struct store_ledger *ledger = context->ledger;

    if (ledger == NULL || !store_ledger_is_writable(ledger)) {
        return;
    }
    const int folder = store_ledger_dir_fd(ledger);
    if (store_ledger_has_erased(ledger) ||
        system_lock_try(folder, SYSTEM_LOCK_EXCLUSIVE) != ASSAY_E_BUSY) {
        (void)system_lock_try(folder, SYSTEM_LOCK_SHARED);
        tidy(context, STORE_TIDY_DUE);
        system_lock_release(folder);
    } else {
        (void)cli_context_err(
            context, store_hidden_list_update(context->ledger, context->now_s));
    }
    if (store_ledger_has_erased(ledger) ||
        store_ledger_has_bucket_deletions(ledger)) {
        cli_bucket_delete(context->ledger);
    }
}

static void close_ledger(struct cli_context *context)
{
    store_ledger_close(context->ledger);
    context->ledger = NULL;
}

void cli_erasing_enforce(struct cli_context *context)
{
    if (cli_context_open(context, STORE_READ) == CLI_DONE &&
        (store_upgrade_is_due(context->ledger) ||
         store_tidy_is_due(context->ledger, STORE_TIDY_ALL, context->now_s))) {
        char *folder = cli_context_folder(context);

        close_ledger(context);
        /* A ledger on read-only media stays as it is. */
        if (folder != NULL &&
            store_ledger_open(folder, STORE_WRITE, &context->ledger, NULL) ==
                ASSAY_OK) {
            /* The first release's erasures enter the list with it. */
            (void)cli_context_err(
                context, store_upgrade(context->ledger, context->now_s));
            tidy(context, STORE_TIDY_ALL);
            cli_bucket_delete(context->ledger);
        }
        free(folder);
    }
    close_ledger(context);
}

/* The database may be why there is a restore, and the lists are for that case.
 */
static enum assay_err read_ledger(int folder, struct store_erasures *list)
{
    enum assay_err hidden =
        store_erasures_of_backup(list, folder, STORE_PATH_DATA);
    const enum assay_err err =
        store_erasures_of_path(list, folder, STORE_PATH_ERASURES);

    if (hidden != ASSAY_OK && hidden != ASSAY_E_FULL) {
        hidden = store_erasures_of_path(list, folder, STORE_PATH_HIDDEN);
    }
    if (hidden == ASSAY_OK) {
        return assay_allow_not_found(err);
    }
    return hidden == ASSAY_E_NOT_FOUND ? err : hidden;
}

static enum assay_err read_any(const char *path, struct store_erasures *list)
{
    const int folder = open(path, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    enum assay_err err = ASSAY_E_NOT_FOUND;

    if (folder >= 0) {
        err = store_whole_erasures(path, list);
        err = err == ASSAY_E_NOT_FOUND ? read_ledger(folder, list) : err;
        (void)close(folder);
    }
    return err == ASSAY_E_NOT_FOUND
               ? store_erasures_of_path(list, AT_FDCWD, path)
               : err;
}

enum cli_exit cli_erasing_read(const char *path, struct store_erasures *list)
{
    const enum assay_err err = read_any(path, list);

    if (err == ASSAY_OK) {
        return CLI_DONE;
    }
    if (err == ASSAY_E_NOT_FOUND) {
        cli_report("there is no list of erasures at %s. Nothing was changed.",
                   path);
    } else if (err == ASSAY_E_CORRUPT) {
        cli_report("%s is damaged, or is neither a backup nor a list of "
                   "erasures. Nothing was changed.",
                   path);
    } else if (err == ASSAY_E_FULL) {
        cli_report(
            "a temporary copy of the database of %s can't be made. Nothing was "
            "changed. Set TMPDIR to a folder with room for it.",
            path);
    } else if (err == ASSAY_E_UNSAFE) {
        cli_report(
            "%s is a link, a pipe or a device. Give the file's own path.",
            path);
    } else {
        (void)cli_report_err(path, err, NULL);
    }
    return CLI_ENVIRONMENT;
}

void cli_erasing_warn(const struct cli_context *context)
{
    const char *dir = store_ledger_dir(context->ledger);
    /* With the slash, the folder may be a link. */
    struct system_listing list = system_listing_open(
        store_ledger_dir_fd(context->ledger), STORE_PATH_DB "/");

    while (system_listing_next(&list)) {
        if (strncmp(list.name, OLD_DATABASE, strlen(OLD_DATABASE)) == 0) {
            cli_note("A repair left an old database that may still have the "
                     "text. Delete this file: %s/" STORE_PATH_DB "/%s",
                     dir, list.name);
        }
    }
    (void)system_listing_close(&list);
}
