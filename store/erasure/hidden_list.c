/* SPDX-License-Identifier: Apache-2.0 */
#include "hidden_list.h"

#include "../internal.h"
#include "../lists.h"
#include "../teams/choices.h"
#include "../write/batch_end.h"
#include "notes.h"
#include "protocol/hash.h"
#include "system/aside.h"
#include "takedown_notes.h"

static void add_number(struct assay_hasher *hasher, uint64_t number)
{
    uint8_t bytes[sizeof(number)];

    store_put_u64(bytes, number);
    assay_hasher_add(hasher, (struct assay_bytes){bytes, sizeof(bytes)});
}

/* A hash of all that can change the list, which takes no walk through it. It is
 * zeros while nothing was ever taken down, hidden or omitted. */
static enum assay_err find_stamp(struct store_view *view,
                                 struct assay_id *stamp_out)
{
    const struct store_list_query takedowns = {.list = STORE_LIST_KIND,
                                               .kind = ASSAY_KIND_TAKEDOWN,
                                               .newest_first = true};
    const uint64_t choices = store_heard_changes(view);
    struct store_choice shown = {};
    struct assay_hasher hasher;
    struct store_meta meta;
    struct store_row row;
    uint64_t takedown_lsn = 0;
    enum assay_err err = store_meta_get(view->ledger, view->txn, &meta);

    if (err == ASSAY_OK) {
        err = assay_allow_not_found(
            store_list_next(view, &takedowns, &takedown_lsn, &row));
    }
    if (err != ASSAY_OK) {
        return err;
    }
    const uint64_t *counts = meta.stats.by_kind;
    bool is_blank = choices == 0 && takedown_lsn == 0;

    assay_hasher_init(&hasher);
    add_number(&hasher, choices);
    add_number(&hasher, takedown_lsn);
    add_number(&hasher, counts[ASSAY_KIND_RETRACT] + counts[ASSAY_KIND_REVOKE] +
                            counts[ASSAY_KIND_ROTATE]);
    while (store_choice_next(view, STORE_CHOICE_TEAM, &shown) == ASSAY_OK) {
        assay_hasher_add(&hasher,
                         (struct assay_bytes){shown.id.hash, ASSAY_ID_SIZE});
        assay_hasher_add(&hasher, shown.value);
        is_blank = false;
    }
    assay_hasher_end(&hasher, stamp_out->hash);
    if (is_blank) {
        *stamp_out = (struct assay_id){};
    }
    return ASSAY_OK;
}

/* The stamp is the list's first note; zeros if there is no sound list. */
static struct assay_id saved_stamp(struct store_ledger *ledger)
{
    struct store_erasures list = {};
    struct store_erased first = {};

    if (store_erasures_of_path(&list, ledger->dir_fd, STORE_PATH_HIDDEN) !=
            ASSAY_OK ||
        !store_erasures_next(&list, &(size_t){0}, &first)) {
        first.id = (struct assay_id){};
    }
    store_erasures_clear(&list);
    return first.id;
}

static enum assay_err save(struct store_view *view)
{
    const int folder = view->ledger->dir_fd;
    struct system_aside file = {.fd = -1};
    struct store_erased stamp = {.reason = assay_bytes_of("")};
    struct store_erasures list = {};
    enum assay_err err = find_stamp(view, &stamp.id);

    if (err == ASSAY_OK) {
        err = store_erasures_add(&list, &stamp);
    }
    if (err == ASSAY_OK) {
        err = store_erasures_add_notes(&list, view, STORE_BY_HIDDEN_LIST);
    }
    if (err == ASSAY_OK) {
        err = system_aside_begin(folder, &file);
    }
    if (err == ASSAY_OK) {
        err = store_erasures_write(&list, file.fd);
    }
    if (err == ASSAY_OK) {
        err = system_aside_place(&file, folder, STORE_PATH_HIDDEN,
                                 SYSTEM_ASIDE_REPLACE);
    }
    system_aside_drop(&file);
    store_erasures_clear(&list);
    return err;
}

/* The batch keeps an older state from replacing a newer one. */
enum assay_err store_hidden_list_update(struct store_ledger *ledger,
                                        uint64_t now_s)
{
    const struct assay_id saved = saved_stamp(ledger);
    struct store_batch *batch = nullptr;
    struct store_view *view = nullptr;
    struct assay_id stamp;
    enum assay_err err = store_view_begin(ledger, STORE_NOW, &view);

    if (err == ASSAY_OK) {
        err = find_stamp(view, &stamp);
    }
    store_view_end(view);
    if (err != ASSAY_OK || assay_id_equal(&stamp, &saved)) {
        return err;
    }
    err = store_batch_begin(ledger, now_s, &batch);
    if (err == ASSAY_OK) {
        err = store_takedown_notes_end(batch);
    }
    if (err == ASSAY_OK) {
        err = save(store_batch_view(batch));
    }
    return store_batch_end(batch, err);
}
