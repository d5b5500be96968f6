/* SPDX-License-Identifier: Apache-2.0 */
#include "unreleased.h"

#include "../internal.h"
#include "../lists.h"
#include "../log.h"
#include "../memo.h"
#include "../refs.h"
#include "../view_rules.h"
#include "protocol/key.h"
#include "protocol/rules/holding.h"
#include "system/array.h"

#define FILE_NAME "unreleased"

/* The file is written when that spares reading so many records. */
#define SPARED_MIN 64

/* The LSNs follow, and then the hash of all. */
struct head {
    uint64_t last_lsn;
    struct assay_id last_id;
    uint64_t endings; /* The records that can make a public one wait. */
    uint64_t dropped;
};

struct listing {
    struct store_view *view;
    struct assay_buffer *lsns;
    size_t spared;
};

static enum assay_err head_at(struct store_view *view, uint64_t lsn,
                              struct head *head_out)
{
    struct store_meta meta;
    struct store_row row;
    enum assay_err err = store_meta_get(view->ledger, view->txn, &meta);

    if (err == ASSAY_OK) {
        err = store_view_by_lsn(view, lsn, &row);
    }
    if (err == ASSAY_OK) {
        *head_out = (struct head){lsn, row.record.id,
                                  meta.stats.by_kind[ASSAY_KIND_REVOKE] +
                                      meta.stats.by_kind[ASSAY_KIND_ROTATE] +
                                      meta.stats.by_kind[ASSAY_KIND_PROFILE],
                                  meta.last_lsn - meta.stats.records};
    }
    return err;
}

/* Returns up to which LSN the file is right; 0 if it is of no use. */
static uint64_t load(struct store_view *view, struct assay_buffer *file)
{
    uint8_t hash[ASSAY_HASH_SIZE];
    struct head kept;
    struct head now;

    if (!store_memo_load(view->ledger, FILE_NAME, file) ||
        file->len < sizeof(kept) + sizeof(hash)) {
        return 0;
    }
    file->len -= sizeof(hash);
    assay_hash(assay_buffer_bytes(file), hash);
    memcpy(&kept, file->data, sizeof(kept));
    return memcmp(hash, file->data + file->len, sizeof(hash)) == 0 &&
                   head_at(view, kept.last_lsn, &now) == ASSAY_OK &&
                   memcmp(&kept, &now, sizeof(now)) == 0
               ? kept.last_lsn
               : 0;
}

static void save(struct store_view *view, const struct assay_buffer *lsns)
{
    struct assay_buffer file = {0};
    uint8_t hash[ASSAY_HASH_SIZE];
    struct head head;

    if (head_at(view, view->last_lsn, &head) != ASSAY_OK) {
        return;
    }
    SYSTEM_ARRAY_ADD(&file, head);
    assay_buffer_add(&file, assay_buffer_bytes(lsns));
    assay_hash(assay_buffer_bytes(&file), hash);
    SYSTEM_ARRAY_ADD(&file, hash);
    store_memo_save(view->ledger, FILE_NAME, assay_buffer_bytes(&file));
    assay_buffer_clear(&file);
}

static enum assay_err take(struct listing *listing, const struct store_row *row)
{
    struct assay_validity *validity = NULL;
    bool waits = false;
    enum assay_err err = store_view_validity(listing->view, &validity);

    if (err == ASSAY_OK) {
        err = assay_holding_waits(store_view_logs(listing->view), validity,
                                  &row->record, &waits);
    }
    if (waits) {
        SYSTEM_ARRAY_ADD(listing->lsns, row->lsn);
    } else {
        listing->spared++;
    }
    return err;
}

static enum assay_err take_kept(struct listing *listing,
                                const struct assay_buffer *file)
{
    enum assay_err err = ASSAY_OK;
    struct store_row row;
    uint64_t lsn = 0;

    for (size_t at = sizeof(struct head);
         err == ASSAY_OK && at + sizeof(lsn) <= file->len; at += sizeof(lsn)) {
        memcpy(&lsn, file->data + at, sizeof(lsn));
        err = store_view_by_lsn(listing->view, lsn, &row);
        err = err == ASSAY_OK ? take(listing, &row) : err;
    }
    return err == ASSAY_E_NOT_FOUND ? ASSAY_E_CORRUPT : err;
}

/* Every record that was written to wait names its team. Notes and unfinished
 * verdicts are never released. */
static enum assay_err take_new(struct listing *listing,
                               const struct assay_id *team, uint64_t after_lsn)
{
    enum assay_err err = ASSAY_E_NOT_FOUND;
    struct store_row row;

    for (uint64_t kind = ASSAY_KIND_CAPTURE;
         err == ASSAY_E_NOT_FOUND && kind < ASSAY_KIND_NOTE; kind++) {
        uint64_t lsn = after_lsn;

        do {
            err = store_refs_next(listing->view, team, kind, &lsn, &row);
            err = err == ASSAY_OK ? take(listing, &row) : err;
        } while (err == ASSAY_OK);
    }
    return err == ASSAY_E_NOT_FOUND ? ASSAY_OK : err;
}

/* A supervised member's records wait even if they don't name their team. */
static enum assay_err take_unmarked(struct listing *listing, uint64_t after_lsn)
{
    const struct assay_authority *member = NULL;
    struct store_row row = {.lsn = after_lsn};
    struct store_log log;
    uint64_t cursor = 0;
    enum assay_err err = ASSAY_OK;

    while (err == ASSAY_OK && (member == NULL || !member->is_supervised)) {
        err = store_log_next(listing->view, &cursor, &log);
        if (err == ASSAY_OK && store_view_authority(listing->view, &log.grant,
                                                    &member) != ASSAY_OK) {
            break; /* Reading its records reports a real failure. */
        }
    }
    while (err == ASSAY_OK) {
        err = store_view_next(listing->view, row.lsn, &row);
        if (err == ASSAY_OK && !assay_holding_is_marked(&row.record)) {
            err = take(listing, &row);
        }
    }
    return err;
}

enum assay_err store_unreleased_list(struct store_view *view,
                                     struct assay_buffer *lsns)
{
    const struct store_list_query teams = {.list = STORE_LIST_KIND,
                                           .kind = ASSAY_KIND_FOUND};
    const bool is_present =
        view->as_of_s == STORE_NOW && !view->is_batch && !view->is_trial;
    struct listing listing = {view, lsns, 0};
    struct assay_buffer file = {0};
    struct store_row team;
    uint64_t cursor = 0;
    const uint64_t known_lsn = is_present ? load(view, &file) : 0;
    enum assay_err err = known_lsn > 0 ? take_kept(&listing, &file) : ASSAY_OK;

    assay_buffer_clear(&file);
    while (err == ASSAY_OK &&
           (err = store_list_next(view, &teams, &cursor, &team)) == ASSAY_OK) {
        err = take_new(&listing, &team.record.id, known_lsn);
    }
    if (err == ASSAY_E_NOT_FOUND) {
        err = take_unmarked(&listing, known_lsn);
    }
    (void)system_array_unique(lsns, sizeof(cursor), system_array_compare_u64);
    err = err == ASSAY_E_NOT_FOUND ? assay_buffer_err(lsns) : err;
    if (err == ASSAY_OK && is_present && listing.spared >= SPARED_MIN) {
        save(view, lsns);
    }
    return err;
}
