/* SPDX-License-Identifier: Apache-2.0 */
/*
 * An erased capture has lost its hash and its type, so it counts as any file.
 * Its desk may have signed that none of its own captures is that file. Else
 * only a black-out's copy can tell what it was. That copy may name the private
 * original instead of the erased capture, so it is found through a claim: the
 * claim's copy names it in the capture's place. A hidden wording gets no copy,
 * so its file's copy is known by the time of the black-out.
 */
#include "checked_file.h"

#include "protocol/rules/publication.h"
#include "store/chain/claim_copy.h"
#include "store/chain/wordings.h"
#include "store/refs.h"
#include "workflow/blackout/blackout.h"

/* The capture of which this one is a copy or a still; else the capture itself.
 */
static const struct assay_id *origin_of(const struct assay_record *capture)
{
    const struct assay_id *original =
        assay_record_about(capture, ASSAY_REL_EDITED_FROM);

    return original != NULL ? original : &capture->id;
}

static bool has_same_origin(const struct assay_record *capture,
                            const struct store_place *place)
{
    return assay_id_equal(origin_of(capture),
                          origin_of(&place->capture->row->record));
}

static bool is_same_file(const struct assay_record *capture,
                         const struct assay_capture *about,
                         const struct store_place *place)
{
    return memcmp(about->sha256, place->about.sha256, ASSAY_HASH_SIZE) == 0 ||
           has_same_origin(capture, place);
}

static bool is_in_check(const struct store_check *check,
                        const struct store_place *place)
{
    for (size_t at = 0; at < check->statement_count; at++) {
        const struct store_statement *statement = &check->statements[at];

        for (size_t i = 0; i < statement->place_count; i++) {
            const struct store_place *made_in = &statement->places[i];

            if (made_in->about.media_type.len > 0 &&
                is_same_file(&made_in->capture->row->record, &made_in->about,
                             place)) {
                return true;
            }
        }
    }
    return false;
}

static bool is_other_file(const struct assay_record *capture,
                          const struct store_place *place)
{
    struct assay_capture about;

    return assay_capture_read(capture->body, &about, NULL) == ASSAY_OK &&
           !blackout_is_placeholder(&about) &&
           !is_same_file(capture, &about, place);
}

/* Whether each of a claim's captures is known to be of another file. */
static bool names_only_others(struct store_view *view,
                              const struct assay_record *claim,
                              const struct store_place *place)
{
    struct store_row saved;

    for (size_t i = 0; i < claim->payload.about_count; i++) {
        const struct assay_about *named = &claim->payload.about[i];

        if (named->relation == ASSAY_REL_CAPTURE &&
            (store_view_by_id(view, &named->id, &saved) != ASSAY_OK ||
             !is_other_file(&saved.record, place))) {
            return false;
        }
    }
    return true;
}

/* The claim itself if it was never blacked out. */
static bool find_last_copy(struct store_view *view, struct assay_id claim,
                           struct store_row *row_out)
{
    enum assay_err err = ASSAY_OK;

    for (size_t step = 0; err == ASSAY_OK && step < ASSAY_ORIGINALS_MAX;
         step++) {
        err = store_claim_copy_next(view, &claim);
    }
    return store_view_by_id(view, &claim, row_out) == ASSAY_OK;
}

/* Whether a black-out has copied an erased capture, and all that was made from
 * a capture (that one, or its original) is known to be of another file. If a
 * second copy of the original is erased, the new one may be of either. */
static bool has_other_copy(struct store_visibility *visibility,
                           const struct store_item *erased,
                           const struct assay_id *from,
                           const struct store_place *place)
{
    struct store_view *view = visibility->view;
    struct store_row retraction;
    struct store_row copy;
    bool has_copy = false;
    uint64_t lsn = 0;

    if (store_view_by_id(view, &erased->retracted_by, &retraction) !=
        ASSAY_OK) {
        return false;
    }
    while (store_refs_next(view, from, ASSAY_KIND_CAPTURE, &lsn, &copy) ==
           ASSAY_OK) {
        if (assay_id_equal(&copy.record.id, &erased->id) ||
            !assay_record_names(&copy.record, ASSAY_REL_EDITED_FROM, from)) {
            continue;
        }
        if (!is_other_file(&copy.record, place)) {
            return false;
        }
        has_copy |= copy.record.payload.time_s == erased->retracted_s &&
                    assay_id_equal(assay_record_log(&copy.record),
                                   assay_record_log(&retraction.record));
    }
    return has_copy;
}

/* RECORDS 12.8: "It counts as none of the team's own captures". */
static bool has_no_twin(struct store_view *view,
                        const struct store_item *erased,
                        const struct store_place *place)
{
    const struct assay_authority *of = place->capture->validity.authority;
    struct store_row retraction;

    return of != nullptr && erased->validity.authority != nullptr &&
           assay_id_equal(&of->team, &erased->validity.authority->team) &&
           store_view_by_id(view, &erased->retracted_by, &retraction) ==
               ASSAY_OK &&
           assay_record_names(&retraction.record, ASSAY_REL_ERASES_TWINS,
                              &erased->id);
}

/* Only the desk that has erased a capture can say what its copy is. */
static bool was_another_file(struct store_visibility *visibility,
                             const struct assay_id *erased,
                             const struct store_place *place)
{
    struct store_view *view = visibility->view;
    struct store_row capture;
    struct store_row claim;
    struct store_item item;
    struct assay_id teams[2];
    uint64_t lsn = 0;

    if (store_item_find(view, erased, &capture, &item) != ASSAY_OK ||
        !item.is_blacked_out || has_same_origin(&capture.record, place) ||
        !store_visibility_find_team(visibility, &capture.record, &teams[0])) {
        return false;
    }
    if (has_no_twin(view, &item, place)) {
        return true;
    }
    while (store_refs_next(view, erased, ASSAY_KIND_CLAIM, &lsn, &claim) ==
           ASSAY_OK) {
        if (assay_record_names(&claim.record, ASSAY_REL_CAPTURE, erased) &&
            store_visibility_find_team(visibility, &claim.record, &teams[1]) &&
            assay_id_equal(&teams[0], &teams[1]) &&
            find_last_copy(view, claim.record.id, &claim) &&
            names_only_others(view, &claim.record, place)) {
            return true;
        }
    }
    const struct assay_id origin = *origin_of(&capture.record);

    return has_other_copy(visibility, &item, erased, place) ||
           has_other_copy(visibility, &item, &origin, place);
}

static enum present_checked_file compare(struct store_visibility *visibility,
                                         const struct assay_id *capture,
                                         const struct store_place *place)
{
    struct assay_capture about;
    struct store_row row;

    if (store_view_by_id(visibility->view, capture, &row) != ASSAY_OK) {
        return PRESENT_CHECKED_NO;
    }
    if (assay_capture_read(row.record.body, &about, NULL) == ASSAY_OK) {
        return is_same_file(&row.record, &about, place)
                   ? PRESENT_CHECKED_EARLIER
                   : PRESENT_CHECKED_NO;
    }
    return was_another_file(visibility, capture, place)
               ? PRESENT_CHECKED_NO
               : PRESENT_CHECKED_PERHAPS;
}

static enum present_checked_file
compare_wording(struct store_visibility *visibility,
                const struct assay_id *claim, const struct store_place *place,
                enum present_checked_file found)
{
    struct store_row row;

    if (store_view_by_id(visibility->view, claim, &row) != ASSAY_OK) {
        return found;
    }
    for (size_t i = 0; i < row.record.payload.about_count; i++) {
        const struct assay_about *named = &row.record.payload.about[i];

        if (named->relation == ASSAY_REL_CAPTURE) {
            const enum present_checked_file next =
                compare(visibility, &named->id, place);

            found = next > found ? next : found;
        }
    }
    return found;
}

enum present_checked_file
present_checked_file_of(struct store_visibility *visibility,
                        const struct store_check *check,
                        const struct store_place *place)
{
    enum present_checked_file found = PRESENT_CHECKED_NO;
    struct store_wordings wordings;

    if (is_in_check(check, place)) {
        return PRESENT_CHECKED_YES;
    }
    if (!store_visibility_is_ok(
            visibility, store_wordings_find(visibility->view, &check->item->id,
                                            STORE_FOR_PUBLIC, &wordings))) {
        return PRESENT_CHECKED_EARLIER;
    }
    for (size_t i = 0; i < wordings.all.count; i++) {
        found = compare_wording(visibility, &wordings.all.claims[i].id, place,
                                found);
    }
    return found;
}
