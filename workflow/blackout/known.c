/* SPDX-License-Identifier: Apache-2.0 */
#include "known.h"

#include "../capture/file_kind.h"
#include "notes.h"
#include "store/chain/stale_copy.h"
#include "store/chain/withheld.h"
#include "store/lists.h"
#include "store/refs.h"
#include "store/url/split.h"

/* An answer to an objection to a verdict on a claim is three steps deep. */
#define DEPTH_MAX 4

/* The largest result is kept, since that of a long chat takes time. */
static void load_from_same_file(struct blackout_known *known,
                                const struct store_row *copy)
{
    struct blackout_same_file same;

    if (known->same.files.count > 0 &&
        store_lsn_set_has(&known->same.files, copy->lsn)) {
        assay_buffer_add(&known->phrases,
                         assay_buffer_bytes(&known->same.phrases));
        return;
    }
    known->phrases.has_failed |=
        blackout_same_file_find(known->view, &known->team, copy, &same) ==
        ASSAY_E_NOMEM;
    assay_buffer_add(&known->phrases, assay_buffer_bytes(&same.phrases));
    if (same.files.count > known->same.files.count) {
        blackout_same_file_clear(&known->same);
        known->same = same;
    } else {
        blackout_same_file_clear(&same);
    }
}

static bool is_local(struct store_view *view, const struct assay_id *id)
{
    struct assay_capture file;
    struct store_row row;

    return store_view_by_id(view, id, &row) == ASSAY_OK &&
           capture_file_is(&row.record, &file) && capture_file_is_local(&file);
}

static void load_from_copies_at(struct blackout_known *known,
                                struct assay_bytes url)
{
    const struct store_list_query query = {.list = STORE_LIST_URL, .text = url};
    struct store_row copy;
    uint64_t lsn = 0;

    while (store_list_next(known->view, &query, &lsn, &copy) == ASSAY_OK) {
        if (assay_record_about(&copy.record, ASSAY_REL_EDITED_FROM) != NULL) {
            load_from_same_file(known, &copy);
        }
    }
}

/* Checks that cite one web page have nothing to do with each other, unless a
 * black-out has changed that page. Its copy has the address, or only the host.
 */
static void load_from_same_page(struct blackout_known *known,
                                const struct store_row *file)
{
    struct assay_buffer barred = {};
    struct assay_capture page;

    if (!capture_file_is(&file->record, &page) || page.url.len == 0) {
        return;
    }
    const struct store_url url = store_url_split(page.url);

    assay_buffer_add(&barred, url.scheme);
    assay_buffer_add(&barred, url.host);
    assay_buffer_add(&barred, assay_bytes_of(STORE_BARRED_PATH));
    load_from_copies_at(known, page.url);
    load_from_copies_at(known, assay_buffer_bytes(&barred));
    assay_buffer_clear_for(&barred, &known->phrases);
}

/* What was blacked out when a message was taken in is noted on its original. */
static void load_from_file(struct blackout_known *known,
                           const struct store_row *file)
{
    const struct assay_id *original =
        assay_record_about(&file->record, ASSAY_REL_EDITED_FROM);
    const struct assay_id *whole = blackout_taken_from(&file->record);

    blackout_notes_load(known->view, &known->team, original, &known->phrases);
    if (!known->wants_material) {
        return;
    }
    const bool is_private =
        (original != NULL && store_is_draft(known->view, original)) ||
        is_local(known->view, whole != NULL ? whole : &file->record.id);

    known->is_private |= is_private;
    if (is_private || whole != NULL) {
        load_from_same_file(known, file);
    } else {
        load_from_same_page(known, file);
    }
}

static void load_from_originals(struct blackout_known *known,
                                const struct assay_payload *payload)
{
    struct store_row file;

    for (size_t i = 0; i < payload->about_count; i++) {
        if (payload->about[i].relation == ASSAY_REL_CAPTURE &&
            store_view_by_id(known->view, &payload->about[i].id, &file) ==
                ASSAY_OK) {
            load_from_file(known, &file);
        }
    }
}

static void load_from_wording(struct blackout_known *known,
                              const struct assay_id *claim)
{
    struct store_row row;
    uint64_t lsn = 0;

    blackout_notes_load(known->view, &known->team, claim, &known->phrases);
    if (store_view_by_id(known->view, claim, &row) == ASSAY_OK) {
        load_from_originals(known, &row.record.payload);
    }
    while (store_refs_next(known->view, claim, ASSAY_KIND_SOURCE, &lsn, &row) ==
           ASSAY_OK) {
        load_from_originals(known, &row.record.payload);
    }
}

static bool move_to_claim(struct store_view *view, struct store_row *row)
{
    for (int depth = 0; row->record.payload.kind != ASSAY_KIND_CLAIM; depth++) {
        const struct assay_id *on =
            assay_record_about(&row->record, ASSAY_REL_ON);

        if (on == NULL || depth == DEPTH_MAX) {
            return false;
        }
        const struct assay_id id = *on;

        if (store_view_by_id(view, &id, row) != ASSAY_OK) {
            return false;
        }
    }
    return true;
}

void blackout_known_load(struct blackout_known *known,
                         const struct assay_id *team,
                         const struct store_row *row)
{
    const struct assay_joined *all = &known->wordings.all;
    struct store_row claim = *row;
    const bool has_claim = move_to_claim(known->view, &claim);

    if (has_claim && assay_joining_index(all, &claim.record.id) < all->count) {
        return;
    }
    known->has_all &= assay_id_equal(&known->team, team);
    known->team = *team;
    known->phrases.len = 0;
    known->is_private = false;
    if (!has_claim ||
        store_wordings_find(known->view, &claim.record.id, STORE_FOR_DESK,
                            &known->wordings) != ASSAY_OK) {
        known->wordings.all.count = 0;
    }
    for (size_t i = 0; i < all->count; i++) {
        load_from_wording(known, &all->claims[i].id);
    }
    if (known->wants_material &&
        row->record.payload.kind == ASSAY_KIND_CAPTURE) {
        load_from_file(known, row);
    }
    fmt_phrases_drop_repeats(&known->phrases);
    if (known->is_private && !known->has_all) {
        known->all.len = 0;
        blackout_notes_load_all(known->view, team, &known->all);
        known->has_all = true;
    }
}

void blackout_known_clear_for(struct blackout_known *known,
                              struct assay_buffer *result)
{
    assay_buffer_clear_for(&known->phrases, result);
    assay_buffer_clear_for(&known->all, result);
    blackout_same_file_clear(&known->same);
}

void blackout_phrases_of(struct store_view *view, const struct assay_id *team,
                         const struct store_row *row,
                         struct assay_buffer *phrases)
{
    struct blackout_known known = {.view = view};

    blackout_known_load(&known, team, row);
    assay_buffer_add(phrases, assay_buffer_bytes(&known.phrases));
    blackout_known_clear_for(&known, phrases);
}

bool blackout_bar_known(struct store_view *view, const struct assay_id *team,
                        const struct store_row *row, struct assay_bytes text,
                        struct assay_buffer *out)
{
    struct assay_buffer phrases = {0};
    struct assay_buffer ranges = {0};

    blackout_phrases_of(view, team, row, &phrases);
    fmt_phrases_find(&phrases, text, &ranges);
    fmt_phrases_bar(text, &ranges, NULL, out);
    const bool has_phrases = phrases.len > 0;

    assay_buffer_clear_for(&phrases, out);
    assay_buffer_clear_for(&ranges, out);
    return has_phrases;
}
