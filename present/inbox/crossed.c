/* SPDX-License-Identifier: Apache-2.0 */
/* Work that has crossed something else on another node: a revocation, a
 * cancellation, a publication, a removal or another edit. */
#include "sources.h"

#include "protocol/rules/holding.h"
#include "store/chain/withheld.h"
#include "store/desk/fallen.h"
#include "store/desk/schedule.h"
#include "store/desk/stale_draft.h"
#include "store/public/cover.h"
#include "store/public/late_list.h"
#include "store/public/removal.h"
#include "store/refs.h"
#include "store/view_rules.h"
#include "system/array.h"

/* No ledger has as many records, so the sort comes before the LSN. */
constexpr int SORT_SHIFT = 56;

/* Late records of one item. The others follow once these are let out. */
constexpr size_t LATE_MAX = 200;

static enum assay_err add_piece(void *context, const struct store_fallen *piece)
{
    const struct present_inbox_item item = {
        .kind = PRESENT_INBOX_FALLEN,
        .order = (uint64_t)piece->sort << SORT_SHIFT | piece->lsn,
        .subject = piece->id,
        .other = piece->target,
        .claim = piece->claim,
        .was_public = piece->was_public,
        .cause = store_fallen_name(piece->sort),
        .signers = {piece->author.grant},
        .signer_count = 1};

    present_inbox_add(context, &item, ASSAY_BYTES_NONE);
    return ASSAY_OK;
}

static bool is_withheld(struct store_view *view,
                        const struct assay_record *publish)
{
    struct assay_validity *validity = nullptr;
    bool is_cancelled = false;

    return store_view_validity(view, &validity) == ASSAY_OK &&
           assay_holding_is_cancelled(store_view_logs(view), validity, publish,
                                      &is_cancelled) == ASSAY_OK &&
           is_cancelled;
}

/* False once the desk has published the same on purpose. The planned sign-off
 * may stay behind then. */
static bool names_draft(struct store_view *view,
                        const struct assay_payload *publish)
{
    struct store_stage stage;
    struct store_row row;

    for (size_t i = 0; i < publish->about_count; i++) {
        if (store_stage_find(view, &publish->about[i].id, &row, &stage) ==
                ASSAY_OK &&
            stage.waits && row.record.payload.kind != ASSAY_KIND_ENDORSE) {
            return true;
        }
    }
    return false;
}

/* Whether a withheld publication could be made again just as it was. */
static bool can_be_repeated(const struct present_desk *desk,
                            const struct assay_id *id)
{
    enum assay_err err = ASSAY_OK;
    struct store_schedule schedule;
    struct store_stage stage;
    struct store_row publish;
    struct store_row row;
    bool is_whole = store_view_by_id(desk->view, id, &publish) == ASSAY_OK;

    for (size_t i = 0; is_whole && i < publish.record.payload.about_count;
         i++) {
        const struct assay_about *about = &publish.record.payload.about[i];

        if (about->relation != ASSAY_REL_RELEASES) {
            continue;
        }
        is_whole =
            store_stage_find(desk->view, &about->id, &row, &stage) ==
                ASSAY_OK &&
            !stage.is_dropped &&
            !store_is_stale_draft(desk->view, &desk->team, &row.record, &err) &&
            (store_schedule_of_draft(desk->view, &desk->team, &row.record,
                                     &schedule) != ASSAY_OK ||
             schedule.state == STORE_SCHEDULE_OVER);
    }
    return is_whole;
}

/* NULL if the publish record has not come, or has done no harm. */
static const char *cause_of(const struct present_desk *desk,
                            const struct assay_id *id)
{
    struct store_row publish;

    if (store_view_by_id(desk->view, id, &publish) != ASSAY_OK ||
        publish.record.payload.kind != ASSAY_KIND_PUBLISH ||
        !present_desk_has_signed(desk, &publish.record)) {
        return nullptr;
    }
    if (!is_withheld(desk->view, &publish.record)) {
        return "public";
    }
    return names_draft(desk->view, &publish.record.payload) ? "withheld"
                                                            : nullptr;
}

/* A check has one row for its cancellations, and a record one for its
 * withdrawals. */
static bool is_listed(const struct present_inbox *inbox,
                      const struct present_inbox_item *item)
{
    for (size_t i = 0; i < inbox->count; i++) {
        const struct present_inbox_item *other = &inbox->items[i];

        if (other->kind == item->kind &&
            (item->kind == PRESENT_INBOX_CANCELLED
                 ? assay_id_equal(&other->claim, &item->claim)
                 : assay_id_equal(&other->subject, &item->subject))) {
            return true;
        }
    }
    return false;
}

/* A node has published a check without knowing of its cancellation. Readers may
 * have seen it before this node withheld it. */
static void add_cancelled(struct present_inbox *inbox,
                          const struct store_row *retraction)
{
    const struct present_desk *desk = inbox->desk;
    const struct assay_payload *payload = &retraction->record.payload;
    const struct assay_id *publish = nullptr;
    const char *cause = nullptr;

    for (size_t i = 0; cause == nullptr && i < payload->about_count; i++) {
        if (payload->about[i].relation == ASSAY_REL_CANCELS) {
            publish = &payload->about[i].id;
            cause = cause_of(desk, publish);
        }
    }
    if (cause == nullptr) {
        return;
    }
    struct present_inbox_item item =
        present_inbox_item_of(desk, PRESENT_INBOX_CANCELLED, retraction);

    if (!present_inbox_has_claim(&item) || is_listed(inbox, &item) ||
        (strcmp(cause, "public") == 0 &&
         store_cover_of(desk->view, &desk->team, &item.claim).is_taken_down)) {
        return;
    }
    item.known_as = publish;
    item.cause = cause;
    item.can_be_repeated = can_be_repeated(desk, publish);
    present_inbox_add(inbox, &item, assay_bytes_of(cause));
}

static bool is_part_of_check(uint64_t kind)
{
    return kind == ASSAY_KIND_VERDICT || kind == ASSAY_KIND_SOURCE ||
           kind == ASSAY_KIND_CLAIM || kind == ASSAY_KIND_CAPTURE;
}

/* The retraction is marked as a draft, since its subject was one. */
static bool find_still_public(const struct present_desk *desk,
                              const struct assay_record *retraction,
                              struct store_row *row_out)
{
    const struct assay_id *on = assay_record_about(retraction, ASSAY_REL_ON);
    struct store_item item;

    if (on == nullptr || !assay_holding_is_marked(retraction) ||
        store_view_by_id(desk->view, on, row_out) != ASSAY_OK ||
        !is_part_of_check(row_out->record.payload.kind) ||
        !present_desk_has_signed(desk, &row_out->record) ||
        store_item_fill(desk->view, row_out, false, &item) != ASSAY_OK ||
        item.is_waiting || !store_item_is_live(&item) ||
        store_why_withheld(desk->view, retraction, STORE_IS_FALLEN) != 0) {
        return false;
    }
    const struct store_cover cover =
        store_cover_of(desk->view, &desk->team, on);

    return !cover.is_taken_down && !cover.is_hidden;
}

/* A member has withdrawn a draft while an editor published it. Such a
 * retraction doesn't count (RECORDS 12.7). */
static void add_withdrawn(struct present_inbox *inbox,
                          const struct store_row *retraction)
{
    struct store_row row;

    if (!find_still_public(inbox->desk, &retraction->record, &row)) {
        return;
    }
    struct present_inbox_item item =
        present_inbox_item_of(inbox->desk, PRESENT_INBOX_WITHDRAWN, &row);

    item.order = retraction->lsn;
    item.other = retraction->record.id;
    item.cause = assay_record_about(&retraction->record, ASSAY_REL_ERASES)
                     ? "erase"
                     : "retract";
    item.signers[item.signer_count++] = retraction->record.payload.auth;
    if (!is_listed(inbox, &item)) {
        present_inbox_add(inbox, &item, ASSAY_BYTES_NONE);
    }
}

static void add_retraction(struct present_inbox *inbox, struct store_row *row)
{
    if (present_desk_has_signed(inbox->desk, &row->record)) {
        add_cancelled(inbox, row);
        add_withdrawn(inbox, row);
    }
}

static struct store_visibility room_of(const struct present_desk *desk)
{
    return (struct store_visibility){
        .ledger = desk->ledger, .view = desk->unmasked, .team = &desk->team};
}

/* A check that was marked as done waits anew when its late records change. */
static void add_late(const struct store_late_item *late, size_t count,
                     struct present_inbox *inbox)
{
    struct present_inbox_item item = {.kind = PRESENT_INBOX_LATE,
                                      .known_as = &late->claim,
                                      .claim = late->claim,
                                      .cause = "operator"};
    uint8_t version[ASSAY_ID_SIZE] = {0};
    struct present_wording wording;
    struct store_row row;

    for (size_t i = 0; i < count; i++) {
        if (late[i].is_bare) {
            continue;
        }
        for (size_t at = 0; at < sizeof(version); at++) {
            version[at] ^= late[i].id.hash[at];
        }
        item.order = late[i].lsn;
        item.subject = late[i].id;
        item.cause = late[i].needs_editor ? "editor" : item.cause;
    }
    if (item.order == 0) {
        return;
    }
    if (store_view_by_id(inbox->desk->view, &item.subject, &row) == ASSAY_OK &&
        present_desk_find_wording(inbox->desk, &row, &wording)) {
        item.claim = wording.current;
    }
    present_inbox_add(inbox, &item,
                      (struct assay_bytes){version, sizeof(version)});
}

static enum assay_err list_late(const struct present_desk *desk,
                                const struct assay_id *one,
                                struct assay_buffer *ids)
{
    struct store_visibility room = room_of(desk);
    struct assay_buffer found = {};
    struct assay_id claim;

    if (store_removal_claim_of(room.view, one, &claim) == ASSAY_OK) {
        store_late_list_check(&room, &desk->team, &claim, &found);
    }
    const struct store_late_item *late = system_array_items(&found);
    const enum assay_err err = room.err;

    for (size_t i = 0;
         i < found.len / sizeof(*late) && ids->len < LATE_MAX * ASSAY_ID_SIZE;
         i++) {
        if (late[i].needs_editor) {
            SYSTEM_ARRAY_ADD(ids, late[i].id);
        }
    }
    assay_buffer_clear(&found);
    store_visibility_clear(&room);
    return err;
}

static enum assay_err add_unsettled(struct present_inbox *inbox,
                                    const struct store_unsettled *found)
{
    const struct present_desk *desk = inbox->desk;
    struct present_inbox_item item = present_inbox_unsettled(found);
    struct store_schedule schedule;
    struct store_row row;
    const enum assay_err err = store_view_by_id(desk->view, &found->id, &row);

    if (err != ASSAY_OK) {
        return assay_allow_not_found(err);
    }
    if (store_schedule_of_draft(desk->view, &desk->team, &row.record,
                                &schedule) == ASSAY_OK) {
        item.at_s = schedule.at_s;
    }
    item.signers[item.signer_count++] = row.record.payload.auth;
    present_inbox_add(inbox, &item,
                      (struct assay_bytes){item.other.hash, ASSAY_ID_SIZE});
    return ASSAY_OK;
}

enum assay_err present_inbox_add_fallen(struct present_inbox *inbox)
{
    return store_fallen_each(inbox->desk->unmasked, &inbox->desk->team,
                             add_piece, inbox);
}

enum assay_err present_inbox_add_retractions(struct present_inbox *inbox)
{
    return present_inbox_look_at(inbox, ASSAY_KIND_RETRACT, add_retraction);
}

enum assay_err present_inbox_add_late(struct present_inbox *inbox)
{
    struct store_visibility room = room_of(inbox->desk);
    struct assay_buffer found = {0};

    store_late_list_team(&room, &inbox->desk->team, &found);
    const struct store_late_item *late = system_array_items(&found);
    const size_t count = found.len / sizeof(*late);
    const enum assay_err err = room.err;

    for (size_t first = 0, end = 0; err == ASSAY_OK && first < count;
         first = end) {
        while (end < count &&
               assay_id_equal(&late[end].claim, &late[first].claim)) {
            end++;
        }
        add_late(&late[first], end - first, inbox);
    }
    assay_buffer_clear(&found);
    store_visibility_clear(&room);
    return err;
}

enum assay_err present_inbox_add_unsettled(struct present_inbox *inbox)
{
    struct assay_buffer items = {0};
    enum assay_err err =
        store_unsettled_list(inbox->desk->view, &inbox->desk->team, 1, &items);
    const struct store_unsettled *list = system_array_items(&items);

    for (size_t i = 0; err == ASSAY_OK && i < items.len / sizeof(*list); i++) {
        err = add_unsettled(inbox, &list[i]);
    }
    assay_buffer_clear(&items);
    return err;
}

struct present_inbox_item
present_inbox_unsettled(const struct store_unsettled *found)
{
    struct present_inbox_item item = {.kind = PRESENT_INBOX_OVERTAKEN,
                                      .order = found->lsn,
                                      .subject = found->id,
                                      .other = found->other,
                                      .claim = found->claim,
                                      .cause =
                                          store_unsettled_name(found->cause)};

    if (found->cause == STORE_UNSETTLED_CONCURRENT) {
        item.kind = PRESENT_INBOX_CONCURRENT;
    } else if (found->cause == STORE_UNSETTLED_SET_ASIDE) {
        item.kind = PRESENT_INBOX_SET_ASIDE;
    }
    return item;
}

bool present_inbox_is_cancelled(struct store_view *view,
                                const struct assay_id *draft)
{
    struct store_row publish;
    uint64_t cursor = 0;

    while (store_refs_next(view, draft, ASSAY_KIND_PUBLISH, &cursor,
                           &publish) == ASSAY_OK) {
        if (is_withheld(view, &publish.record)) {
            return true;
        }
    }
    return false;
}

enum assay_err present_inbox_records(const struct present_desk *desk,
                                     const struct present_inbox_item *item,
                                     struct assay_buffer *ids)
{
    struct store_fallen piece = {};

    if (item->kind == PRESENT_INBOX_LATE) {
        return list_late(desk, &item->subject, ids);
    }
    if (item->kind == PRESENT_INBOX_FALLEN &&
        store_fallen_find(desk->unmasked, &item->subject, &piece) == ASSAY_OK) {
        assay_buffer_add(ids, assay_buffer_bytes(&piece.records));
    }
    store_fallen_clear(&piece);
    return assay_buffer_err(ids);
}
