/* SPDX-License-Identifier: Apache-2.0 */
#include "stand_ins.h"

#include "../chain/wordings.h"
#include "../log.h"
#include "../refs.h"
#include "protocol/kind_row.h"
#include "system/array.h"

struct listing {
    struct store_view *view;
    struct store_takedown takedown;
    struct assay_buffer *stand_ins;
};

static bool is_own(const struct listing *listing,
                   const struct assay_record *record)
{
    struct store_log log;

    return store_log_find(listing->view, assay_record_log(record), &log) ==
               ASSAY_OK &&
           assay_id_equal(&log.team, &listing->takedown.team);
}

static void add(const struct listing *listing,
                const struct assay_record *record)
{
    const struct store_stand_in stand_in = {listing->takedown, record->id,
                                            !is_own(listing, record)};

    SYSTEM_ARRAY_ADD(listing->stand_ins, stand_in);
}

/* What the taking team has said about another team's record leaves all rooms.
 */
static enum assay_err add_own_replies(const struct listing *listing,
                                      const struct assay_id *foreign)
{
    struct store_row row;
    enum assay_err err = ASSAY_OK;

    for (uint64_t kind = assay_kind_next(0); err == ASSAY_OK && kind != 0;
         kind = assay_kind_next(kind)) {
        uint64_t lsn = 0;

        while (assay_kind_is_check_reply(kind) &&
               (err = store_refs_next(listing->view, foreign, kind, &lsn,
                                      &row)) == ASSAY_OK) {
            if (assay_record_is_on(&row.record, foreign) &&
                is_own(listing, &row.record)) {
                add(listing, &row.record);
            }
        }
        err = assay_allow_not_found(err);
    }
    return err;
}

static enum assay_err add_wording(const struct listing *listing,
                                  const struct assay_id *id)
{
    struct store_row row;
    const enum assay_err err = store_view_by_id(listing->view, id, &row);

    if (err != ASSAY_OK || !store_takedown_fits(row.record.payload.kind)) {
        return assay_allow_not_found(err);
    }
    add(listing, &row.record);
    return is_own(listing, &row.record) ? ASSAY_OK
                                        : add_own_replies(listing, id);
}

static enum assay_err add_takedown(const struct listing *listing)
{
    struct store_lineage lineage = {NULL, 0};
    enum assay_err err = store_wordings_list(
        listing->view, &listing->takedown.on, STORE_EVER_PUBLIC, &lineage);

    if (err == ASSAY_OK && lineage.count == 1) {
        store_lineage_clear(&lineage);
        err = store_takedown_list_edits(listing->view, &listing->takedown.on,
                                        &listing->takedown.id, &lineage);
    }
    for (size_t i = 0; err == ASSAY_OK && i < lineage.count; i++) {
        err = add_wording(listing, &lineage.entries[i].id);
    }
    store_lineage_clear(&lineage);
    return err;
}

enum assay_err store_stand_ins_list(struct store_view *view,
                                    struct assay_buffer *stand_ins)
{
    struct listing listing = {.view = view, .stand_ins = stand_ins};
    enum assay_err err = ASSAY_OK;

    while (err == ASSAY_OK &&
           (err = store_takedown_next(view, NULL, &listing.takedown)) ==
               ASSAY_OK) {
        err = add_takedown(&listing);
    }
    return stand_ins->has_failed ? ASSAY_E_NOMEM : assay_allow_not_found(err);
}
