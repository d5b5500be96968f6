/* SPDX-License-Identifier: Apache-2.0 */
/*
 * Finds the twins of the files with the words, which go with them. Also lists
 * the checks that show the same chat or screenshot, and that the black-out
 * doesn't cover: the words were not found in what they share, or they have an
 * edited copy.
 */
#include "parts.h"

#include "notes.h"
#include "same_file.h"
#include "store/fact_check/wordings.h"
#include "store/public/removal.h"
#include "store/refs.h"
#include "system/array.h"

struct search {
    struct blackout *blackout;
    struct store_view *view;
    struct store_lsn_set files;
    struct store_lsn_set listed; /* Claims. */
};

static bool may_know(struct search *search, const struct store_row *row,
                     struct store_stage *stage)
{
    return blackout_is_ok(search->blackout,
                          store_stage_of(search->view, row, stage)) &&
           blackout_may_know(&search->blackout->by.team, stage);
}

/* Finds the wording to work on, or else the one that readers have. */
static bool find_wording(struct search *search, const struct assay_id *claim,
                         struct store_row *row, struct store_stage *stage)
{
    static const enum store_scope scopes[] = {STORE_FOR_DESK, STORE_FOR_PUBLIC};
    struct store_wordings wordings;

    for (size_t i = 0; i < sizeof(scopes) / sizeof(scopes[0]); i++) {
        if (blackout_is_ok(search->blackout,
                           store_wordings_find(search->view, claim, scopes[i],
                                               &wordings)) &&
            blackout_is_ok(
                search->blackout,
                store_view_by_id(search->view, &wordings.current, row)) &&
            may_know(search, row, stage)) {
            return true;
        }
    }
    return false;
}

static void list_check(struct search *search, const struct store_row *user)
{
    struct blackout *blackout = search->blackout;
    struct store_stage stage;
    struct store_row row;
    struct assay_id claim;

    if (user->is_erased || !may_know(search, user, &stage) ||
        (stage.is_dropped && stage.waits)) {
        return;
    }
    const bool is_ours =
        assay_id_equal(&stage.author->team, &blackout->by.team);

    /* Another desk may show the file in this very check. */
    if (blackout_is_ok(blackout, store_removal_claim_of(
                                     search->view, &user->record.id, &claim)) &&
        (!is_ours || blackout_part_of(blackout, &claim) == NULL) &&
        find_wording(search, &claim, &row, &stage) &&
        !store_lsn_set_has(&search->listed, row.lsn)) {
        const struct blackout_remainder check = {
            row.record.id, is_ours ? "same-material" : "their-material",
            assay_id_equal(&stage.author->team, &blackout->by.team)};

        SYSTEM_ARRAY_ADD(&blackout->remainders, check);
        blackout_is_ok(blackout, store_lsn_set_add(&search->listed, row.lsn));
    }
}

static void list_checks(struct search *search, const struct assay_id *file)
{
    struct store_row row;

    for (uint64_t kind = ASSAY_KIND_CLAIM; kind <= ASSAY_KIND_SOURCE; kind++) {
        uint64_t lsn = 0;

        while (blackout_is_ok(
            search->blackout,
            store_refs_next(search->view, file, kind, &lsn, &row))) {
            list_check(search, &row);
        }
    }
}

/* Unrelated pages may have equal screenshots, such as of an error. */
static bool is_new_twin(const struct blackout *blackout,
                        struct store_view *view, const struct store_row *row)
{
    const struct blackout_part *part =
        blackout_part_of(blackout, &row->record.id);

    return !row->is_erased && (part == nullptr || !part->file_has_words) &&
           assay_record_about(&row->record, ASSAY_REL_BELONGS_TO) == nullptr &&
           blackout_is_of_team(view, &row->record, &blackout->by.team) &&
           !system_array_has_id(system_array_items(&blackout->twins),
                                blackout->twins.len / ASSAY_ID_SIZE,
                                &row->record.id);
}

bool blackout_find_twins(struct blackout *blackout, struct store_view *view)
{
    const size_t len = blackout->twins.len;
    struct store_lsn_set files = {};
    struct store_row row;

    blackout_is_ok(blackout,
                   store_lsn_set_init(&files, store_view_last_lsn(view)));
    for (size_t i = 0; blackout->err == ASSAY_OK && i < blackout->part_count;
         i++) {
        const struct blackout_part *part = &blackout->parts[i];

        if (part->file_has_words && !part->is_attached) {
            blackout_is_ok(blackout, store_lsn_set_add(&files, part->lsn));
        }
    }
    blackout_is_ok(blackout, blackout_same_file_add_twins(
                                 view, &blackout->by.team, &files));
    for (size_t i = 0; i < files.count; i++) {
        if (blackout_is_ok(blackout,
                           store_view_by_lsn(view, files.list[i], &row)) &&
            is_new_twin(blackout, view, &row)) {
            SYSTEM_ARRAY_ADD(&blackout->twins, row.record.id);
        }
    }
    blackout_is_ok(blackout, assay_buffer_err(&blackout->twins));
    store_lsn_set_clear(&files);
    return blackout->twins.len > len;
}

void blackout_list_same_material(struct blackout *blackout,
                                 struct store_view *view)
{
    struct search search = {.blackout = blackout, .view = view};
    const uint64_t last_lsn = store_view_last_lsn(view);
    struct store_row row;

    blackout_is_ok(blackout, store_lsn_set_init(&search.files, last_lsn));
    blackout_is_ok(blackout, store_lsn_set_init(&search.listed, last_lsn));
    for (size_t i = 0; blackout->err == ASSAY_OK && i < blackout->part_count;
         i++) {
        const struct blackout_part *part = &blackout->parts[i];

        /* A claim's screenshot may have words that no program finds. */
        if (part->file_has_words || (part->is_checked && part->is_unread)) {
            blackout_is_ok(blackout,
                           store_lsn_set_add(&search.files, part->lsn));
        }
    }
    blackout_is_ok(blackout, blackout_same_file_extend(view, &blackout->by.team,
                                                       &search.files));
    for (size_t i = 0; i < search.files.count; i++) {
        if (blackout_is_ok(blackout, store_view_by_lsn(
                                         view, search.files.list[i], &row)) &&
            !row.is_erased) {
            list_checks(&search, &row.record.id);
        }
    }
    store_lsn_set_clear(&search.files);
    store_lsn_set_clear(&search.listed);
}
