/* SPDX-License-Identifier: Apache-2.0 */
#include "upkeep.h"

#include "../files.h"
#include "../internal.h"
#include "postings.h"

#include <fcntl.h>
#include <sys/file.h>

static void update(struct store_catalog *catalog, void *context)
{
    struct store_view *view = NULL;

    if (store_sql_ok(&catalog->sql,
                     store_view_begin(catalog->ledger, STORE_NOW, &view))) {
        store_catalog_follow(catalog, view, context);
    }
    store_view_end(view);
}

/* Deleted words stay in the segments of FTS5 until they are merged, in unused
 * parts of pages until a vacuum, and in the log until it is truncated. */
static void wipe(struct store_catalog *catalog, void *context)
{
    struct store_sql *sql = &catalog->sql;

    update(catalog, context);
    store_sql_script(
        sql, "BEGIN IMMEDIATE; INSERT INTO texts(texts) VALUES('optimize')");
    store_catalog_load(catalog);
    store_postings_prune(catalog);
    store_catalog_save(catalog);
    store_sql_end(sql);
    store_sql_script(sql, "VACUUM");
    if (store_sql_value(store_sql_begin(sql, "PRAGMA wal_checkpoint(TRUNCATE)",
                                        NULL, 0)) != 0) {
        (void)store_sql_ok(sql, ASSAY_E_BUSY);
    }
    store_catalog_set_wiped(catalog);
}

static enum assay_err wipe_if_due(struct store_ledger *ledger,
                                  const struct store_removals *removals)
{
    struct store_follow follow = {.mode = STORE_FOLLOW_REMOVALS};

    if (store_catalog_is_wiped(ledger, removals) ||
        store_catalog_use(ledger, false, wipe, &follow) == ASSAY_OK) {
        return ASSAY_OK;
    }
    return store_catalog_delete(ledger);
}

enum assay_err store_catalog_update(struct store_ledger *ledger,
                                    struct store_follow *follow)
{
    return store_catalog_use(ledger, false, update, follow);
}

enum assay_err store_catalog_wipe(struct store_ledger *ledger)
{
    struct store_removals removals;
    struct store_view *view = NULL;

    if (ledger->mode != STORE_WRITE || !store_catalog_exists(ledger)) {
        return ASSAY_OK;
    }
    enum assay_err err = store_view_begin(ledger, STORE_NOW, &view);
    if (err == ASSAY_OK) {
        err = store_removals_of(view, &removals);
    }
    store_view_end(view);
    if (err != ASSAY_OK ||
        (removals.changes | removals.erased | removals.dropped) == 0 ||
        store_catalog_is_wiped(ledger, &removals)) {
        return err;
    }
    /* A command and the node beside it both come here; the second one waits. */
    const int lock = openat(ledger->dir_fd, STORE_CATALOG_FOLDER "/wipe.lock",
                            O_RDWR | O_CREAT | O_NOFOLLOW | O_CLOEXEC, 0600);
    (void)flock(lock, LOCK_EX);
    err = wipe_if_due(ledger, &removals);
    store_files_close(lock);
    return err;
}
