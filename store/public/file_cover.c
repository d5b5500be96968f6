/* SPDX-License-Identifier: Apache-2.0 */
#include "file_cover.h"

#include "../chain/chain.h"
#include "../changes/takedowns.h"
#include "../erased.h"
#include "../inputs.h"
#include "../lists.h"
#include "../teams/mirrored.h"
#include "../view_cache.h"
#include "cover.h"
#include "protocol/kinds/capture.h"
#include "protocol/rules/publication.h"
#include "protocol/rules/retraction.h"
#include "system/array.h"

/* A capture, and the hash of its bytes. */
struct file {
    struct assay_id id;
    struct assay_id sha256;
};

/* The record may have come without its body, so it is read again. */
static enum assay_err read_held(struct store_view *view, struct file *file)
{
    struct assay_capture body;
    struct store_row row;
    const enum assay_err err = store_view_by_id(view, &file->id, &row);

    if (err != ASSAY_OK) {
        return err;
    }
    if (row.record.body.data == NULL ||
        assay_capture_read(row.record.body, &body, NULL) != ASSAY_OK) {
        return ASSAY_E_NOT_FOUND;
    }
    memcpy(file->sha256.hash, body.sha256, ASSAY_HASH_SIZE);
    return ASSAY_OK;
}

/* False also if this ledger never had the body. */
static bool read_lost(struct store_visibility *visibility, struct file *file)
{
    struct store_erased erased;
    struct store_row by;

    if (!store_visibility_is_ok(
            visibility,
            store_erased_get(visibility->view, &file->id, &erased)) ||
        !erased.has_page || !erased.has_by) {
        return false;
    }
    memcpy(file->sha256.hash, erased.page, ASSAY_HASH_SIZE);
    return store_visibility_is_ok(
               visibility,
               store_view_by_id(visibility->view, &erased.by, &by)) &&
           assay_retraction_blacks_out(&by.record);
}

/* Lists the blacked-out captures about which somebody has decided. A black-out
 * adds one, but that changes no page: it has covered its twins before. A later
 * decision about one changes all pages, so this notes no inputs. */
static void list_lost(struct store_visibility *visibility)
{
    struct store_view *view = visibility->view;
    struct assay_buffer decided = {0};
    struct assay_buffer key = {0};
    struct store_inputs *inputs = store_inputs_into(nullptr);

    visibility->knows_lost_files = true;
    assay_buffer_add_byte(&key, 1);
    if (!store_view_cache_get(view, STORE_QUESTION_LOST_FILES, &key,
                              &visibility->lost_files) &&
        store_visibility_is_ok(visibility,
                               store_choice_list_hidden(view, &decided)) &&
        store_visibility_is_ok(visibility,
                               store_takedowns_list_signed(view, &decided))) {
        const struct assay_id *ids = system_array_items(&decided);

        for (size_t i = 0; i < decided.len / sizeof(*ids); i++) {
            struct file file = {.id = ids[i]};

            if (read_lost(visibility, &file)) {
                SYSTEM_ARRAY_ADD(&visibility->lost_files, file);
            }
        }
        if (visibility->err == ASSAY_OK) {
            store_view_cache_put(view, STORE_QUESTION_LOST_FILES, &key,
                                 &visibility->lost_files);
        }
    }
    store_visibility_is_ok(visibility,
                           assay_buffer_err(&visibility->lost_files));
    (void)store_inputs_into(inputs);
    assay_buffer_clear(&decided);
    assay_buffer_clear(&key);
}

static bool has_covered_twin(struct store_visibility *visibility,
                             const struct assay_record *capture,
                             const struct assay_id *sha256)
{
    const struct store_list_query query = {.list = STORE_LIST_SHA256,
                                           .id = *sha256};
    struct store_row row;
    uint64_t lsn = 0;

    while (store_visibility_is_ok(
        visibility, store_list_next(visibility->view, &query, &lsn, &row))) {
        if (store_cover_is_decided(visibility, capture, STORE_BOND_SAME_BYTES,
                                   &row.record.id)) {
            return true;
        }
    }
    if (visibility->has_erasures && !visibility->knows_lost_files) {
        list_lost(visibility);
    }
    const struct file *lost = system_array_items(&visibility->lost_files);

    for (size_t i = 0; i < visibility->lost_files.len / sizeof(*lost); i++) {
        if (assay_id_equal(&lost[i].sha256, sha256) &&
            store_cover_is_decided(visibility, capture, STORE_BOND_SAME_BYTES,
                                   &lost[i].id)) {
            return true;
        }
    }
    return store_visibility_is_ok(
        visibility, store_mirrored_hides_page(visibility->view, sha256->hash));
}

/* Whether the capture that a file names with a relation is covered. */
static bool is_named_covered(struct store_visibility *visibility,
                             const struct assay_record *file, uint64_t relation)
{
    const struct assay_id *id = assay_record_about(file, relation);
    const enum store_bond bond = relation == ASSAY_REL_POST_OF
                                     ? STORE_BOND_POSTS
                                     : STORE_BOND_PAGE_PARTS;
    struct store_row row;

    return id != NULL &&
           store_visibility_is_ok(
               visibility, store_view_by_id(visibility->view, id, &row)) &&
           store_cover_is_decided(visibility, file, bond, id);
}

/* Moves from a copy to the capture that a black-out has replaced with it. */
static bool move_to_original(struct store_visibility *visibility,
                             struct store_row *row)
{
    const struct assay_id *named =
        assay_record_about(&row->record, ASSAY_REL_EDITED_FROM);
    struct store_item item;

    if (named == NULL) {
        return false;
    }
    const struct assay_id id = *named;

    return store_visibility_is_ok(
               visibility,
               store_item_find(visibility->view, &id, row, &item)) &&
           item.is_blacked_out;
}

static bool was_covered(struct store_visibility *visibility,
                        const struct assay_record *copy)
{
    struct store_row row = {.record = *copy};

    for (size_t step = 0;
         step < ASSAY_ORIGINALS_MAX && move_to_original(visibility, &row);
         step++) {
        const struct assay_id *page =
            assay_record_about(&row.record, ASSAY_REL_BELONGS_TO);
        struct file original = {.id = row.record.id};
        struct file owner = {.id = page != NULL ? *page : original.id};

        if ((read_lost(visibility, &original) &&
             has_covered_twin(visibility, copy, &original.sha256)) ||
            (page != NULL && read_lost(visibility, &owner) &&
             has_covered_twin(visibility, copy, &owner.sha256)) ||
            is_named_covered(visibility, &row.record, ASSAY_REL_POST_OF) ||
            is_named_covered(visibility, &row.record, ASSAY_REL_BELONGS_TO)) {
            return true;
        }
    }
    return false;
}

bool store_file_is_covered(struct store_visibility *visibility,
                           const struct assay_record *capture)
{
    struct file file = {.id = capture->id};

    if (!store_cover_is_possible(visibility)) {
        return false;
    }
    return (store_visibility_is_ok(visibility,
                                   read_held(visibility->view, &file)) &&
            has_covered_twin(visibility, capture, &file.sha256)) ||
           is_named_covered(visibility, capture, ASSAY_REL_POST_OF) ||
           is_named_covered(visibility, capture, ASSAY_REL_BELONGS_TO) ||
           (assay_record_about(capture, ASSAY_REL_EDITED_FROM) != NULL &&
            was_covered(visibility, capture));
}

enum assay_err store_file_list_taken_along(struct store_view *view,
                                           const struct assay_id *team,
                                           const struct assay_id *capture,
                                           struct assay_id *takedown_out,
                                           struct assay_buffer *ids)
{
    struct file file = {.id = *capture};
    enum assay_err err = read_held(view, &file);
    const struct store_list_query query = {.list = STORE_LIST_SHA256,
                                           .id = file.sha256};
    struct store_takedown takedown;
    struct store_item twin;
    struct store_row row;
    uint64_t lsn = 0;
    bool is_found = false;

    while (err == ASSAY_OK &&
           (err = store_list_next(view, &query, &lsn, &row)) == ASSAY_OK) {
        err = store_takedown_by_team(view, &row.record.id, team, &takedown);
        if (err == ASSAY_OK && !is_found) {
            is_found = true;
            *takedown_out = takedown.main;
        } else if (err == ASSAY_E_NOT_FOUND) {
            err = store_item_fill(view, &row, false, &twin);
            if (err == ASSAY_OK && !twin.is_waiting) {
                SYSTEM_ARRAY_ADD(ids, twin.id);
            }
        }
    }
    if (err != ASSAY_E_NOT_FOUND || !is_found) {
        return err;
    }
    return assay_buffer_err(ids);
}
