/* SPDX-License-Identifier: Apache-2.0 */
#include "takedowns.h"

#include "protocol/record/envelope.h"
#include "store/chain/wordings.h"
#include "store/changes/takedowns.h"
#include "store/public/cover.h"
#include "store/refs.h"
#include "system/array.h"

/* Adds the wordings and edits that a decision about a record covers, or did. */
static enum assay_err add_wordings(struct web_takedowns *takedowns,
                                   struct assay_id id)
{
    struct store_visibility *visibility = takedowns->visit->visibility;
    struct store_lineage lineage = {NULL, 0};
    uint64_t signed_count = 0;
    enum assay_err err = store_refs_count(
        visibility->view, &id, ASSAY_KIND_TAKEDOWN, 0, 1, &signed_count);

    if (err == ASSAY_OK) {
        err = store_wordings_list(visibility->view, &id, STORE_EVER_PUBLIC,
                                  &lineage);
    }
    if (err == ASSAY_OK && lineage.count == 1 && signed_count > 0) {
        store_lineage_clear(&lineage);
        err = store_takedown_list_edits(visibility->view, &id, NULL, &lineage);
    }
    for (size_t i = 1; i < lineage.count; i++) {
        if (signed_count > 0 ||
            store_cover_find_id(visibility, &lineage.entries[i].id, NULL)) {
            SYSTEM_ARRAY_ADD(&takedowns->ids, lineage.entries[i].id);
        }
    }
    store_lineage_clear(&lineage);
    return err == ASSAY_OK ? assay_buffer_err(&takedowns->ids) : err;
}

enum assay_err web_takedowns_begin(struct web_takedowns *takedowns,
                                   struct present_visit *visit)
{
    struct store_view *view = visit->visibility->view;
    struct assay_id desk = {{0}};

    *takedowns =
        (struct web_takedowns){.visit = visit,
                               .unhidden = {.ledger = visit->room->ledger,
                                            .view = view,
                                            .team = visit->room->team,
                                            .ignores_covers = true}};
    enum assay_err err = store_takedowns_list(view, &takedowns->ids);

    while (err == ASSAY_OK &&
           (err = store_heard_next_desk(view, &desk)) == ASSAY_OK) {
        if (present_visit_is_of(visit, &desk)) {
            err = store_choice_list_heard(view, &desk, &takedowns->ids);
        }
    }
    err = assay_allow_not_found(err);
    const size_t count = takedowns->ids.len / ASSAY_ID_SIZE;

    for (size_t i = 0; err == ASSAY_OK && i < count; i++) {
        const struct assay_id *ids = system_array_items(&takedowns->ids);

        err = add_wordings(takedowns, ids[i]);
    }
    (void)system_array_unique(&takedowns->ids, ASSAY_ID_SIZE,
                              assay_envelope_compare_ids);
    return err;
}

bool web_takedowns_would_show(struct web_takedowns *takedowns,
                              const struct store_row *row)
{
    return store_visibility_shows(&takedowns->unhidden, &row->record);
}

const char *web_takedowns_word(struct web_takedowns *takedowns,
                               const struct store_row *row)
{
    if (!store_visibility_may_have_shown(&takedowns->unhidden, &row->record)) {
        return NULL;
    }
    if (store_cover_find(takedowns->visit->visibility, &row->record, NULL)) {
        return "hidden";
    }
    if (present_visit_shows(takedowns->visit, row)) {
        return row->is_erased ? "erased" : "restored";
    }
    if (web_takedowns_would_show(takedowns, row)) {
        return "hidden";
    }
    return row->is_erased ? "erased" : NULL;
}

enum assay_err web_takedowns_end(struct web_takedowns *takedowns)
{
    store_visibility_clear(&takedowns->unhidden);
    assay_buffer_clear(&takedowns->ids);
    return takedowns->unhidden.err;
}

enum assay_err web_takedowns_find(struct present_visit *visit,
                                  const struct assay_id *claim,
                                  struct store_takedown *takedown_out)
{
    struct store_visibility *room = visit->visibility;
    struct store_visibility uncovered = {.ledger = room->ledger,
                                         .view = room->view,
                                         .team = room->team,
                                         .ignores_covers = true};
    struct store_cover cover;
    struct store_row row;
    enum assay_err err = store_view_by_id(room->view, claim, &row);

    if (err != ASSAY_OK) {
        return err;
    }
    if (row.record.payload.kind == ASSAY_KIND_CLAIM &&
        store_cover_find(room, &row.record, &cover) && cover.is_taken_down &&
        store_visibility_shows(&uncovered, &row.record)) {
        *takedown_out = cover.takedown;
    } else {
        err = uncovered.err == ASSAY_OK ? ASSAY_E_NOT_FOUND : uncovered.err;
    }
    store_visibility_clear(&uncovered);
    return err;
}

enum assay_err web_takedowns_version(struct present_visit *visit,
                                     uint64_t *version_out)
{
    struct store_view *view = visit->visibility->view;
    struct store_takedown takedown = {0};
    struct assay_buffer named = {0};
    enum assay_err err = store_takedowns_version(view, version_out);

    /* One that came and went between two calls is a change, too. */
    if (err == ASSAY_OK) {
        err = store_takedowns_list_signed(view, &named);
        *version_out += named.len;
    }
    assay_buffer_clear(&named);
    while (err == ASSAY_OK &&
           (err = store_takedown_next(view, NULL, &takedown)) == ASSAY_OK) {
        uint64_t part = 0;

        memcpy(&part, takedown.id.hash, sizeof(part));
        *version_out ^= part;
    }
    return assay_allow_not_found(err);
}
