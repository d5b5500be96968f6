/* SPDX-License-Identifier: Apache-2.0 */
/* What has arrived since an LSN, which claims it concerns, and what was taken
 * down. */
#include "../room/takedowns.h"
#include "present/json/record.h"
#include "protocol/key.h"
#include "routes.h"
#include "search/cited/cited.h"
#include "search/cited/suspects.h"
#include "store/damaged.h"
#include "store/numbers.h"
#include "store/public/bearing.h"
#include "store/teams/mirrored.h"
#include "system/array.h"

#include <sodium.h>

/* Records to look at for one page, of which the room may show few. */
#define SCANNED_MAX 2000

/* A page takes no further record once it has so many claims. */
#define CLAIMS_MAX 1000

/* In place of a team's mark. */
#define ALL_TEAMS UINT64_MAX

/* The last record that a follower has passed. If the ledger has another at that
 * LSN, or got it at another time, the ledger was rolled back. */
struct landmark {
    uint8_t lsn[sizeof(uint64_t)];
    uint8_t hash[sizeof(uint64_t)]; /* Zeros: no record has that LSN. */
};

/* Which claims a follower is still to be told of. */
struct backlog {
    /* It fetches each claim later than this cursor, where it began. */
    uint64_t began;
    uint64_t teams; /* The sum of the marks of those that the room showed. */
    /* The mark of a team whose records are gone through again, or 0; and how
     * far that has got. */
    uint64_t again_team;
    uint64_t again_lsn;
    /* A record that bears on more claims than fit into a page, or 0; and the
     * last of them that was listed. */
    uint64_t large_lsn;
    uint64_t listed_lsn;
};

/* Where a follower stands among the takedowns. It goes through all of them, and
 * again if they have changed since it began. */
struct place {
    uint8_t version[sizeof(uint64_t)];
    struct assay_id after;    /* Zeros: between two passes. */
    struct landmark landmark; /* Older versions gave none: zeros. */
    struct backlog backlog;   /* Likewise. */
};

struct changes {
    struct web_call *call;
    json_t *document;
    struct store_bearing bearing;
    size_t claim_count; /* Of the bearing's: those that are for this page. */
    struct backlog *backlog;
    bool has_place; /* If not, no claim can be left for a later page. */
    struct store_restored_shift shift;
    uint64_t lsn; /* The last one that the follower has passed. */
};

/* --- Claims */

static bool find_citing(struct store_view *view, struct assay_bytes url,
                        struct store_lsn_set *found)
{
    bool is_behind = false;

    return search_suspects_add(view, &(struct search_asker){.has_budget = true},
                               search_cited_page(url).key, found,
                               &is_behind) == ASSAY_OK &&
           !is_behind;
}

static bool is_full(const struct changes *changes)
{
    return changes->bearing.claims.count >= CLAIMS_MAX;
}

static void go_through_again(struct backlog *backlog, uint64_t team)
{
    backlog->again_team =
        backlog->again_team == 0 || backlog->again_team == team ? team
                                                                : ALL_TEAMS;
    backlog->again_lsn = 0;
}

static void add_claims(struct changes *changes, const struct store_row *row,
                       bool spreads)
{
    const size_t before = changes->claim_count;

    store_bearing_name(&changes->bearing, &row->record);
    if (spreads) {
        store_bearing_spread(&changes->bearing);
    }
    if (spreads && changes->has_place && changes->bearing.lacks_citing) {
        go_through_again(changes->backlog, ALL_TEAMS);
    }
    changes->bearing.lacks_citing = false;
    if (changes->has_place &&
        changes->bearing.claims.count - before > CLAIMS_MAX) {
        changes->backlog->large_lsn = row->lsn;
    } else {
        changes->claim_count = changes->bearing.claims.count;
    }
}

static enum assay_err list_claim(struct changes *changes, uint64_t lsn)
{
    struct web_call *call = changes->call;
    struct store_fence fence = store_fence_begin(call->visit->view);
    struct store_row row;
    const enum assay_err err = store_view_by_lsn(call->visit->view, lsn, &row);

    if (err == ASSAY_OK && present_visit_shows(call->visit, &row)) {
        fmt_doc_add_id(&call->doc, changes->document, "claims", ASSAY_ID_CLAIM,
                       row.record.id.hash);
    }
    return assay_allow_not_found(store_fence_end(&fence, err));
}

/* A claim that has joined or left since the last page has a record of its own
 * to tell of that. */
static enum assay_err list_large(struct changes *changes)
{
    struct backlog *backlog = changes->backlog;
    struct store_lsn_set *claims = &changes->bearing.claims;
    struct store_row row;
    size_t at = 0;
    enum assay_err err = store_readable_by_lsn(changes->bearing.room.view,
                                               backlog->large_lsn, &row);

    if (err == ASSAY_OK) {
        store_bearing_name(&changes->bearing, &row.record);
        store_bearing_spread(&changes->bearing);
    }
    store_lsn_set_sort(claims);
    while (at < claims->count && claims->list[at] <= backlog->listed_lsn) {
        at++;
    }
    for (const size_t end = at + CLAIMS_MAX;
         err == ASSAY_OK && at < claims->count && at < end; at++) {
        backlog->listed_lsn = claims->list[at];
        err = list_claim(changes, claims->list[at]);
    }
    if (at == claims->count) {
        backlog->large_lsn = backlog->listed_lsn = 0;
    }
    return assay_allow_not_found(err);
}

/* --- Teams that come and go */

static uint64_t mark_of(const struct assay_id *team)
{
    return store_get_u64(team->hash);
}

/* No record says that a room shows a team. If just one has come, the sums
 * differ by its mark. After any other change, all claims are listed again. */
static void compare_teams(struct changes *changes)
{
    struct store_visibility *room = changes->call->visit->visibility;
    struct backlog *backlog = changes->backlog;
    struct store_choice choice = {.since_s = 0};
    size_t count = 0;
    const struct assay_id *teams = store_visibility_teams(room, &count);
    uint64_t sum = 1; /* 0 is for a follower that has no sum yet. */
    uint64_t come = ALL_TEAMS;

    for (size_t i = 0; i < count; i++) {
        sum += mark_of(&teams[i]);
    }
    /* Only a choice shows verdicts without objections, or the reverse. */
    while (store_visibility_is_ok(
        room, store_choice_next(room->view, STORE_CHOICE_TEAM, &choice))) {
        const unsigned shows = store_visibility_of_team(room, &choice.id);

        if (((shows & STORE_SHOWS_VERDICTS) == 0) !=
            ((shows & STORE_SHOWS_OBJECTIONS) == 0)) {
            sum += mark_of(&choice.id) / 2;
        }
    }
    for (size_t i = 0; i < count; i++) {
        if (backlog->teams + mark_of(&teams[i]) == sum) {
            come = mark_of(&teams[i]);
        }
    }
    if (backlog->teams != 0 && backlog->teams != sum) {
        go_through_again(backlog, come);
    }
    backlog->teams = sum;
}

/* 0 if the team is not known. */
static uint64_t mark_of_author(struct changes *changes,
                               const struct store_row *row)
{
    struct store_log log;

    return store_log_find(changes->bearing.room.view, &row->record.payload.auth,
                          &log) == ASSAY_OK
               ? mark_of(&log.team)
               : 0;
}

static enum assay_err add_again(struct changes *changes)
{
    struct backlog *backlog = changes->backlog;
    struct store_row row;

    for (int count = 0;
         backlog->again_team != 0 && count < SCANNED_MAX && !is_full(changes);
         count++) {
        const enum assay_err err = store_readable_next(
            changes->bearing.room.view, backlog->again_lsn, &row);
        const bool is_all = backlog->again_team == ALL_TEAMS;

        if (err != ASSAY_OK) {
            backlog->again_team = backlog->again_lsn = 0;
            return assay_allow_not_found(err);
        }
        backlog->again_lsn = row.lsn;
        if ((is_all && row.record.payload.kind == ASSAY_KIND_CLAIM) ||
            (!is_all && mark_of_author(changes, &row) == backlog->again_team)) {
            add_claims(changes, &row, !is_all);
        }
    }
    return ASSAY_OK;
}

/* --- After a restore */

static uint64_t cursor_at(const struct changes *changes, uint64_t lsn)
{
    return lsn <= changes->shift.after_lsn ? lsn : lsn + changes->shift.by;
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
    return cursor_at(changes, changes->lsn) == cursor;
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
         (len != sizeof(*place_out) && len != offsetof(struct place, backlog) &&
          len != offsetof(struct place, landmark)))) {
        web_call_refuse(
            call, "takedowns",
            "must be 0, or the value of takedowns_next from the previous page");
    }
    return text.data != NULL;
}

static void add_takedown(struct changes *changes,
                         struct web_takedowns *takedowns,
                         const struct assay_id *id, json_t *list)
{
    struct web_call *call = changes->call;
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

    add_claims(changes, &row, true);
    fmt_doc_put_id(&call->doc, entry, "id",
                   assay_id_type_of_kind(row.record.payload.kind), id->hash);
    const bool has_claim = store_bearing_find_claim(view, *id, &row) &&
                           web_takedowns_would_show(takedowns, &row);

    fmt_doc_put_id(&call->doc, entry, "claim", ASSAY_ID_CLAIM,
                   has_claim ? row.record.id.hash : NULL);
    fmt_doc_put_word(&call->doc, entry, "change", word);
    fmt_doc_add(&call->doc, list, entry);
}

/* Moves after on; to zeros at the end. */
static enum assay_err add_takedowns(struct changes *changes, size_t limit,
                                    struct assay_id *after, json_t *list)
{
    struct web_takedowns takedowns;
    const enum assay_err err =
        web_takedowns_begin(&takedowns, changes->call->visit);
    const struct assay_id *ids = system_array_items(&takedowns.ids);
    const size_t count = takedowns.ids.len / sizeof(*ids);
    size_t at = 0;

    while (at < count && memcmp(&ids[at], after, sizeof(*after)) <= 0) {
        at++;
    }
    for (const size_t end = at + SCANNED_MAX;
         at < count && at < end && json_array_size(list) < limit &&
         !is_full(changes);
         at++) {
        add_takedown(changes, &takedowns, &ids[at], list);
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
    uint64_t version = 0;
    enum assay_err err = ASSAY_OK;

    if (place != NULL && is_full(changes)) {
        *has_more = true;
    } else if (place != NULL && limit > 0) {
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
            err = add_takedowns(changes, limit, &place->after, list);
        }
        *has_more |= is_in_pass(place);
    }
    fmt_doc_put(&call->doc, changes->document, "takedowns", list);
    return err;
}

static void put_place(struct changes *changes, struct place *place)
{
    char next[2 * sizeof(*place) + 1];

    place->landmark = landmark_at(changes->call, changes->lsn);
    (void)sodium_bin2hex(next, sizeof(next), (const uint8_t *)place,
                         sizeof(*place));
    fmt_doc_put_word(&changes->call->doc, changes->document, "takedowns_next",
                     changes->has_place ? next : NULL);
}

/* --- The page */

static enum assay_err add_record(struct changes *changes, json_t *records,
                                 struct store_row *row)
{
    struct web_call *call = changes->call;
    struct store_fence fence = store_fence_begin(call->visit->view);
    const bool is_shown = web_call_shows(call, row);
    const enum assay_err err =
        assay_allow_not_found(store_fence_end(&fence, ASSAY_OK));
    const bool is_news =
        cursor_at(changes, changes->lsn) > changes->backlog->began;
    const uint64_t kind = row->record.payload.kind;

    if (is_shown || is_news) {
        add_claims(changes, row, is_news);
    }
    /* What falls with a key may be the basis of other teams' verdicts. */
    if (is_shown && is_news && changes->has_place &&
        (kind == ASSAY_KIND_REVOKE || kind == ASSAY_KIND_ROTATE)) {
        go_through_again(changes->backlog, mark_of_author(changes, row));
    }
    return err == ASSAY_OK && is_shown && fence.unreadable_lsn == 0
               ? present_record_add_whole(&call->doc, records,
                                          call->visit->view, row)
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
                        json_array_size(records) < limit && !is_full(changes);
         count++) {
        err = store_readable_next(view, changes->lsn, &row);
        changes->lsn = err == ASSAY_OK ? row.lsn : changes->lsn;
        if (err == ASSAY_OK) {
            err = add_record(changes, records, &row);
        }
    }
    fmt_doc_put(&call->doc, changes->document, "records", records);
    fmt_doc_put_number(&call->doc, changes->document, "next",
                       cursor_at(changes, changes->lsn));
    *has_more_out = store_readable_next(view, changes->lsn, &row) == ASSAY_OK;
    return err == ASSAY_E_NOT_FOUND ? ASSAY_OK : err;
}

/* The claims of a large record have pages of their own. */
static enum assay_err put_page(struct changes *changes, size_t limit,
                               struct place *place, bool *has_more)
{
    struct backlog *backlog = changes->backlog;
    const bool is_large = backlog->large_lsn != 0;
    enum assay_err err = put_records(changes, is_large ? 0 : limit, has_more);

    if (err == ASSAY_OK && is_large) {
        err = list_large(changes);
        *has_more = true;
    }
    if (!*has_more) {
        backlog->began = 0;
    }
    if (err == ASSAY_OK) {
        err = put_takedowns(changes, is_large ? 0 : limit,
                            changes->has_place ? place : NULL, has_more);
    }
    if (err == ASSAY_OK && !*has_more) {
        err = add_again(changes);
    }
    for (size_t i = 0; err == ASSAY_OK && i < changes->claim_count; i++) {
        err = list_claim(changes, changes->bearing.claims.list[i]);
    }
    *has_more |= backlog->again_team != 0 || backlog->large_lsn != 0;
    put_place(changes, place);
    return err;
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
                              .backlog = &place.backlog,
                              .has_place = wants_takedowns,
                              .shift = base.shift};

    if (!fits_landmark(call, &place.landmark) || !go_to(&changes, after)) {
        /* An empty page whose next is 0 makes the follower begin again. */
        place = (struct place){.version = {0}};
        limit = 0;
    }
    if (after == 0) {
        place.backlog = (struct backlog){
            .began =
                cursor_at(&changes, store_view_last_lsn(call->visit->view))};
    }
    compare_teams(&changes);
    err = store_bearing_begin(&changes.bearing, call->visit->visibility);
    changes.bearing.find_citing = find_citing;
    if (err == ASSAY_OK) {
        err = put_page(&changes, limit, &place, &has_more);
    }
    const enum assay_err failure = store_bearing_end(&changes.bearing);

    err = err == ASSAY_OK ? failure : err;
    fmt_doc_put_bool(doc, changes.document, "has_more", has_more);
    fmt_doc_put_number(doc, changes.document, "damaged_count",
                       present_visit_damaged(call->visit)->count);
    return web_call_json(call, changes.document, err);
}
