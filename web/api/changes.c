/* SPDX-License-Identifier: Apache-2.0 */
/* What has arrived since an LSN, which claims it concerns, and what was taken
 * down. */
#include "../json/record.h"
#include "../room/takedowns.h"
#include "protocol/key.h"
#include "routes.h"
#include "store/damaged.h"
#include "store/numbers.h"
#include "store/teams/mirrored.h"
#include "system/array.h"

#include <sodium.h>

/* Records to look at for one page, of which the room may show few. */
#define SCANNED_MAX 2000

/* From an approval of an answer to an objection, down to the claim. */
#define DEPTH_MAX 8

/* The last record that a follower has passed. If the ledger has another at that
 * LSN, or got it at another time, the ledger was rolled back. */
struct landmark {
    uint8_t lsn[sizeof(uint64_t)];
    uint8_t hash[sizeof(uint64_t)]; /* Zeros: no record has that LSN. */
};

/* Where a follower stands among the takedowns. It goes through all of them, and
 * again if they have changed since it began. */
struct place {
    uint8_t version[sizeof(uint64_t)];
    struct assay_id after;    /* Zeros: between two passes. */
    struct landmark landmark; /* Older versions gave none: zeros. */
};

struct changes {
    struct web_call *call;
    json_t *document;
    json_t *seen; /* The ids in its list of claims, as keys. */
    struct store_restored_shift shift;
    uint64_t lsn; /* The last one that the follower has passed. */
};

/* The claim that a record is, or is about. */
static bool find_claim(struct store_view *view, struct assay_id id,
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

static void add_claim_of(struct changes *changes, struct assay_id id)
{
    struct web_call *call = changes->call;
    struct store_row row;
    char text[ASSAY_ID_TEXT_MAX];

    if (!find_claim(call->visit->view, id, &row)) {
        return;
    }
    assay_id_format(ASSAY_ID_CLAIM, row.record.id.hash, text);
    if (json_object_get(changes->seen, text) == NULL &&
        web_visit_shows(call->visit, &row)) {
        fmt_doc_put_null(&call->doc, changes->seen, text);
        fmt_doc_add_id(&call->doc, changes->document, "claims", ASSAY_ID_CLAIM,
                       row.record.id.hash);
    }
}

/* A draft keeps its old LSN. Followers learn of it through the record that
 * publishes it. */
static void add_claims(struct changes *changes,
                       const struct assay_record *record)
{
    if (record->payload.kind == ASSAY_KIND_CLAIM) {
        add_claim_of(changes, record->id);
    }
    for (size_t i = 0; i < record->payload.about_count; i++) {
        add_claim_of(changes, record->payload.about[i].id);
    }
}

/* --- After a restore */

static uint64_t cursor_of(const struct changes *changes)
{
    return changes->lsn <= changes->shift.after_lsn
               ? changes->lsn
               : changes->lsn + changes->shift.by;
}

/* False if the cursor is from before a restore, and the backup did not reach
 * that far. */
static bool go_to(struct changes *changes, uint64_t cursor)
{
    const struct store_restored_shift shift = changes->shift;

    if (cursor <= shift.after_lsn) {
        changes->lsn = cursor;
    } else if (cursor > shift.after_lsn + shift.by) {
        changes->lsn = cursor - shift.by;
    }
    return cursor_of(changes) == cursor;
}

/* The record may be a draft, so only a hash is given. */
static struct landmark landmark_at(struct web_call *call, uint64_t lsn)
{
    struct landmark landmark = {.hash = {0}};
    uint8_t arrival[ASSAY_ID_SIZE + sizeof(uint64_t)];
    uint8_t hash[ASSAY_HASH_SIZE];
    struct store_row row;

    store_put_u64(landmark.lsn, lsn);
    if (store_readable_by_lsn(call->visit->visibility->view, lsn, &row) ==
        ASSAY_OK) {
        memcpy(arrival, row.record.id.hash, ASSAY_ID_SIZE);
        store_put_u64(arrival + ASSAY_ID_SIZE, row.received_s);
        assay_hash((struct assay_bytes){arrival, sizeof(arrival)}, hash);
        memcpy(landmark.hash, hash, sizeof(landmark.hash));
    }
    return landmark;
}

/* A mirror may not have got that far yet. Its lower next says so. */
static bool fits_landmark(struct web_call *call, const struct landmark *given)
{
    const uint64_t lsn = store_get_u64(given->lsn);
    const struct landmark own = landmark_at(call, lsn);

    return lsn > store_view_last_lsn(call->visit->visibility->view) ||
           memcmp(&own, given, sizeof(own)) == 0;
}

/* --- Takedowns */

/* False unless the caller asks for takedowns. */
static bool read_place(struct web_call *call, struct place *place_out)
{
    const struct assay_bytes text = web_call_text(call, "takedowns");
    size_t len = 0;

    *place_out = (struct place){.version = {0}};
    if (text.data != NULL && !assay_bytes_equal(text, assay_bytes_of("0")) &&
        (sodium_hex2bin((uint8_t *)place_out, sizeof(*place_out),
                        (const char *)text.data, text.len, NULL, &len,
                        NULL) != 0 ||
         (len != sizeof(*place_out) &&
          len != offsetof(struct place, landmark)))) {
        web_call_refuse(
            call, "takedowns",
            "must be 0, or the value of takedowns_next from the previous page");
    }
    return text.data != NULL;
}

static void add_takedown(struct web_call *call, struct web_takedowns *takedowns,
                         const struct assay_id *id, json_t *list)
{
    struct store_view *view = takedowns->unhidden.view;
    struct store_row row;
    const char *word =
        store_visibility_is_ok(&takedowns->unhidden,
                               store_readable_by_id(view, id, &row))
            ? web_takedowns_word(takedowns, &row)
            : NULL;

    if (word == NULL) {
        return;
    }
    json_t *entry = fmt_doc_object(&call->doc);

    fmt_doc_put_id(&call->doc, entry, "id",
                   assay_id_type_of_kind(row.record.payload.kind), id->hash);
    const bool has_claim = find_claim(view, *id, &row) &&
                           web_takedowns_would_show(takedowns, &row);

    fmt_doc_put_id(&call->doc, entry, "claim", ASSAY_ID_CLAIM,
                   has_claim ? row.record.id.hash : NULL);
    fmt_doc_put_word(&call->doc, entry, "change", word);
    fmt_doc_add(&call->doc, list, entry);
}

/* Moves after on; to zeros at the end. */
static enum assay_err add_takedowns(struct web_call *call, size_t limit,
                                    struct assay_id *after, json_t *list)
{
    struct web_takedowns takedowns;
    const enum assay_err err = web_takedowns_begin(&takedowns, call->visit);
    const struct assay_id *ids = system_array_items(&takedowns.ids);
    const size_t count = takedowns.ids.len / sizeof(*ids);
    size_t at = 0;

    while (at < count && memcmp(&ids[at], after, sizeof(*after)) <= 0) {
        at++;
    }
    for (const size_t end = at + SCANNED_MAX;
         at < count && at < end && json_array_size(list) < limit; at++) {
        add_takedown(call, &takedowns, &ids[at], list);
    }
    *after = at < count ? ids[at - 1] : (struct assay_id){{0}};
    const enum assay_err failure = web_takedowns_end(&takedowns);

    return err != ASSAY_OK ? err : failure;
}

static bool is_in_pass(const struct place *place)
{
    return !sodium_is_zero(place->after.hash, ASSAY_ID_SIZE);
}

/* With NULL, the members stay empty. */
static enum assay_err put_takedowns(struct changes *changes, size_t limit,
                                    struct place *place, bool *has_more)
{
    struct web_call *call = changes->call;
    json_t *list = fmt_doc_list(&call->doc);
    char next[2 * sizeof(*place) + 1];
    uint64_t version = 0;
    enum assay_err err = ASSAY_OK;

    if (place != NULL && limit > 0) {
        err = web_takedowns_version(call->visit, &version);
        version += changes->shift.by; /* A restore sets its counters back. */
        const bool is_old =
            memcmp(place->version, &version, sizeof(version)) != 0;

        if (!is_in_pass(place)) {
            memcpy(place->version, &version, sizeof(version));
        } else {
            *has_more |= is_old;
        }
        if (err == ASSAY_OK && (is_old || is_in_pass(place))) {
            err = add_takedowns(call, limit, &place->after, list);
        }
        *has_more |= is_in_pass(place);
    }
    if (place != NULL) {
        place->landmark = landmark_at(call, changes->lsn);
        (void)sodium_bin2hex(next, sizeof(next), (const uint8_t *)place,
                             sizeof(*place));
    }
    fmt_doc_put(&call->doc, changes->document, "takedowns", list);
    fmt_doc_put_word(&call->doc, changes->document, "takedowns_next",
                     place != NULL ? next : NULL);
    return err;
}

/* --- The page */

static enum assay_err add_record(struct changes *changes, json_t *records,
                                 struct store_row *row)
{
    struct web_call *call = changes->call;
    struct store_fence fence = store_fence_begin(call->visit->view);
    const bool is_shown = web_call_shows(call, row);

    if (is_shown) {
        add_claims(changes, &row->record);
    }
    const enum assay_err err =
        assay_allow_not_found(store_fence_end(&fence, ASSAY_OK));

    return err == ASSAY_OK && is_shown && fence.unreadable_lsn == 0
               ? web_record_add_whole(&call->doc, records, call->visit->view,
                                      row)
               : err;
}

/* The LSNs of dropped records may follow the last record. A mirror doesn't know
 * of them, so next never moves on to one. */
static enum assay_err put_records(struct changes *changes, size_t limit,
                                  bool *has_more_out)
{
    struct web_call *call = changes->call;
    struct store_view *view = call->visit->view;
    json_t *records = fmt_doc_list(&call->doc);
    struct store_row row;
    enum assay_err err = ASSAY_OK;

    if (changes->lsn > store_view_last_lsn(view)) {
        changes->lsn = store_view_last_lsn(view);
    }
    fmt_doc_put_ids(&call->doc, changes->document, "claims");
    for (int count = 0; err == ASSAY_OK && count < SCANNED_MAX &&
                        json_array_size(records) < limit;
         count++) {
        err = store_readable_next(view, changes->lsn, &row);
        changes->lsn = err == ASSAY_OK ? row.lsn : changes->lsn;
        if (err == ASSAY_OK) {
            err = add_record(changes, records, &row);
        }
    }
    fmt_doc_put(&call->doc, changes->document, "records", records);
    fmt_doc_put_number(&call->doc, changes->document, "next",
                       cursor_of(changes));
    *has_more_out = store_readable_next(view, changes->lsn, &row) == ASSAY_OK;
    return err == ASSAY_E_NOT_FOUND ? ASSAY_OK : err;
}

enum assay_err web_api_changes(struct web_call *call)
{
    size_t limit = web_call_limit(call, 50);
    const uint64_t after = web_call_number(call, "after");
    struct place place;
    const bool wants_takedowns = read_place(call, &place);
    struct fmt_doc *doc = &call->doc;
    struct store_cursor_base base;
    bool has_more = false;

    if (call->is_refused) {
        return ASSAY_OK;
    }
    enum assay_err err =
        store_mirrored_base(call->visit->visibility->view, &base);

    if (err != ASSAY_OK) {
        return err;
    }
    struct changes changes = {.call = call,
                              .document = fmt_doc_begin(doc, "assay-changes/1"),
                              .seen = fmt_doc_object(doc),
                              .shift = base.shift};

    if (!fits_landmark(call, &place.landmark) || !go_to(&changes, after)) {
        /* An empty page whose next is 0 makes the follower begin again. */
        place = (struct place){.version = {0}};
        limit = 0;
    }
    err = put_records(&changes, limit, &has_more);
    if (err == ASSAY_OK) {
        err = put_takedowns(&changes, limit, wants_takedowns ? &place : NULL,
                            &has_more);
    }
    json_decref(changes.seen);
    fmt_doc_put_bool(doc, changes.document, "has_more", has_more);
    fmt_doc_put_number(doc, changes.document, "damaged_count",
                       web_visit_damaged(call->visit)->count);
    return web_call_json(call, changes.document, err);
}
