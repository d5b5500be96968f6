/* SPDX-License-Identifier: Apache-2.0 */
#include "bearing.h"

#include "../chain/links.h"
#include "../damaged.h"
#include "../refs.h"
#include "protocol/kinds/page_notice.h"
#include "protocol/rules/joining.h"

/* From an approval of an answer to an objection, down to the claim. */
#define DEPTH_MAX 8

static bool is_ok(struct store_bearing *bearing, enum assay_err err)
{
    return store_visibility_is_ok(&bearing->room, err);
}

/* Damage in one check must not stop the search in the others. */
static void end_fence(struct store_bearing *bearing, struct store_fence *fence)
{
    if (store_fence_end(fence, bearing->room.err) == ASSAY_E_NOT_FOUND) {
        store_visibility_recover(&bearing->room);
    }
}

/* Moves to the next record of a kind that names another. */
static bool next_naming(struct store_bearing *bearing,
                        const struct assay_id *id, uint64_t kind,
                        struct store_row *row)
{
    uint64_t lsn = row->lsn;

    return is_ok(bearing,
                 store_refs_next(bearing->room.view, id, kind, &lsn, row));
}

static void add_claim_of(struct store_bearing *bearing,
                         const struct assay_id *id)
{
    struct store_row row;

    if (store_bearing_find_claim(bearing->room.view, *id, &row)) {
        is_ok(bearing, store_lsn_set_add(&bearing->claims, row.lsn));
    }
}

/* Any change of a check may make its verdicts stale, in any version. */
static void add_borrowers(struct store_bearing *bearing,
                          const struct store_row *claim)
{
    struct store_row basis = {.lsn = 0};

    if (store_lsn_set_has(&bearing->lenders, claim->lsn)) {
        return;
    }
    is_ok(bearing, store_lsn_set_add(&bearing->lenders, claim->lsn));
    while (
        next_naming(bearing, &claim->record.id, ASSAY_KIND_VERDICT, &basis)) {
        const struct assay_id *id = &basis.record.id;
        struct store_row row = {.lsn = 0};

        while (next_naming(bearing, id, ASSAY_KIND_VERDICT, &row)) {
            if (assay_record_names(&row.record, ASSAY_REL_RESTS_ON, id) &&
                store_visibility_is_published(&bearing->room, &row.record)) {
                add_claim_of(bearing, &row.record.id);
            }
        }
    }
}

/* A rewording may count after its retraction. */
static void add_linked(struct store_bearing *bearing,
                       const struct assay_id *claim)
{
    struct store_visibility *room = &bearing->room;
    struct store_row row;
    uint64_t lsn = 0;

    while (is_ok(bearing, store_links_next(room->view, claim, STORE_LINKS_ANY,
                                           &lsn, &row))) {
        const struct assay_record *link = &row.record;
        struct assay_id other;
        const uint64_t relation = assay_joining_relation(link, claim, &other);
        const bool leads_on =
            relation == ASSAY_REL_SAME_AS ||
            (relation == ASSAY_REL_PART_OF && assay_record_is_on(link, claim));

        if ((relation == ASSAY_REL_REPLACES ||
             (leads_on && store_visibility_upholds(room, link))) &&
            store_visibility_may_have_shown(room, link)) {
            add_claim_of(bearing, &other);
        }
    }
}

static void add_users(struct store_bearing *bearing,
                      const struct assay_id *capture, uint64_t kind)
{
    struct store_row row = {.lsn = 0};

    while (next_naming(bearing, capture, kind, &row)) {
        if (store_visibility_may_have_shown(&bearing->room, &row.record)) {
            add_claim_of(bearing, &row.record.id);
        }
    }
}

static void add_citing(struct store_bearing *bearing,
                       const struct assay_record *notice)
{
    struct store_view *view = bearing->room.view;
    struct assay_page_notice said;
    struct store_lsn_set found = {};
    struct store_row row;

    if (bearing->find_citing != nullptr &&
        is_ok(bearing, store_lsn_set_init(&found, store_view_last_lsn(view)))) {
        bearing->lacks_citing |= !assay_page_notice_of(notice, &said) ||
                                 !bearing->find_citing(view, said.url, &found);
    }
    for (size_t i = 0; i < found.count; i++) {
        if (store_readable_by_lsn(view, found.list[i], &row) == ASSAY_OK &&
            store_visibility_may_have_shown(&bearing->room, &row.record)) {
            add_claim_of(bearing, &row.record.id);
        }
    }
    store_lsn_set_clear(&found);
}

/* A team that the room doesn't show can still reword a claim that others have
 * rated, and change a verdict that they have borrowed. */
static void add_dependents(struct store_bearing *bearing,
                           const struct assay_record *record)
{
    const struct assay_id *reworded =
        assay_record_about(record, ASSAY_REL_REPLACES);
    struct store_row claim;

    if (store_bearing_find_claim(bearing->room.view, record->id, &claim)) {
        add_borrowers(bearing, &claim);
    }
    for (size_t i = 0; i < record->payload.about_count; i++) {
        if (store_bearing_find_claim(bearing->room.view,
                                     record->payload.about[i].id, &claim)) {
            add_borrowers(bearing, &claim);
        }
    }
    if (reworded != nullptr) {
        add_claim_of(bearing, reworded);
    }
}

/* Adds the claims of a record that is new, or that has changed. */
static void add_subjects(struct store_bearing *bearing,
                         const struct assay_record *record)
{
    const struct assay_payload *payload = &record->payload;
    const bool is_shown =
        store_visibility_may_have_shown(&bearing->room, record);

    if (is_shown && payload->kind == ASSAY_KIND_CAPTURE) {
        add_users(bearing, &record->id, ASSAY_KIND_CLAIM);
        add_users(bearing, &record->id, ASSAY_KIND_SOURCE);
    } else if (is_shown && payload->kind == ASSAY_KIND_PAGE_NOTICE) {
        add_citing(bearing, record);
    } else if (is_shown) {
        add_claim_of(bearing, &record->id);
        for (size_t i = 0; i < payload->about_count; i++) {
            add_claim_of(bearing, &payload->about[i].id);
        }
    } else if (store_visibility_is_published(&bearing->room, record)) {
        add_dependents(bearing, record);
    }
}

/* A draft keeps its old LSN, so the record that publishes it stands for it. */
static bool changes_another(const struct assay_record *record,
                            uint64_t relation)
{
    return relation == ASSAY_REL_RELEASES || relation == ASSAY_REL_ADMITS ||
           (relation == ASSAY_REL_ON &&
            (record->payload.kind == ASSAY_KIND_RETRACT ||
             record->payload.kind == ASSAY_KIND_ENDORSE));
}

enum assay_err store_bearing_begin(struct store_bearing *bearing,
                                   const struct store_visibility *room)
{
    const uint64_t last_lsn = store_view_last_lsn(room->view);

    *bearing = (struct store_bearing){.room = {.ledger = room->ledger,
                                               .view = room->view,
                                               .team = room->team,
                                               .ignores_covers = true}};
    is_ok(bearing, store_lsn_set_init(&bearing->claims, last_lsn));
    is_ok(bearing, store_lsn_set_init(&bearing->lenders, last_lsn));
    return bearing->room.err;
}

void store_bearing_name(struct store_bearing *bearing,
                        const struct assay_record *record)
{
    struct store_fence fence = store_fence_begin(bearing->room.view);
    struct store_row row;

    add_subjects(bearing, record);
    for (size_t i = 0; i < record->payload.about_count; i++) {
        if (changes_another(record, record->payload.about[i].relation) &&
            store_visibility_is_published(&bearing->room, record) &&
            store_readable_by_id(bearing->room.view,
                                 &record->payload.about[i].id,
                                 &row) == ASSAY_OK) {
            add_subjects(bearing, &row.record);
        }
    }
    end_fence(bearing, &fence);
}

void store_bearing_spread(struct store_bearing *bearing)
{
    while (bearing->spread_count < bearing->claims.count) {
        const uint64_t lsn = bearing->claims.list[bearing->spread_count++];
        struct store_fence fence = store_fence_begin(bearing->room.view);
        struct store_row claim;

        if (is_ok(bearing,
                  store_view_by_lsn(bearing->room.view, lsn, &claim))) {
            add_borrowers(bearing, &claim);
            add_linked(bearing, &claim.record.id);
        }
        end_fence(bearing, &fence);
    }
}

enum assay_err store_bearing_end(struct store_bearing *bearing)
{
    store_lsn_set_clear(&bearing->claims);
    store_lsn_set_clear(&bearing->lenders);
    store_visibility_clear(&bearing->room);
    return bearing->room.err;
}

bool store_bearing_find_claim(struct store_view *view, struct assay_id id,
                              struct store_row *row_out)
{
    for (int depth = 0; depth < DEPTH_MAX &&
                        store_readable_by_id(view, &id, row_out) == ASSAY_OK;
         depth++) {
        const struct assay_id *on =
            assay_record_about(&row_out->record, ASSAY_REL_ON);

        if (row_out->record.payload.kind == ASSAY_KIND_CLAIM || on == NULL) {
            return row_out->record.payload.kind == ASSAY_KIND_CLAIM;
        }
        id = *on;
    }
    return false;
}
