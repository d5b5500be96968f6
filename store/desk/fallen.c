/* SPDX-License-Identifier: Apache-2.0 */
#include "fallen.h"

#include "../chain/withheld.h"
#include "../log.h"
#include "../lsn_set.h"
#include "../refs.h"
#include "../teams/grants.h"
#include "../view_rules.h"
#include "fallen_check.h"
#include "protocol/record/earlier.h"
#include "protocol/rules/holding.h"
#include "stage.h"
#include "system/array.h"

/* An answer is on an objection, which is on a verdict, which is on a claim. */
#define DEPTH_MAX 4

static const struct assay_id *on_of(const struct store_fallen_record *record)
{
    return assay_record_about(&record->row.record, ASSAY_REL_ON);
}

static uint64_t kind_of(const struct store_fallen_record *record)
{
    return record->row.record.payload.kind;
}

/* Whether a fallen record of the same kind names one with a relation. */
static bool has_fallen_version(struct store_view *view,
                               const struct assay_id *team,
                               const struct store_fallen_record *record,
                               uint64_t relation)
{
    const struct assay_id *id = &record->item.id;
    struct store_fallen_record next;
    uint64_t cursor = 0;

    while (store_fallen_next_naming(view, team, id, kind_of(record), &cursor,
                                    &next)) {
        if (store_fallen_is(&next.item) &&
            assay_record_names(&next.row.record, relation, id)) {
            return true;
        }
    }
    return false;
}

/* Reads what stands in the place of an id, if anything does. */
static bool read_standing(struct store_view *view,
                          const struct store_fallen *piece,
                          const struct assay_id *id,
                          struct store_fallen_record *record_out)
{
    if (id == NULL) {
        return false;
    }
    const struct assay_id now =
        store_fallen_renewed(view, &piece->author.team, id);

    return store_fallen_read(view, &now, record_out) &&
           record_out->item.validity.state == ASSAY_STANDS;
}

static void note_target(struct store_view *view, const struct assay_id *id,
                        struct store_fallen *piece)
{
    struct store_fallen_record at;
    struct assay_id next = *id;

    piece->target = *id;
    for (size_t i = 0; i < DEPTH_MAX && store_fallen_read(view, &next, &at);
         i++) {
        if (kind_of(&at) == ASSAY_KIND_CLAIM) {
            piece->claim = at.item.id;
        }
        if (on_of(&at) == NULL) {
            return;
        }
        next = *on_of(&at);
    }
}

static bool has_standing_takedown(struct store_view *view,
                                  const struct assay_id *team,
                                  const struct assay_id *id)
{
    struct store_fallen_record other;
    uint64_t cursor = 0;

    while (store_fallen_next_naming(view, team, id, ASSAY_KIND_TAKEDOWN,
                                    &cursor, &other)) {
        if (other.item.validity.state == ASSAY_STANDS &&
            !other.item.is_retracted) {
            return true;
        }
    }
    return false;
}

/* A takedown that names another was signed along with that one. */
static bool is_open_takedown(struct store_view *view,
                             const struct store_fallen_record *takedown,
                             struct store_fallen *piece)
{
    const struct assay_id *team = &piece->author.team;
    struct store_fallen_record target;

    if (assay_record_about(&takedown->row.record, ASSAY_REL_BELONGS_TO) !=
            NULL ||
        !read_standing(view, piece, on_of(takedown), &target) ||
        has_standing_takedown(view, team, &target.item.id)) {
        return false;
    }
    piece->sort = STORE_FALLEN_REMOVAL;
    note_target(view, &target.item.id, piece);
    return true;
}

/* Readers get no fallen record, but ledgers keep and pass on its text. */
static bool has_brought_text_back(struct store_view *view,
                                  const struct store_fallen_record *erasure,
                                  struct store_fallen *piece)
{
    struct store_fallen_record target;

    if (!store_fallen_read(view, on_of(erasure), &target) ||
        target.item.body != STORE_BODY_HELD) {
        return false;
    }
    piece->sort = STORE_FALLEN_REMOVAL;
    note_target(view, &target.item.id, piece);
    return true;
}

/* The retraction of a source's earlier version is a part of its edit. */
static bool is_open_retraction(struct store_view *view,
                               const struct store_fallen_record *retraction,
                               struct store_fallen *piece)
{
    const struct assay_id *team = &piece->author.team;
    const bool erases =
        assay_record_about(&retraction->row.record, ASSAY_REL_ERASES) != NULL;
    struct store_fallen_record target;

    if (!read_standing(view, piece, on_of(retraction), &target)) {
        return erases && has_brought_text_back(view, retraction, piece);
    }
    if ((target.item.is_retracted &&
         (!erases || target.item.body == STORE_BODY_ERASED)) ||
        kind_of(&target) == ASSAY_KIND_NOTE ||
        kind_of(&target) == ASSAY_KIND_DRAFT ||
        (!erases && kind_of(&target) == ASSAY_KIND_SOURCE &&
         has_fallen_version(view, team, &target, ASSAY_REL_EDIT_OF))) {
        return false;
    }
    if (kind_of(&target) == ASSAY_KIND_TAKEDOWN) {
        piece->sort = STORE_FALLEN_OTHER;
    } else if (erases &&
               has_fallen_version(view, team, &target, ASSAY_REL_EDITED_FROM)) {
        piece->sort = STORE_FALLEN_BLACKOUT;
    } else {
        piece->sort = STORE_FALLEN_REMOVAL;
    }
    note_target(view, &target.item.id, piece);
    return true;
}

/* The check stays away, but a thief may have removed it. */
static bool removes_fallen_check(struct store_view *view,
                                 const struct store_fallen_record *removal,
                                 struct store_fallen *piece)
{
    struct store_fallen_record claim;

    if (read_standing(view, piece, on_of(removal), &claim) ||
        !store_fallen_read(view, on_of(removal), &claim) ||
        kind_of(&claim) != ASSAY_KIND_CLAIM ||
        !store_fallen_was_public(view, &claim.item.id) ||
        has_fallen_version(view, &piece->author.team, &claim,
                           ASSAY_REL_EDITED_FROM)) {
        return false;
    }
    piece->sort = STORE_FALLEN_REMOVED_CHECK;
    note_target(view, &claim.item.id, piece);
    return true;
}

/* Adds the retractions of the same write that follow the first. They are those
 * of the same check, and may have the bar of a black-out. */
static void add_rest_of_write(struct store_view *view,
                              const struct store_fallen_record *first,
                              struct store_fallen *piece)
{
    const struct assay_payload *payload = &first->row.record.payload;
    struct store_log_cursor cursor = {payload->seq + 1, 0};
    struct store_fallen_record next;
    struct store_log log;

    if (store_log_find(view, &piece->author.grant, &log) != ASSAY_OK) {
        return;
    }
    while (store_log_next_row(view, log.log_lsn, &cursor, &next.row) ==
               ASSAY_OK &&
           kind_of(&next) == ASSAY_KIND_RETRACT &&
           next.row.record.payload.time_s == payload->time_s) {
        struct store_fallen other = {.author = piece->author};

        if (!is_open_retraction(view, &next, &other)) {
            continue;
        }
        if (other.sort != STORE_FALLEN_BLACKOUT &&
            piece->sort != STORE_FALLEN_BLACKOUT &&
            !assay_id_equal(&other.claim, &piece->claim)) {
            return;
        }
        if (other.sort == STORE_FALLEN_BLACKOUT && piece->sort != other.sort) {
            piece->sort = other.sort;
            piece->claim = other.claim;
        }
        SYSTEM_ARRAY_ADD(&piece->records, next.row.record.id);
    }
}

/* A first verdict that waits again is in the inbox like any draft. */
static bool is_open_approval(struct store_view *view,
                             const struct assay_payload *publish,
                             struct store_fallen *piece)
{
    struct store_fallen_record verdict;
    struct store_stage stage;

    for (size_t i = 0; i < publish->about_count; i++) {
        const struct assay_id *earlier = NULL;
        size_t at = 0;

        if (publish->about[i].relation != ASSAY_REL_RELEASES ||
            !store_fallen_read(view, &publish->about[i].id, &verdict) ||
            store_stage_of(view, &verdict.row, &stage) != ASSAY_OK ||
            !stage.waits || stage.is_dropped) {
            continue;
        }
        while ((earlier = assay_next_earlier(&verdict.row.record, &at)) !=
               NULL) {
            if (store_is_published(view, earlier)) {
                piece->sort = STORE_FALLEN_APPROVAL;
                note_target(view, &verdict.item.id, piece);
                return true;
            }
        }
    }
    return false;
}

/* Stricter terms end a grant in the same write that gives a newer one. */
static bool is_for_new_terms(struct store_view *view,
                             const struct store_log *ended, uint64_t time_s)
{
    const struct store_log_query query = {&ended->team, &ended->key};
    struct store_row member;
    struct store_log log;
    uint64_t after = 0;

    while (store_log_next_of(view, &query, &after, &log) == ASSAY_OK) {
        if (log.log_lsn > ended->log_lsn &&
            store_view_by_id(view, &log.grant, &member) == ASSAY_OK &&
            member.record.payload.time_s == time_s) {
            return true;
        }
    }
    return false;
}

/* A member whose newer grant has fallen is back under an older one. */
static bool is_open_revocation(struct store_view *view,
                               const struct store_log *ended, uint64_t time_s,
                               struct store_fallen *piece)
{
    const struct store_log_query query = {&ended->team, &ended->key};
    const struct assay_authority *grant = NULL;
    struct store_log log;
    uint64_t after = 0;

    piece->target = ended->grant;
    if (!is_for_new_terms(view, ended, time_s)) {
        piece->sort = STORE_FALLEN_REVOCATION;
    }
    if (store_view_authority(view, &ended->grant, &grant) != ASSAY_OK ||
        grant == NULL || grant->is_in_force) {
        return store_authority_may_sign(grant);
    }
    while (store_log_next_of(view, &query, &after, &log) == ASSAY_OK &&
           log.log_lsn < ended->log_lsn) {
        if (store_view_authority(view, &log.grant, &grant) == ASSAY_OK &&
            store_authority_may_sign(grant)) {
            return true;
        }
    }
    return false;
}

static bool is_open_authority(struct store_view *view,
                              const struct assay_payload *payload,
                              struct store_fallen *piece)
{
    struct assay_grant grant;
    struct store_log ended;

    if (assay_grant_read(payload->kind, payload->grant, &grant, NULL) !=
        ASSAY_OK) {
        return false;
    }
    if (payload->kind == ASSAY_KIND_MEMBER) {
        return store_team_newest_grant(view, &piece->author.team, &grant.key) ==
               NULL;
    }
    return store_log_find(view, &grant.target, &ended) == ASSAY_OK &&
           is_open_revocation(view, &ended, payload->time_s, piece);
}

/* One that names fallen work waits until that is signed again. */
static bool is_open_reply(struct store_view *view,
                          const struct store_fallen_record *reply,
                          struct store_fallen *piece)
{
    const struct assay_record *record = &reply->row.record;
    struct store_fallen_record named;

    for (size_t i = 0; i < record->payload.about_count; i++) {
        const struct assay_about *about = &record->payload.about[i];

        if (!assay_holding_is_relation(about->relation) &&
            !read_standing(view, piece, &about->id, &named)) {
            return false;
        }
    }
    if (assay_record_about(record, ASSAY_REL_REPLACES) != NULL ||
        !read_standing(view, piece, on_of(reply), &named)) {
        return false;
    }
    piece->sort = STORE_FALLEN_OTHER;
    note_target(view, &named.item.id, piece);
    return true;
}

/* For all but the parts of a check. A capture comes back with what quotes it,
 * and a sign-off matters only by its publication. */
static bool is_open(struct store_view *view,
                    const struct store_fallen_record *record,
                    struct store_fallen *piece)
{
    switch (kind_of(record)) {
    case ASSAY_KIND_TAKEDOWN:
        return is_open_takedown(view, record, piece) ||
               removes_fallen_check(view, record, piece);
    case ASSAY_KIND_RETRACT:
        return is_open_retraction(view, record, piece) ||
               removes_fallen_check(view, record, piece);
    case ASSAY_KIND_PUBLISH:
        return is_open_approval(view, &record->row.record.payload, piece);
    case ASSAY_KIND_MEMBER:
    case ASSAY_KIND_REVOKE:
        return is_open_authority(view, &record->row.record.payload, piece);
    case ASSAY_KIND_LINK:
    case ASSAY_KIND_CHALLENGE:
    case ASSAY_KIND_CARRY:
        return is_open_reply(view, record, piece);
    case ASSAY_KIND_SCHEDULE:
    case ASSAY_KIND_PROFILE:
    case ASSAY_KIND_VOUCH:
    case ASSAY_KIND_ROSTER:
    case ASSAY_KIND_SEPARATION:
    case ASSAY_KIND_MOVE:
    case ASSAY_KIND_SITE:
    case ASSAY_KIND_PAGE_NOTICE:
        return true;
    default:
        return false;
    }
}

static void gather(struct store_view *view,
                   const struct store_fallen_record *record,
                   struct store_fallen *piece)
{
    const struct assay_id *team = &record->item.validity.authority->team;
    const struct assay_id *id = &record->item.id;
    const struct assay_id renewed = store_fallen_renewed(view, team, id);
    const uint64_t kind = kind_of(record);

    piece->author = *record->item.validity.authority;
    if (kind == ASSAY_KIND_CLAIM || kind == ASSAY_KIND_SOURCE ||
        kind == ASSAY_KIND_VERDICT) {
        store_fallen_gather_check(view, record, piece);
    } else if (assay_id_equal(&renewed, id) &&
               !store_fallen_is_taken_back(view, team, id) &&
               is_open(view, record, piece)) {
        piece->id = *id;
        piece->was_public = store_fallen_was_public(view, id);
        SYSTEM_ARRAY_ADD(&piece->records, *id);
        if (kind == ASSAY_KIND_RETRACT &&
            piece->sort != STORE_FALLEN_REMOVED_CHECK) {
            add_rest_of_write(view, record, piece);
        }
    }
}

/* The fallen records of a log are those behind its heads, up to a good one. */
static enum assay_err list_log(struct store_view *view,
                               const struct store_log *log,
                               struct store_lsn_set *fallen)
{
    struct assay_buffer stack = {0};
    struct store_fallen_record record;
    struct assay_id id;
    enum assay_err err = ASSAY_OK;

    for (size_t i = 0; i < log->head_count; i++) {
        SYSTEM_ARRAY_ADD(&stack, log->heads[i].id);
    }
    while (err == ASSAY_OK && stack.len > 0) {
        stack.len -= sizeof(id);
        memcpy(&id, stack.data + stack.len, sizeof(id));
        if (!store_fallen_read(view, &id, &record) ||
            !store_fallen_is(&record.item)) {
            continue;
        }
        if (fallen->bits == NULL) {
            err = store_lsn_set_init(fallen, store_view_last_lsn(view));
        }
        if (err != ASSAY_OK || store_lsn_set_has(fallen, record.row.lsn)) {
            continue;
        }
        err = store_lsn_set_add(fallen, record.row.lsn);
        for (size_t i = 0; i < record.row.record.payload.prev_count; i++) {
            SYSTEM_ARRAY_ADD(&stack, record.row.record.payload.prev[i]);
        }
    }
    err = err == ASSAY_OK ? assay_buffer_err(&stack) : err;
    assay_buffer_clear(&stack);
    return err;
}

static enum assay_err list_team(struct store_view *view,
                                const struct assay_id *team,
                                struct store_lsn_set *fallen)
{
    const struct store_log_query query = {.team = team};
    const struct assay_authority *grant = NULL;
    struct store_log log;
    uint64_t after = 0;
    enum assay_err err = ASSAY_OK;

    while (err == ASSAY_OK &&
           (err = store_log_next_of(view, &query, &after, &log)) == ASSAY_OK) {
        err = store_view_authority(view, &log.grant, &grant);
        if (err == ASSAY_OK && !store_authority_may_sign(grant)) {
            err = list_log(view, &log, fallen);
        }
    }
    return assay_allow_not_found(err);
}

/* Visits a record's piece, unless that was visited through another record. */
static enum assay_err visit_once(struct store_view *view, uint64_t lsn,
                                 struct store_lsn_set *seen,
                                 store_fallen_fn visit, void *context)
{
    struct store_fallen piece = {.lsn = 0};
    struct store_row row;
    enum assay_err err = store_view_by_lsn(view, lsn, &row);

    if (err == ASSAY_OK) {
        err = store_fallen_find(view, &row.record.id, &piece);
    }
    if (err == ASSAY_OK && !store_lsn_set_has(seen, piece.lsn)) {
        err = visit(context, &piece);
    }
    if (err == ASSAY_OK) {
        err = store_lsn_set_add(seen, piece.lsn);
    }
    const struct assay_id *ids = system_array_items(&piece.records);

    for (size_t i = 0; err == ASSAY_OK && i < piece.records.len / sizeof(*ids);
         i++) {
        err = store_view_by_id(view, &ids[i], &row);
        err = err == ASSAY_OK ? store_lsn_set_add(seen, row.lsn) : err;
    }
    store_fallen_clear(&piece);
    return assay_allow_not_found(err);
}

enum assay_err store_fallen_find(struct store_view *view,
                                 const struct assay_id *id,
                                 struct store_fallen *piece)
{
    struct store_fallen_record record;

    if (store_fallen_read(view, id, &record) && store_fallen_is(&record.item)) {
        gather(view, &record, piece);
    }
    if (store_view_err(view) != ASSAY_OK || piece->records.has_failed) {
        return piece->records.has_failed ? ASSAY_E_NOMEM : store_view_err(view);
    }
    if (piece->records.len == 0 ||
        !store_fallen_read(view, &piece->id, &record)) {
        return ASSAY_E_NOT_FOUND;
    }
    piece->lsn = record.row.lsn;
    piece->author = *record.item.validity.authority;
    return ASSAY_OK;
}

enum assay_err store_fallen_each(struct store_view *view,
                                 const struct assay_id *team,
                                 store_fallen_fn visit, void *context)
{
    struct store_lsn_set fallen = {0};
    struct store_lsn_set seen = {0};
    enum assay_err err = list_team(view, team, &fallen);

    if (err == ASSAY_OK && fallen.count > 0) {
        store_lsn_set_sort(&fallen);
        err = store_lsn_set_init(&seen, store_view_last_lsn(view));
    }
    for (size_t i = 0; err == ASSAY_OK && i < fallen.count; i++) {
        if (!store_lsn_set_has(&seen, fallen.list[i])) {
            err = visit_once(view, fallen.list[i], &seen, visit, context);
        }
    }
    store_lsn_set_clear(&seen);
    store_lsn_set_clear(&fallen);
    return err;
}

void store_fallen_clear(struct store_fallen *piece)
{
    assay_buffer_clear(&piece->records);
}

const char *store_fallen_name(enum store_fallen_sort sort)
{
    static const char *const names[] = {
        [STORE_FALLEN_BY_HAND] = "by-hand",
        [STORE_FALLEN_REMOVED_CHECK] = "removed-check",
        [STORE_FALLEN_DRAFT_CORRECTION] = "draft-correction",
        [STORE_FALLEN_OTHER] = "other",
        [STORE_FALLEN_CHECK] = "check",
        [STORE_FALLEN_APPROVAL] = "approval",
        [STORE_FALLEN_CORRECTION] = "correction",
        [STORE_FALLEN_REVOCATION] = "revocation",
        [STORE_FALLEN_BLACKOUT] = "blackout",
        [STORE_FALLEN_REMOVAL] = "removal"};

    return names[sort];
}
