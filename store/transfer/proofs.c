/* SPDX-License-Identifier: Apache-2.0 */
#include "proofs.h"

#include "../chain/stale_copy.h"
#include "../chain/withheld.h"
#include "../local.h"
#include "../teams/awaited.h"
#include "../teams/own_teams_cache.h"
#include "../write/batch_end.h"
#include "protocol/messages/desk.h"
#include "protocol/reading/ascii.h"
#include "protocol/rules/publication.h"
#include "protocol/rules/retraction.h"
#include "system/array.h"

struct taking {
    const struct assay_proof *proof;
    struct store_view *view;
    struct store_batch *batch; /* NULL: the entries are only counted. */
    struct store_teams own;
    size_t count;
    enum assay_err err; /* The first. */
};

static bool is_ok(struct taking *taking, enum assay_err err)
{
    if (taking->err == ASSAY_OK) {
        taking->err = assay_allow_not_found(err);
    }
    return err == ASSAY_OK && taking->err == ASSAY_OK;
}

static struct assay_validity_result judge(struct taking *taking,
                                          const struct assay_record *record)
{
    struct assay_validity_result result = {.state = ASSAY_AUTHORITY_MISSING};

    is_ok(taking, assay_validity_of(assay_proof_validity(taking->proof), record,
                                    &result));
    return result;
}

/* A record also seems to fall if the proof only lacks a path, but not if it is
 * later than all last good records. */
static bool has_fallen(struct taking *taking, const struct assay_record *record)
{
    const struct assay_validity_result result = judge(taking, record);
    const struct assay_record *ending =
        assay_proof_find(taking->proof, &result.cut_by);
    uint64_t seq = 0;

    if (result.state == ASSAY_GRANT_FELL) {
        record = assay_proof_find(taking->proof, &record->payload.auth);
    }
    return record != NULL && ending != NULL &&
           result.state != ASSAY_ROOT_NOT_IN_FORCE &&
           is_ok(taking, store_awaited_find_cut(taking->view, taking->proof,
                                                ending, &seq)) &&
           record->payload.seq > seq;
}

static void await(struct taking *taking, const struct assay_record *record,
                  struct store_awaited *entry)
{
    const struct assay_authority *by = judge(taking, record).authority;
    struct store_row row;

    if (by != NULL && assay_id_equal(&by->team, &entry->team) &&
        entry->record_count < STORE_AWAITED_RECORDS_MAX &&
        !is_ok(taking, store_view_by_id(taking->view, &record->id, &row))) {
        entry->records[entry->record_count].id = record->id;
        entry->records[entry->record_count++].grant = record->payload.auth;
    }
}

static void await_naming(struct taking *taking, enum assay_kind kind,
                         struct store_awaited *entry)
{
    const struct assay_log_view *logs = assay_proof_view(taking->proof);
    struct assay_record record;
    uint64_t cursor = 0;

    while (logs->next_naming(logs->context, &entry->cause, kind, &cursor,
                             &record) == ASSAY_OK) {
        await(taking, &record, entry);
    }
}

/* Completes an entry. False if the change has arrived, or never will. */
static bool make_entry(struct taking *taking,
                       const struct assay_proved_change *change,
                       struct store_awaited *entry)
{
    const struct assay_record *cause = change->cause;
    struct store_row row;

    entry->level = change->level;
    entry->cause = cause->id;
    entry->time_s = cause->payload.time_s;
    entry->record_count = 0;
    if (is_ok(taking, store_view_by_id(taking->view, &cause->id, &row)) &&
        store_why_withheld(taking->view, &row.record,
                           STORE_IS_DRAFT | STORE_IS_UNAPPROVED) == 0) {
        return false;
    }
    await(taking, cause, entry);
    await_naming(taking, ASSAY_KIND_PUBLISH, entry);
    await_naming(taking, ASSAY_KIND_ENDORSE, entry);
    return is_ok(taking, store_awaited_check(taking->view, entry));
}

/* The black-out of a claim also replaces the verdicts on it by copies. Only a
 * copy's body shows that it has lost no words. */
static bool spares(struct taking *taking, const struct assay_record *cause,
                   const struct assay_record *record)
{
    struct assay_record copy = *record;
    struct store_row held;

    return record->payload.kind == ASSAY_KIND_VERDICT &&
           assay_record_is_on(cause, &record->id) &&
           assay_retraction_blacks_out(cause) &&
           is_ok(taking, assay_publication_follow(
                             assay_proof_view(taking->proof),
                             assay_proof_validity(taking->proof), &copy)) &&
           !assay_id_equal(&copy.id, &record->id) && copy.body.data != NULL &&
           is_ok(taking, store_view_by_id(taking->view, &record->id, &held)) &&
           copy.body.len == held.record.body.len &&
           assay_ascii_find(copy.body, 0, STORE_BAR) >= copy.body.len;
}

/* The level stays NONE if there is none. old has been undone if its is NONE. */
static struct store_awaited find_strongest(struct taking *taking,
                                           const struct assay_record *record,
                                           const struct store_awaited *old)
{
    struct store_awaited best = *old;
    struct assay_buffer found = {0};

    best.level = ASSAY_PROVED_NONE;
    assay_proof_changes(taking->proof, record, &found);
    const struct assay_proved_change *changes = system_array_items(&found);

    for (size_t i = 0; i < found.len / sizeof(*changes); i++) {
        const struct assay_proved_change *change = &changes[i];
        struct store_awaited entry = best;

        if (change->level > best.level &&
            (change->level == ASSAY_PROVED_TAKEN_DOWN) == old->is_takedown &&
            (old->level != ASSAY_PROVED_NONE ||
             !assay_id_equal(&change->cause->id, &old->cause)) &&
            (!assay_kind_is_authority(change->cause->payload.kind) ||
             has_fallen(taking, record)) &&
            !spares(taking, change->cause, record) &&
            make_entry(taking, change, &entry)) {
            best = entry;
        }
    }
    is_ok(taking, assay_buffer_err(&found));
    assay_buffer_clear(&found);
    return best;
}

/* Only bodies show that a later verdict has kept the rating. */
static bool was_only_amended(struct taking *taking,
                             const struct assay_record *record,
                             const struct store_awaited *entry)
{
    struct assay_buffer found = {0};
    bool is_found = false;

    assay_proof_changes(taking->proof, record, &found);
    const struct assay_proved_change *changes = system_array_items(&found);

    for (size_t i = 0; i < found.len / sizeof(*changes); i++) {
        is_found |= changes[i].level == ASSAY_PROVED_AMENDED &&
                    assay_id_equal(&changes[i].cause->id, &entry->cause);
    }
    assay_buffer_clear(&found);
    return is_found && entry->level == ASSAY_PROVED_REPLACED;
}

static bool is_outdated(struct taking *taking,
                        const struct assay_record *record,
                        const struct store_awaited *entry)
{
    const struct assay_record *cause =
        assay_proof_find(taking->proof, &entry->cause);

    return cause != NULL &&
           (assay_proof_undoes(taking->proof, &cause->id) ||
            has_fallen(taking, cause) || spares(taking, cause, record) ||
            was_only_amended(taking, record, entry));
}

static struct assay_bytes key_of(const struct store_awaited *entry,
                                 uint8_t space[ASSAY_ID_SIZE + 1])
{
    memcpy(space, entry->on.hash, ASSAY_ID_SIZE);
    space[ASSAY_ID_SIZE] = entry->is_takedown;
    return (struct assay_bytes){space, ASSAY_ID_SIZE + 1};
}

/* Without bodies, a proof would make an amended verdict a replaced one. */
static enum assay_err keep_proof(const struct taking *taking,
                                 const struct assay_record *record,
                                 const struct store_awaited *entry)
{
    uint8_t key[ASSAY_ID_SIZE + 1];
    struct assay_buffer file = {0};
    enum assay_err err = entry->level == ASSAY_PROVED_AMENDED
                             ? ASSAY_E_LIMIT
                             : assay_proof_strip(taking->proof, record,
                                                 ASSAY_DESK_DATA_MAX, &file);

    if (err == ASSAY_OK) {
        err = store_local_put(taking->view, STORE_LOCAL_PROOFS,
                              key_of(entry, key), assay_buffer_bytes(&file));
    }
    assay_buffer_clear(&file);
    return err == ASSAY_E_LIMIT ? ASSAY_OK : err;
}

/* old has the record, the team and is_takedown. */
static void renew_entry(struct taking *taking,
                        const struct assay_record *record,
                        struct store_awaited old)
{
    const bool is_in_force =
        is_ok(taking, store_awaited_find(taking->view, &old));
    const bool is_undone = is_in_force && is_outdated(taking, record, &old);
    const struct store_awaited entry = find_strongest(taking, record, &old);
    const enum assay_proved_level to_beat =
        is_in_force ? old.level : ASSAY_PROVED_NONE;

    if (!is_undone && entry.level <= to_beat) {
        return;
    }
    taking->count++;
    if (taking->batch != NULL &&
        is_ok(taking, store_awaited_put(taking->batch, &entry))) {
        is_ok(taking, keep_proof(taking, record, &entry));
    }
}

static void take_record(struct taking *taking,
                        const struct assay_record *record)
{
    const struct assay_authority *of = judge(taking, record).authority;
    struct store_row row;

    if (of == NULL || !store_awaited_fits(record->payload.kind) ||
        store_teams_have(&taking->own, &of->team) ||
        !is_ok(taking, store_view_by_id(taking->view, &record->id, &row))) {
        return;
    }
    struct store_awaited entry = {.on = record->id, .team = of->team};

    renew_entry(taking, record, entry);
    entry.is_takedown = true;
    renew_entry(taking, record, entry);
}

static enum assay_err take_all(struct taking *taking)
{
    taking->count = 0;
    for (size_t i = 0; i < assay_proof_record_count(taking->proof); i++) {
        take_record(taking, assay_proof_record(taking->proof, i));
    }
    return taking->err;
}

/* Most proofs bring nothing new, and must cost no write. */
enum assay_err store_proofs_take(struct store_ledger *ledger,
                                 const struct assay_proof *proof,
                                 uint64_t now_s, size_t *count)
{
    struct taking taking = {.proof = proof};
    enum assay_err err = store_view_begin(ledger, STORE_NOW, &taking.view);

    if (err == ASSAY_OK) {
        err = store_own_teams_cached(ledger, taking.view, &taking.own);
    }
    if (err == ASSAY_OK) {
        err = take_all(&taking);
    }
    store_view_end(taking.view);
    if (err == ASSAY_OK && taking.count > 0 &&
        (err = store_batch_begin(ledger, now_s, &taking.batch)) == ASSAY_OK) {
        taking.view = store_batch_view(taking.batch);
        err = store_batch_end(taking.batch, take_all(&taking));
    }
    store_teams_clear(&taking.own);
    *count += err == ASSAY_OK ? taking.count : 0;
    return err;
}

enum assay_err store_proofs_find(struct store_view *view,
                                 const struct assay_id *on, bool is_takedown,
                                 struct assay_bytes *file_out)
{
    struct store_awaited entry = {.on = *on, .is_takedown = is_takedown};
    uint8_t key[ASSAY_ID_SIZE + 1];
    const enum assay_err err = store_awaited_find(view, &entry);

    if (err != ASSAY_OK || entry.level == ASSAY_PROVED_AMENDED) {
        return err != ASSAY_OK ? err : ASSAY_E_NOT_FOUND;
    }
    return store_local_get(view, STORE_LOCAL_PROOFS, key_of(&entry, key),
                           file_out);
}
