/* SPDX-License-Identifier: Apache-2.0 */
#include "upgrade.h"

#include "../damaged.h"
#include "../erasure/tidy.h"
#include "../index.h"
#include "../internal.h"
#include "../lists.h"
#include "../mirror/start.h"
#include "../teams/dialled.h"
#include "../teams/former.h"
#include "../teams/room_notes.h"
#include "../write/batch_end.h"
#include "../write/batch_internal.h"
#include "protocol/kinds/page_notice.h"
#include "system/array.h"

#include <stdio.h>

/* A release that adds a step chooses another mark. */
#define MARK "upgraded-1"

/* Adds the note on a row, unless the ledger's list says the same. */
static enum assay_err add_unlisted(struct store_erasures *list,
                                   struct store_view *view, uint64_t lsn)
{
    struct store_erasure note;
    struct store_erased entry;
    struct store_row row;
    enum assay_err err = store_view_by_lsn(view, lsn, &row);

    if (err == ASSAY_OK) {
        err = store_view_erasure(view, lsn, &note);
    }
    if (err == ASSAY_OK) {
        err = store_erased_get(view, &row.record.id, &entry);
    }
    if (err == ASSAY_OK &&
        (note.has_by ? !entry.has_by : entry.order != STORE_ORDER_ERASE)) {
        err = store_erasures_add_note(list, &row.record.id, &note);
    }
    return assay_allow_not_found(err); /* The record was lost. */
}

enum assay_err store_upgrade_find_erasures(struct store_erasures *list,
                                           struct store_view *view)
{
    uint8_t from[sizeof(uint64_t)];
    struct assay_bytes key;
    struct assay_bytes value;
    uint64_t lsn = 0;
    enum assay_err err = ASSAY_OK;

    while (err == ASSAY_OK) {
        store_put_u64(from, lsn + 1);
        err = store_local_next(view, STORE_LOCAL_ERASURE,
                               (struct assay_bytes){from, sizeof(from)}, &key,
                               &value);
        if (err != ASSAY_OK) {
            break;
        }
        if (key.len != sizeof(from) || store_get_u64(key.data) <= lsn) {
            return ASSAY_E_CORRUPT;
        }
        lsn = store_get_u64(key.data);
        err = add_unlisted(list, view, lsn);
    }
    return assay_allow_not_found(err);
}

/* The first release left only a note on an erased row. An entry in the list
 * also has the file wiped when the ledger is next tidied. */
static enum assay_err list_erasures(struct store_ledger *ledger, uint64_t now_s)
{
    struct store_erasures list = {};
    struct store_view *view = NULL;
    enum assay_err err = store_view_begin(ledger, STORE_NOW, &view);

    if (err == ASSAY_OK) {
        err = store_upgrade_find_erasures(&list, view);
    }
    store_view_end(view);
    if (err == ASSAY_OK) {
        err = store_tidy_take(ledger, &list, now_s);
    }
    store_erasures_clear(&list);
    return err;
}

/* A desk that parted before 0.6.0 did not know that its node would go on asking
 * the other's room. A ledger that has the note on asking is of a later time. */
static enum assay_err spare_former_partners(struct store_ledger *ledger,
                                            struct store_batch *batch)
{
    struct store_view *view = store_batch_view(batch);
    struct store_room_note asking = {.sort = STORE_NOTE_ASKING};
    struct store_teams own = {};
    struct assay_buffer found = {};
    enum assay_err err = store_room_note_get(view, &asking);

    if (err != ASSAY_E_NOT_FOUND) {
        return err;
    }
    err = store_own_teams(ledger, view, &own);
    if (err == ASSAY_OK) {
        err = store_former_list(view, &own, NULL, &found);
    }
    const struct store_former *formers = system_array_items(&found);

    for (size_t i = 0; err == ASSAY_OK && i < found.len / sizeof(*formers);
         i++) {
        const struct store_former_state state = {.team = formers[i].team,
                                                 .is_unasked = true};

        if (formers[i].was_tied) {
            err = store_former_state_write(batch, &state);
        }
    }
    assay_buffer_clear(&found);
    store_teams_clear(&own);
    return err == ASSAY_OK ? store_room_note_put(batch, &asking) : err;
}

static enum assay_err put_if_lacking(void *view,
                                     const struct store_entry *entry)
{
    const enum assay_err err = store_index_has(view, entry);

    return err == ASSAY_E_NOT_FOUND ? store_index_put(view, entry) : err;
}

/* 0.6.0 has kept page notices as records of an unknown kind. */
static enum assay_err index_page_notices(struct store_view *view)
{
    const struct store_list_query all = {.list = STORE_LIST_KIND,
                                         .kind = ASSAY_KIND_PAGE_NOTICE};
    struct store_row row;
    uint64_t lsn = 0;
    enum assay_err err = ASSAY_OK;

    while (err == ASSAY_OK && (err = store_readable_list_next(
                                   view, &all, &lsn, &row)) == ASSAY_OK) {
        err = store_index_each_of_body(&row, put_if_lacking, view);
    }
    return assay_allow_not_found(err);
}

static enum assay_err find_entry(void *view, const struct store_entry *entry)
{
    return store_index_has(view, entry);
}

bool store_upgrade_lacks_notices(struct store_ledger *ledger)
{
    const struct store_list_query all = {.list = STORE_LIST_KIND,
                                         .kind = ASSAY_KIND_PAGE_NOTICE,
                                         .newest_first = true};
    struct assay_page_notice said;
    struct store_view *view = nullptr;
    struct store_row row;
    uint64_t lsn = 0;
    enum assay_err err = store_view_begin(ledger, STORE_NOW, &view);

    while (err == ASSAY_OK &&
           (err = store_readable_list_next(view, &all, &lsn, &row)) ==
               ASSAY_OK &&
           !assay_page_notice_of(&row.record, &said)) {
    }
    const bool lacks =
        err == ASSAY_OK &&
        store_index_each_of_body(&row, find_entry, view) == ASSAY_E_NOT_FOUND;

    store_view_end(view);
    return lacks;
}

enum assay_err store_upgrade_notices(struct store_ledger *ledger,
                                     uint64_t now_s)
{
    struct store_batch *batch = nullptr;

    if (!store_upgrade_lacks_notices(ledger)) {
        return ASSAY_OK;
    }
    const enum assay_err err = store_batch_begin(ledger, now_s, &batch);

    return err == ASSAY_OK
               ? store_batch_end(batch,
                                 index_page_notices(store_batch_view(batch)))
               : err;
}

bool store_upgrade_is_due(struct store_ledger *ledger)
{
    MDB_val key = store_val(MARK, strlen(MARK));
    MDB_val value;
    struct store_view *view = NULL;
    enum assay_err err = store_view_begin(ledger, STORE_NOW, &view);

    if (err == ASSAY_OK) {
        err = store_err_from_mdb(
            mdb_get(view->txn, ledger->tables[STORE_META], &key, &value));
    }
    store_view_end(view);
    return err != ASSAY_OK && store_mirror_role(ledger) == STORE_NO_MIRROR;
}

static enum assay_err put_mark(struct store_ledger *ledger,
                               struct store_batch *batch)
{
    MDB_val key = store_val(MARK, strlen(MARK));
    MDB_val value = store_val("", 0);

    return store_err_from_mdb(
        mdb_put(batch->view.txn, ledger->tables[STORE_META], &key, &value, 0));
}

enum assay_err store_upgrade(struct store_ledger *ledger, uint64_t now_s)
{
    struct store_batch *batch = NULL;
    enum assay_err err = store_upgrade_notices(ledger, now_s);

    if (err != ASSAY_OK || !store_upgrade_is_due(ledger)) {
        return err;
    }
    /* Damage must not stop a takedown, so this step waits for the repair. */
    err = list_erasures(ledger, now_s);
    const bool is_damaged = err == ASSAY_E_CORRUPT;

    if (err == ASSAY_OK || is_damaged) {
        err = store_batch_begin(ledger, now_s, &batch);
    }
    if (err == ASSAY_OK) {
        /* 0.6.0 kept the reasons that an erasure names, so all are met anew. */
        batch->has_ending = true;
        err = spare_former_partners(ledger, batch);
    }
    if (err == ASSAY_OK && !is_damaged) {
        err = put_mark(ledger, batch);
    }
    return store_batch_end(batch, err);
}

enum assay_err store_upgrade_invitations(struct store_ledger *ledger,
                                         uint64_t now_s, const char *served)
{
    struct store_dialled dialled = {};

    if (store_dialled_read(ledger, &dialled) ||
        !store_dialled_has_callers(ledger)) {
        return ASSAY_OK;
    }
    (void)snprintf(dialled.listen, sizeof(dialled.listen), "%.*s",
                   ASSAY_ADDRESS_MAX, served);
    return store_dialled_put(ledger, now_s, &dialled);
}
