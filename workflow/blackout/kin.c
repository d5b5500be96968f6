/* SPDX-License-Identifier: Apache-2.0 */
#include "kin.h"

#include "formats/quote/phrases.h"
#include "notes.h"
#include "protocol/kinds/capture.h"
#include "protocol/reading/ascii.h"
#include "store/chain/wordings.h"
#include "store/fact_check/belonging.h"
#include "store/lists.h"
#include "store/public/removal.h"
#include "system/array.h"

struct finding {
    struct store_walk walk;
    const struct assay_id *team;
    struct blackout_kin *kin;
};

static const struct assay_id *taken_from(const struct assay_record *file)
{
    const struct assay_id *original =
        assay_record_about(file, ASSAY_REL_EDITED_FROM);

    return original != NULL ? original
                            : assay_record_about(file, ASSAY_REL_POST_OF);
}

static void add_file(struct finding *finding, const struct store_row *row)
{
    if (row->record.payload.kind == ASSAY_KIND_CAPTURE &&
        blackout_is_of_team(finding->walk.view, &row->record, finding->team)) {
        store_walk_ok(&finding->walk,
                      store_lsn_set_add(&finding->kin->files, row->lsn));
    }
}

static void add_same_bytes(struct finding *finding, const uint8_t *sha256)
{
    struct store_list_query query = {.list = STORE_LIST_SHA256};
    struct store_walk *walk = &finding->walk;
    struct store_row row;
    uint64_t lsn = 0;

    memcpy(query.id.hash, sha256, ASSAY_HASH_SIZE);
    while (
        store_walk_ok(walk, store_list_next(walk->view, &query, &lsn, &row))) {
        add_file(finding, &row);
    }
}

static void add_check(struct finding *finding, const struct assay_id *user,
                      bool is_picture)
{
    struct store_walk *walk = &finding->walk;
    struct blackout_kin *kin = finding->kin;
    struct store_wordings wordings;
    struct assay_id claim;
    struct store_row row;

    if (!store_walk_ok(walk,
                       store_removal_claim_of(walk->view, user, &claim)) ||
        !store_walk_ok(walk, store_wordings_find(walk->view, &claim,
                                                 STORE_FOR_DESK, &wordings)) ||
        !store_walk_ok(walk,
                       store_view_by_id(walk->view, &wordings.current, &row))) {
        return;
    }
    if (is_picture) {
        store_walk_ok(walk, store_lsn_set_add(&kin->pictured, row.lsn));
    }
    if (store_lsn_set_has(&kin->checks, row.lsn)) {
        return;
    }
    store_walk_ok(walk, store_lsn_set_add(&kin->checks, row.lsn));
    for (size_t i = 0; i < wordings.all.count; i++) {
        blackout_notes_load(walk->view, finding->team,
                            &wordings.all.claims[i].id, &kin->phrases);
    }
}

static void add_checks(struct finding *finding, const struct assay_id *file,
                       bool is_picture)
{
    struct store_row row;

    for (uint64_t kind = ASSAY_KIND_CLAIM; kind <= ASSAY_KIND_SOURCE; kind++) {
        uint64_t lsn = 0;

        while (store_walk_next(&finding->walk, file, kind, &lsn, &row)) {
            if (blackout_is_of_team(finding->walk.view, &row.record,
                                    finding->team)) {
                add_check(finding, &row.record.id, is_picture);
            }
        }
    }
}

/* Only the bytes of originals are compared. The copies of unrelated files may
 * all be the same note, which says that the file is private. */
static void step_from(struct finding *finding, const struct assay_record *file)
{
    const struct assay_id *whole = taken_from(file);
    struct store_walk *walk = &finding->walk;
    struct assay_capture about;
    struct store_row row;
    uint64_t lsn = 0;
    const bool is_held =
        file->body.data != NULL &&
        assay_capture_read(file->body, &about, NULL) == ASSAY_OK;

    if (whole == NULL && is_held) {
        add_same_bytes(finding, about.sha256);
    } else if (whole != NULL &&
               store_walk_ok(walk, store_view_by_id(walk->view, whole, &row))) {
        add_file(finding, &row);
    }
    while (store_walk_next(walk, &file->id, ASSAY_KIND_CAPTURE, &lsn, &row)) {
        if (taken_from(&row.record) != NULL) {
            add_file(finding, &row);
        }
    }
    blackout_notes_load(walk->view, finding->team, &file->id,
                        &finding->kin->phrases);
    add_checks(finding, &file->id,
               is_held && assay_ascii_has(about.media_type, 0, "image/"));
}

static int compare_phrases(const void *a, const void *b)
{
    return memcmp(a, b, sizeof(struct fmt_phrase));
}

enum assay_err blackout_kin_find(struct store_view *view,
                                 const struct assay_id *team,
                                 const struct store_row *capture,
                                 struct blackout_kin *kin_out)
{
    struct finding finding = {{.view = view}, team, kin_out};
    const struct store_lsn_set *files = &kin_out->files;
    const uint64_t last_lsn = store_view_last_lsn(view);
    struct store_row row;

    *kin_out = (struct blackout_kin){0};
    if (store_lsn_set_init(&kin_out->files, last_lsn) != ASSAY_OK ||
        store_lsn_set_init(&kin_out->checks, last_lsn) != ASSAY_OK ||
        store_lsn_set_init(&kin_out->pictured, last_lsn) != ASSAY_OK) {
        return ASSAY_E_NOMEM;
    }
    add_file(&finding, capture);
    for (size_t i = 0; i < files->count; i++) {
        if (store_walk_ok(&finding.walk,
                          store_view_by_lsn(view, files->list[i], &row))) {
            step_from(&finding, &row.record);
        }
    }
    (void)system_array_unique(&kin_out->phrases, sizeof(struct fmt_phrase),
                              compare_phrases);
    store_walk_ok(&finding.walk, assay_buffer_err(&kin_out->phrases));
    return finding.walk.err;
}

void blackout_kin_clear(struct blackout_kin *kin)
{
    store_lsn_set_clear(&kin->files);
    store_lsn_set_clear(&kin->checks);
    store_lsn_set_clear(&kin->pictured);
    assay_buffer_clear(&kin->phrases);
}
