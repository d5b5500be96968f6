/* SPDX-License-Identifier: Apache-2.0 */
/* Lists the checks that a black-out covers, and their parts. */
#include "parts.h"

#include "store/chain/claim_copy.h"
#include "store/chain/page_notices.h"
#include "store/desk/files.h"
#include "store/desk/stage.h"
#include "store/fact_check/parts.h"
#include "store/fact_check/verdicts.h"
#include "store/fact_check/whole.h"
#include "store/fact_check/wordings.h"
#include "store/lists.h"
#include "store/public/cover.h"
#include "store/public/file_cover.h"
#include "store/public/removal.h"
#include "store/public/wording_orders.h"
#include "store/refs.h"
#include "system/array.h"

#include <stdlib.h>

#define UNPUBLISHED (STORE_IS_DRAFT | STORE_IS_UNAPPROVED)

struct gathering {
    struct blackout *blackout;
    struct store_view *view;
    struct store_visibility room; /* The desk's own. */
    struct store_lsn_set listed;  /* Captures that a list by address had. */
    size_t check_index;           /* Of the check at hand. */
    bool is_check_covered;
};

/* A published verdict stands while its correction is a draft. */
static void weigh_verdict(struct gathering *gathering,
                          const struct store_item *item,
                          struct blackout_part *part)
{
    struct store_row newer;
    uint64_t cursor = 0;

    part->is_draft = store_why_withheld(gathering->view, &item->row->record,
                                        UNPUBLISHED) != 0;
    while (part->is_live &&
           blackout_is_ok(
               gathering->blackout,
               store_verdicts_newer(gathering->view, item, &cursor, &newer))) {
        part->is_live = !part->is_draft &&
                        store_why_withheld(gathering->view, &newer.record,
                                           UNPUBLISHED) != 0;
    }
}

/* The copy of a hidden draft hides the same wordings as the draft would. */
static bool is_wording_covered(struct gathering *gathering,
                               const struct assay_record *claim)
{
    struct store_cover cover;

    return store_cover_find(&gathering->room, claim, &cover) &&
           (cover.is_late || cover.is_taken_down ||
            !store_wording_order_is_on_last_draft(&gathering->room, claim));
}

/* What is covered through another record stays so through that one's copy. */
static bool is_covered(struct gathering *gathering,
                       const struct assay_record *record)
{
    if (record->payload.kind == ASSAY_KIND_CLAIM) {
        return !gathering->is_check_covered &&
               is_wording_covered(gathering, record);
    }
    return store_cover_is_decided(&gathering->room, record, STORE_BOND_COPIES,
                                  &record->id) ||
           (record->payload.kind == ASSAY_KIND_CAPTURE &&
            store_file_is_covered(&gathering->room, record));
}

/* A neighbour's drafts are none of this desk's business. */
static void add(struct gathering *gathering, uint64_t lsn)
{
    struct blackout *blackout = gathering->blackout;
    struct store_item item;
    struct store_row row;

    if (!blackout_is_ok(blackout,
                        store_view_by_lsn(gathering->view, lsn, &row)) ||
        blackout_part_of(blackout, &row.record.id) != NULL ||
        !blackout_is_ok(blackout,
                        store_item_fill(gathering->view, &row, false, &item)) ||
        item.validity.authority == NULL) {
        return;
    }
    struct blackout_part part = {
        .id = item.id,
        .kind = row.record.payload.kind,
        .lsn = lsn,
        .origin = item.publication.origin,
        .time_s = row.record.payload.time_s,
        .check_index = gathering->check_index,
        .is_ours =
            assay_id_equal(&item.validity.authority->team, &blackout->by.team),
        .is_signers =
            assay_validity_same_person(item.validity.authority, &blackout->by),
        .is_draft = item.is_waiting,
        .is_live = item.validity.state == ASSAY_STANDS && !item.is_retracted &&
                   item.body == STORE_BODY_HELD,
        .is_blacked_out = item.is_blacked_out,
        .is_covered = is_covered(gathering, &row.record)};

    if (part.kind == ASSAY_KIND_VERDICT) {
        weigh_verdict(gathering, &item, &part);
    }
    if (part.is_ours || !item.is_waiting) {
        blackout_add_part(blackout, &part);
    }
}

static void add_parts_of(struct gathering *gathering, struct assay_id id)
{
    struct store_parts parts = {0};
    const struct store_lsn_set *sets[] = {&parts.own, &parts.others,
                                          &parts.shared};

    blackout_is_ok(gathering->blackout,
                   store_parts_gather(gathering->view, &id, STORE_TO_BLACK_OUT,
                                      true, &parts));
    for (size_t set = 0; set < sizeof(sets) / sizeof(sets[0]); set++) {
        for (size_t i = 0; i < sets[set]->count; i++) {
            add(gathering, sets[set]->list[i]);
        }
    }
    store_parts_clear(&parts);
}

/* The desk may have published a page again only to show that it has changed. No
 * other check would take the words out of that copy. */
static void find_newer_copies(struct store_walk *walk,
                              const struct assay_record *file)
{
    struct gathering *gathering = walk->context;
    struct blackout *blackout = gathering->blackout;
    struct store_view *view = gathering->view;
    struct assay_capture about;
    struct store_stage stage;
    struct store_row row;

    if (file->payload.kind != ASSAY_KIND_CAPTURE || file->body.data == NULL ||
        !store_files_is_cited(view, file) ||
        assay_capture_read(file->body, &about, NULL) != ASSAY_OK ||
        about.url.len == 0) {
        return;
    }
    uint64_t lsn = blackout_part_of(blackout, &file->id)->lsn;
    const struct store_list_query query = {.list = STORE_LIST_URL,
                                           .text = about.url};
    /* A thread's posts may all have its address. */
    while (
        blackout_is_ok(blackout, store_list_next(view, &query, &lsn, &row)) &&
        !store_lsn_set_has(&gathering->listed, lsn)) {
        blackout_is_ok(blackout, store_lsn_set_add(&gathering->listed, lsn));
        if (store_parts_is_whole_page(&row.record) &&
            !store_files_is_cited(view, &row.record) &&
            blackout_is_ok(blackout, store_stage_of(view, &row, &stage)) &&
            !stage.waits && stage.author != NULL &&
            assay_id_equal(&stage.author->team, &blackout->by.team)) {
            add_parts_of(gathering, row.record.id);
        }
    }
}

/* A copy of a corrected notice would be in force again. */
static void add_page_notices(struct gathering *gathering,
                             const struct assay_record *source)
{
    struct blackout *blackout = gathering->blackout;
    struct store_page_notices search =
        store_page_notices_on(gathering->view, source);

    search.takes_drafts = search.takes_past = true;
    while (blackout_is_ok(blackout, store_page_notices_next(&search))) {
        const size_t index = blackout->part_count;

        add(gathering, search.row.lsn);
        if (blackout->part_count > index && search.is_past) {
            blackout->parts[index].is_live = false;
        }
    }
}

static void take(struct store_walk *walk, struct store_row *row)
{
    add(walk->context, row->lsn);
}

static const struct store_walk_rules rules = {
    .take = take, .find = {[STORE_BOND_SAME_ADDRESS] = find_newer_copies}};

/* The list grows. The desk's work on another desk's claim, and a source that
 * others cite, have parts that are not the claim's. A file brings its thread or
 * original, and its posts, archive and picture, whoever uses them. */
static void add_rest(struct gathering *gathering, size_t first)
{
    struct blackout *blackout = gathering->blackout;
    struct store_walk walk = {.view = gathering->view,
                              .purpose = STORE_TO_BLACK_OUT,
                              .rules = &rules,
                              .context = gathering};
    struct store_row row;

    for (size_t i = first;
         blackout->err == ASSAY_OK && i < blackout->part_count; i++) {
        const struct blackout_part part = blackout->parts[i];

        if (part.kind == ASSAY_KIND_CAPTURE ||
            (part.is_ours && (part.kind == ASSAY_KIND_SOURCE ||
                              part.kind == ASSAY_KIND_VERDICT))) {
            add_parts_of(gathering, part.id);
        }
        walk.err = store_view_by_lsn(gathering->view, part.lsn, &row);
        store_walk_step(&walk, &row.record, STORE_BONDS_AROUND);
        blackout_is_ok(blackout, walk.err);
        add_page_notices(gathering, &row.record);
    }
}

/* Adds a check with what its wordings lead to, and makes it the one at hand. */
static void add_check(struct gathering *gathering, const struct assay_id *claim)
{
    struct blackout *blackout = gathering->blackout;
    struct store_wordings wordings;

    if (!blackout_is_ok(blackout,
                        store_wordings_find(gathering->view, claim,
                                            STORE_FOR_DESK, &wordings))) {
        return;
    }
    struct assay_id shown = wordings.current;

    blackout_is_ok(blackout, store_wordings_public(gathering->view,
                                                   &wordings.current, &shown));
    gathering->check_index = blackout->check_count;
    gathering->is_check_covered =
        store_cover_find_id(&gathering->room, &shown, NULL);
    add_parts_of(gathering, shown);
    const struct blackout_part *current =
        blackout_part_of(blackout, &wordings.current);
    const struct blackout_check check = {
        .claim = current != NULL ? wordings.current : shown,
        .is_ours = current != NULL && current->is_ours};

    blackout_is_ok(blackout, SYSTEM_ARRAY_PUSH(blackout->checks,
                                               blackout->check_count, &check));
}

static void add_new_check(struct gathering *gathering,
                          const struct assay_id *claim)
{
    const size_t first = gathering->blackout->part_count;

    if (blackout_part_of(gathering->blackout, claim) == NULL) {
        add_check(gathering, claim);
        add_rest(gathering, first);
    }
}

/* The page of a split claim lists its parts, and each of theirs has the whole.
 */
static void add_split(struct gathering *gathering, struct assay_id claim)
{
    struct blackout *blackout = gathering->blackout;
    const struct store_whole_query whole = {.team = blackout->by.team,
                                            .reader = STORE_FOR_DESK};
    const struct store_part_query query = {.team = blackout->by.team,
                                           .purpose = STORE_TO_BLACK_OUT};
    struct store_part_list parts = {};
    struct assay_id outermost = claim;

    blackout_is_ok(blackout, store_whole_find(gathering->view, &whole, &claim,
                                              &outermost));
    add_new_check(gathering, &outermost);
    blackout_is_ok(blackout, store_whole_list_parts(gathering->view, &query,
                                                    &outermost, &parts));
    for (size_t i = 0; i < parts.count; i++) {
        if (!parts.items[i].is_foreign) {
            add_new_check(gathering, &parts.items[i].id);
        }
    }
    free(parts.items);
}

/* For the checks from an index on. Those that it adds are of the same wholes.
 */
static void add_splits(struct gathering *gathering, size_t first)
{
    const size_t count = gathering->blackout->check_count;

    for (size_t i = first; i < count; i++) {
        add_split(gathering, gathering->blackout->checks[i].claim);
    }
}

static bool is_live_and_ours(struct gathering *gathering, struct store_row *row)
{
    struct store_item item;

    return !row->is_erased &&
           blackout_is_ok(
               gathering->blackout,
               store_item_fill(gathering->view, row, false, &item)) &&
           item.validity.state == ASSAY_STANDS && !item.is_retracted &&
           assay_id_equal(&item.validity.authority->team,
                          &gathering->blackout->by.team);
}

/* A source needs the file's copy even if its claim is not held. */
static void add_user(struct gathering *gathering, const struct assay_id *user)
{
    struct blackout *blackout = gathering->blackout;
    const size_t first = blackout->part_count;
    struct assay_id claim;

    if (blackout_is_ok(blackout,
                       store_removal_claim_of(gathering->view, user, &claim))) {
        const struct blackout_part *known = blackout_part_of(blackout, &claim);

        if (known != NULL) {
            gathering->check_index = known->check_index;
        } else {
            add_check(gathering, &claim);
        }
    }
    if (blackout_part_of(blackout, user) == NULL) {
        add_parts_of(gathering, *user);
    }
    add_rest(gathering, first);
}

/* Adds the checks in which the desk quotes a file. */
static void add_users(struct gathering *gathering, const struct assay_id *file)
{
    struct blackout *blackout = gathering->blackout;
    struct store_row row;

    for (uint64_t kind = ASSAY_KIND_CLAIM; kind <= ASSAY_KIND_SOURCE; kind++) {
        uint64_t lsn = 0;

        while (blackout_is_ok(blackout, store_refs_next(gathering->view, file,
                                                        kind, &lsn, &row))) {
            if (blackout_part_of(blackout, &row.record.id) == NULL &&
                is_live_and_ours(gathering, &row)) {
                add_user(gathering, &row.record.id);
            }
        }
    }
}

/* Checks also share a file through its posts, its picture and its copies. */
static void add_sharing(struct gathering *gathering, struct assay_id file)
{
    struct store_row row;
    uint64_t lsn = 0;

    add_users(gathering, &file);
    while (blackout_is_ok(gathering->blackout,
                          store_refs_next(gathering->view, &file,
                                          ASSAY_KIND_CAPTURE, &lsn, &row))) {
        add_users(gathering, &row.record.id);
    }
}

static void begin(struct gathering *gathering, struct blackout *blackout,
                  struct store_view *view)
{
    *gathering = (struct gathering){.blackout = blackout,
                                    .view = view,
                                    .room = {.ledger = blackout->ledger,
                                             .view = view,
                                             .team = &blackout->by.team}};
    blackout_is_ok(blackout, store_lsn_set_init(&gathering->listed,
                                                store_view_last_lsn(view)));
}

static void end(struct gathering *gathering)
{
    blackout_is_ok(gathering->blackout, gathering->room.err);
    store_visibility_clear(&gathering->room);
    store_lsn_set_clear(&gathering->listed);
}

void blackout_gather(struct blackout *blackout, struct store_view *view)
{
    struct gathering gathering;

    begin(&gathering, blackout, view);
    /* The black-out of another check doesn't tell the copy's id. */
    blackout_is_ok(blackout,
                   store_claim_copy_skip_drafts(view, &blackout->claim));
    add_check(&gathering, &blackout->claim);
    add_rest(&gathering, 0);
    if (blackout->check_count > 0) {
        blackout->claim = blackout->checks[0].claim;
    }
    const struct assay_id *twins = system_array_items(&blackout->twins);
    const size_t first = blackout->part_count;

    for (size_t i = 0; i < blackout->twins.len / sizeof(*twins); i++) {
        add_parts_of(&gathering, twins[i]);
    }
    add_rest(&gathering, first);
    add_splits(&gathering, 0);
    end(&gathering);
}

void blackout_gather_sharing(struct blackout *blackout, struct store_view *view)
{
    const size_t count = blackout->part_count;
    const size_t check_count = blackout->check_count;
    struct gathering gathering;

    begin(&gathering, blackout, view);
    for (size_t i = 0; i < count; i++) {
        struct blackout_part *part = &blackout->parts[i];

        if (part->kind == ASSAY_KIND_CAPTURE && part->has_words &&
            !part->has_users) {
            part->has_users = true;
            gathering.check_index = part->check_index;
            add_sharing(&gathering, part->id);
        }
    }
    add_splits(&gathering, check_count);
    end(&gathering);
}
