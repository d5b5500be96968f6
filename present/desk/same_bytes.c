/* SPDX-License-Identifier: Apache-2.0 */
#include "same_bytes.h"

#include "notes.h"
#include "store/acts/planner.h"
#include "store/fact_check/quoting.h"
#include "store/lists.h"
#include "store/public/cover.h"
#include "store/refs.h"

/* A capture without a claim may be a colleague's, who can still discard it. */
static bool is_quoted(struct store_view *view, const struct assay_id *capture)
{
    struct store_quoting quoting = {
        .view = view, .thread = *capture, .with_copies = true};
    enum assay_err err;

    do {
        err = store_quoting_next(&quoting);
    } while (err == ASSAY_OK && quoting.claim.record.body.data == nullptr);
    return err == ASSAY_OK;
}

bool present_same_bytes_is_apart(struct store_view *view,
                                 const struct assay_id *capture)
{
    struct store_row row;
    uint64_t lsn = 0;
    bool is = false;

    while (!is && store_refs_next(view, capture, ASSAY_KIND_NOTE, &lsn, &row) ==
                      ASSAY_OK) {
        const struct assay_authority *author = present_note_author(view, &row);
        json_t *value =
            author != nullptr
                ? present_note_value(view, &author->team, "apart", &row)
                : nullptr;

        is = value != nullptr;
        json_decref(value);
    }
    return is;
}

static bool serves_again(const struct present_desk *desk,
                         const struct assay_record *capture)
{
    return present_desk_has_signed(desk, capture) &&
           !store_cover_is_any(
               store_cover_of(desk->unmasked, &desk->team, &capture->id)) &&
           is_quoted(desk->view, &capture->id) &&
           !present_same_bytes_is_apart(desk->view, &capture->id);
}

enum assay_err present_same_bytes_next(const struct present_desk *desk,
                                       const uint8_t *sha256,
                                       struct store_row *row)
{
    struct store_list_query query = {.list = STORE_LIST_SHA256};
    uint64_t lsn = row->lsn;
    enum assay_err err;

    memcpy(query.id.hash, sha256, ASSAY_HASH_SIZE);
    do {
        err = store_list_next(desk->view, &query, &lsn, row);
    } while (err == ASSAY_OK && !serves_again(desk, &row->record));
    return err;
}

void present_same_bytes_keep_apart(struct store_act *act,
                                   const struct assay_id *capture)
{
    struct store_draft note = store_draft_on(ASSAY_KIND_NOTE, capture);

    store_act_name(act, &note, ASSAY_REL_HELD_FOR, &act->by.team);
    (void)store_act_put_note(
        act, &note, assay_bytes_of("{\"type\":\"apart\",\"value\":true}"));
}
