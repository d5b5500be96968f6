/* SPDX-License-Identifier: Apache-2.0 */
#include "start.h"

#include "../erased.h"
#include "../local.h"
#include "../write/batch_end.h"
#include "../write/batch_internal.h"
#include "system/tree.h"

enum store_mirror_role store_mirror_role(struct store_ledger *ledger)
{
    struct store_view *view = NULL;
    const enum store_mirror_role role =
        store_view_begin(ledger, STORE_NOW, &view) == ASSAY_OK
            ? store_mirrored_role(view)
            : STORE_NO_MIRROR;

    store_view_end(view);
    return role;
}

static enum assay_err remove_files(struct store_ledger *ledger)
{
    static const char *const folders[] = {
        STORE_PATH_CAPTURES, STORE_PATH_CACHE, STORE_PATH_SEARCH,
        STORE_PATH_INCOMING, STORE_PATH_ASIDE};
    enum assay_err err = ASSAY_OK;

    for (size_t i = 0;
         err == ASSAY_OK && i < sizeof(folders) / sizeof(*folders); i++) {
        err = system_tree_remove(ledger->dir_fd, folders[i]);
    }
    return err;
}

static enum assay_err remove_tag(struct store_view *view,
                                 enum store_local_tag tag)
{
    uint8_t copy[STORE_KEY_MAX];
    struct assay_bytes key;
    struct assay_bytes value;
    enum assay_err err = ASSAY_OK;

    while (err == ASSAY_OK &&
           (err = store_local_next(view, tag, ASSAY_BYTES_NONE, &key,
                                   &value)) == ASSAY_OK) {
        if (key.len >= sizeof(copy)) {
            return ASSAY_E_CORRUPT;
        }
        memcpy(copy, key.data, key.len);
        err = store_local_del(view, tag, (struct assay_bytes){copy, key.len});
    }
    return err == ASSAY_E_NOT_FOUND ? ASSAY_OK : err;
}

/* The list of erasures stays, and the choices until new ones replace them. */
static enum assay_err remove_rows(struct store_batch *batch)
{
    static const enum store_local_tag of_rows[] = {
        STORE_LOCAL_ERASURE, STORE_LOCAL_WANTED, STORE_LOCAL_LOST};
    struct store_view *view = &batch->view;
    enum assay_err err = ASSAY_OK;

    for (int table = 0; err == ASSAY_OK && table < STORE_LOCAL; table++) {
        err = store_err_from_mdb(
            mdb_drop(view->txn, view->ledger->tables[table], 0));
    }
    for (size_t i = 0;
         err == ASSAY_OK && i < sizeof(of_rows) / sizeof(*of_rows); i++) {
        err = remove_tag(view, of_rows[i]);
    }
    batch->meta = (struct store_meta){.format = batch->meta.format};
    batch->has_wanted = false;
    view->last_lsn = 0;
    return err == ASSAY_OK ? store_erased_touch(view) : err; /* For a wipe. */
}

enum assay_err store_mirror_start(struct store_ledger *ledger)
{
    struct store_batch *batch = NULL;
    enum assay_err err = store_batch_begin(ledger, 0, &batch);

    if (err != ASSAY_OK) {
        return err;
    }
    const enum store_mirror_role role = store_mirrored_role(&batch->view);

    if (role == STORE_MIRROR) {
        store_batch_abort(batch);
        return ASSAY_OK;
    }
    if (role == STORE_MIRROR_STALE) {
        err = remove_files(ledger);
        err = err == ASSAY_OK ? remove_rows(batch) : err;
    } else if (batch->meta.last_lsn > 0) {
        err = ASSAY_E_EXISTS;
    }
    return store_batch_end(
        batch, err == ASSAY_OK
                   ? store_mirrored_set_role(&batch->view, STORE_MIRROR)
                   : err);
}

enum assay_err store_mirror_mark_stale(struct store_ledger *ledger)
{
    struct store_batch *batch = NULL;
    const enum assay_err err = store_batch_begin(ledger, 0, &batch);

    return store_batch_end(
        batch, err == ASSAY_OK
                   ? store_mirrored_set_role(&batch->view, STORE_MIRROR_STALE)
                   : err);
}
