/* SPDX-License-Identifier: Apache-2.0 */
#include "unreleased.h"

#include "../damaged.h"
#include "../internal.h"
#include "../lists.h"
#include "../log.h"
#include "../lsn_memo.h"
#include "../reads.h"
#include "../refs.h"
#include "../view_rules.h"
#include "protocol/kind_row.h"
#include "protocol/rules/holding.h"
#include "system/array.h"

#define FILE_NAME "unreleased"

/* The file is written when that spares reading so many records. */
#define SPARED_MIN 64

struct listing {
    struct store_view *view;
    struct assay_buffer *lsns;
    size_t spared;
};

static enum assay_err take(struct listing *listing, const struct store_row *row)
{
    struct assay_validity *validity = NULL;
    bool waits = false;
    enum assay_err err = store_view_validity(listing->view, &validity);

    if (err == ASSAY_OK) {
        err = assay_holding_waits(store_view_logs(listing->view), validity,
                                  &row->record, &waits);
    }
    if (waits && (row->record.payload.kind != ASSAY_KIND_CAPTURE ||
                  !store_has_edited_copy(listing->view, &row->record.id))) {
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

    for (size_t at = 0; err == ASSAY_OK && at + sizeof(lsn) <= file->len;
         at += sizeof(lsn)) {
        memcpy(&lsn, file->data + at, sizeof(lsn));
        err = store_view_by_lsn(listing->view, lsn, &row);
        err = err == ASSAY_OK ? take(listing, &row) : err;
    }
    return err == ASSAY_E_NOT_FOUND ? ASSAY_E_CORRUPT : err;
}

/* A cancellation that arrives after its publish records makes their drafts wait
 * again. */
static enum assay_err take_cancelled(struct listing *listing,
                                     const struct assay_payload *retraction)
{
    struct store_row publish;
    struct store_row row;
    enum assay_err err = ASSAY_OK;

    for (size_t i = 0; err == ASSAY_OK && i < retraction->about_count; i++) {
        const struct assay_payload *named = &publish.record.payload;

        err = retraction->about[i].relation == ASSAY_REL_CANCELS
                  ? store_view_by_id(listing->view, &retraction->about[i].id,
                                     &publish)
                  : ASSAY_E_NOT_FOUND;
        for (size_t at = 0; err == ASSAY_OK && at < named->about_count; at++) {
            err = store_view_by_id(listing->view, &named->about[at].id, &row);
            err = err == ASSAY_OK ? take(listing, &row)
                                  : assay_allow_not_found(err);
        }
        err = assay_allow_not_found(err);
    }
    return err;
}

static enum assay_err take_at(struct listing *listing, uint64_t lsn)
{
    struct store_fence fence = store_fence_begin(listing->view);
    struct store_row row;
    enum assay_err err = store_reads_note_indexed(
        listing->view, store_view_by_lsn(listing->view, lsn, &row));

    if (err == ASSAY_OK) {
        err = take(listing, &row);
    }
    if (err == ASSAY_OK && row.record.payload.kind == ASSAY_KIND_RETRACT) {
        err = take_cancelled(listing, &row.record.payload);
    }
    return assay_allow_not_found(store_fence_end(&fence, err));
}

/* Every record that was written to wait names its team. Notes and unfinished
 * verdicts are never released. */
static enum assay_err take_new(struct listing *listing,
                               const struct assay_id *team, uint64_t after_lsn)
{
    enum assay_err err = ASSAY_E_NOT_FOUND;

    for (uint64_t kind = ASSAY_KIND_CAPTURE;
         err == ASSAY_E_NOT_FOUND && kind != 0; kind = assay_kind_next(kind)) {
        uint64_t lsn = after_lsn;

        if (kind >= ASSAY_KIND_NOTE &&
            assay_kind_row(kind)->waiting_rank == 0) {
            continue;
        }
        do {
            err = store_refs_step(listing->view, team, kind, &lsn);
            err = err == ASSAY_OK ? take_at(listing, lsn) : err;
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
        err = store_readable_next(listing->view, row.lsn, &row);
        if (err == ASSAY_OK && !assay_holding_is_marked(&row.record)) {
            err = take(listing, &row);
        }
    }
    return err;
}

bool store_has_edited_copy(struct store_view *view, const struct assay_id *id)
{
    struct store_row row;
    uint64_t lsn = 0;

    while (store_refs_next(view, id, ASSAY_KIND_CAPTURE, &lsn, &row) ==
           ASSAY_OK) {
        if (assay_record_names(&row.record, ASSAY_REL_EDITED_FROM, id)) {
            return true;
        }
    }
    return false;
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
    const uint64_t known_lsn =
        is_present ? store_lsn_memo_load(view, FILE_NAME, &file) : 0;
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
    if (err == ASSAY_OK && is_present && listing.spared >= SPARED_MIN &&
        store_damaged_met(view)->count == 0) {
        store_lsn_memo_save(view, FILE_NAME, lsns);
    }
    return err;
}
