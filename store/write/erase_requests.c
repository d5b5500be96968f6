/* SPDX-License-Identifier: Apache-2.0 */
/* What retractions ask to erase. Which of them count is decided when a batch
 * ends, and anew whenever that may have changed. */

#include "../local.h"
#include "../refs.h"
#include "../rows.h"
#include "batch_internal.h"
#include "erase_aside.h"
#include "erase_edits.h"
#include "erase_list.h"
#include "protocol/rules/names.h"
#include "protocol/rules/retraction.h"
#include "system/array.h"

static enum assay_err add_request(struct store_batch *batch,
                                  const struct assay_id *target,
                                  const struct assay_id *by)
{
    const struct store_erase_request request = {.target = *target, .by = *by};

    return SYSTEM_ARRAY_PUSH(batch->requests, batch->request_count, &request);
}

/* Adds what a retraction asks to erase: a record, and earlier reasons. */
static enum assay_err add_requests_of(struct store_batch *batch,
                                      const struct assay_id *target,
                                      const struct assay_record *by)
{
    enum assay_err err = add_request(batch, target, &by->id);

    for (size_t i = 0; err == ASSAY_OK && i < by->payload.about_count; i++) {
        if (by->payload.about[i].relation == ASSAY_REL_ERASES_REASON) {
            err = add_request(batch, &by->payload.about[i].id, &by->id);
        }
    }
    return err;
}

bool store_erase_wanted_key(const struct store_row *row,
                            uint8_t out[STORE_WANTED_KEY_SIZE])
{
    const struct assay_id *target =
        assay_record_about(&row->record, ASSAY_REL_ERASES);

    if (target == NULL || row->record.payload.kind != ASSAY_KIND_RETRACT) {
        return false;
    }
    memcpy(out, target->hash, ASSAY_ID_SIZE);
    store_put_u64(out + ASSAY_ID_SIZE, row->lsn);
    return true;
}

/* The key of the table of what is wanted. */
struct wanted {
    uint8_t key[STORE_WANTED_KEY_SIZE];
    struct assay_id target;
    uint64_t by_lsn;
};

/* Moves to the first request from *wanted's key on, and its key behind that. */
static enum assay_err next_wanted(struct store_batch *batch,
                                  struct wanted *wanted)
{
    struct assay_bytes key;
    struct assay_bytes value;
    enum assay_err err = store_local_next(
        &batch->view, STORE_LOCAL_WANTED,
        (struct assay_bytes){wanted->key, sizeof(wanted->key)}, &key, &value);

    if (err != ASSAY_OK) {
        return err;
    }
    if (key.len != sizeof(wanted->key)) {
        return ASSAY_E_CORRUPT;
    }
    memcpy(wanted->target.hash, key.data, ASSAY_ID_SIZE);
    wanted->by_lsn = store_get_u64(key.data + ASSAY_ID_SIZE);
    memcpy(wanted->key, key.data, ASSAY_ID_SIZE);
    store_put_u64(wanted->key + ASSAY_ID_SIZE, wanted->by_lsn + 1);
    return ASSAY_OK;
}

static enum assay_err add_wanted(struct store_batch *batch,
                                 const struct wanted *wanted)
{
    struct store_row by;
    enum assay_err err = store_view_by_lsn(&batch->view, wanted->by_lsn, &by);

    return err == ASSAY_OK ? add_requests_of(batch, &wanted->target, &by.record)
                           : err;
}

/* Adds the requests to erase one record. They are kept: whether they count is
 * decided anew each time. */
static enum assay_err meet(struct store_batch *batch, const struct assay_id *id)
{
    struct wanted wanted = {.by_lsn = 0};
    enum assay_err err = ASSAY_OK;

    memcpy(wanted.key, id->hash, ASSAY_ID_SIZE);
    while (err == ASSAY_OK) {
        err = next_wanted(batch, &wanted);
        if (err == ASSAY_OK && !assay_id_equal(&wanted.target, id)) {
            break;
        }
        if (err == ASSAY_OK) {
            err = add_wanted(batch, &wanted);
        }
    }
    return err == ASSAY_E_NOT_FOUND ? ASSAY_OK : err;
}

/* Adds the requests to erase a retraction's reason. */
static enum assay_err meet_reason(struct store_batch *batch,
                                  const struct assay_id *id)
{
    struct store_row by;
    uint64_t cursor = 0;
    enum assay_err err = ASSAY_OK;

    while (err == ASSAY_OK &&
           (err = store_refs_next(&batch->view, id, ASSAY_KIND_RETRACT, &cursor,
                                  &by)) == ASSAY_OK) {
        if (assay_record_names(&by.record, ASSAY_REL_ERASES_REASON, id)) {
            err = add_request(batch, id, &by.record.id);
        }
    }
    return assay_allow_not_found(err);
}

/* A body that came may be what earlier retractions wait for. And a publish
 * record puts its drafts out of a supervised member's reach. */
enum assay_err store_erase_meet(struct store_batch *batch,
                                const struct store_row *row)
{
    const struct assay_payload *payload = &row->record.payload;
    enum assay_err err = payload->kind == ASSAY_KIND_RETRACT
                             ? meet_reason(batch, &row->record.id)
                             : meet(batch, &row->record.id);

    for (size_t i = 0; err == ASSAY_OK && i < payload->about_count; i++) {
        if (payload->about[i].relation == ASSAY_REL_RELEASES) {
            err = meet(batch, &payload->about[i].id);
        }
    }
    return err;
}

/* Adds all requests: each is decided anew. */
static enum assay_err meet_all_wanted(struct store_batch *batch)
{
    struct wanted wanted = {.by_lsn = 0};
    enum assay_err err = ASSAY_OK;

    while (err == ASSAY_OK) {
        err = next_wanted(batch, &wanted);
        if (err == ASSAY_OK) {
            err = add_wanted(batch, &wanted);
        }
    }
    return err == ASSAY_E_NOT_FOUND ? ASSAY_OK : err;
}

enum assay_err store_erase_doubt(struct store_batch *batch,
                                 const struct store_row *row)
{
    struct assay_id by;
    bool has_by = false;
    enum assay_err err = store_erase_find_by(batch, row, &has_by, &by);

    return err == ASSAY_OK && has_by ? add_request(batch, &row->record.id, &by)
                                     : err;
}

enum assay_err store_erase_note(struct store_batch *batch,
                                const struct store_row *row)
{
    uint8_t key[STORE_WANTED_KEY_SIZE];
    struct assay_id target;
    uint64_t kind = row->record.payload.kind;
    enum assay_err err = store_erase_list_obey(batch, &row->record.id);

    if (err == ASSAY_OK) {
        err = store_erase_if_edit(batch, &row->record);
    }
    /* A profile can end the supervision of members, and a cancellation puts
     * drafts back within their reach. */
    batch->has_ending |=
        kind == ASSAY_KIND_REVOKE || kind == ASSAY_KIND_ROTATE ||
        kind == ASSAY_KIND_PROFILE ||
        assay_record_about(&row->record, ASSAY_REL_CANCELS) != NULL;
    if (err == ASSAY_OK && batch->has_wanted) {
        err = store_erase_meet(batch, row);
    }
    if (err != ASSAY_OK || !store_erase_wanted_key(row, key)) {
        return err;
    }
    /* What it asks for may come later, or come back. */
    batch->has_wanted = true;
    err = store_local_put(&batch->view, STORE_LOCAL_WANTED,
                          (struct assay_bytes){key, sizeof(key)},
                          ASSAY_BYTES_NONE);
    memcpy(target.hash, key, sizeof(target.hash));
    return err == ASSAY_OK ? add_requests_of(batch, &target, &row->record)
                           : err;
}

static bool reaches(const struct assay_record *retraction,
                    const struct assay_authority *by,
                    const struct assay_record *target,
                    const struct assay_authority *of)
{
    const bool is_reason =
        assay_record_names(retraction, ASSAY_REL_ERASES_REASON, &target->id);

    if (target->payload.kind != ASSAY_KIND_RETRACT) {
        return !is_reason && assay_may_erase(by, target, of);
    }
    return is_reason &&
           assay_record_about(retraction, ASSAY_REL_ERASES) != NULL &&
           assay_retraction_may_erase_reason(by, of);
}

/* Whether the retraction stands and its author may retract the target. */
static enum assay_err may_erase(struct store_batch *batch,
                                const struct store_erase_request *request,
                                bool *may_out)
{
    struct assay_validity *validity = NULL;
    struct assay_validity_result by_result;
    struct assay_validity_result target_result;
    struct store_row by;
    struct store_row target;
    enum assay_err err = store_view_validity(&batch->view, &validity);

    if (err == ASSAY_OK) {
        err = store_view_by_id(&batch->view, &request->by, &by);
    }
    if (err == ASSAY_OK) {
        err = store_view_by_id(&batch->view, &request->target, &target);
    }
    if (err == ASSAY_OK) {
        err = assay_validity_of(validity, &by.record, &by_result);
    }
    if (err == ASSAY_OK) {
        err = assay_validity_of(validity, &target.record, &target_result);
    }
    if (err != ASSAY_OK) {
        *may_out = false;
        return err == ASSAY_E_NOT_FOUND ? ASSAY_OK : err;
    }
    *may_out = by_result.state == ASSAY_STANDS &&
               target_result.authority != NULL &&
               reaches(&by.record, by_result.authority, &target.record,
                       target_result.authority);
    if (!*may_out) {
        return ASSAY_OK;
    }
    return assay_retraction_reaches(store_view_logs(&batch->view), validity,
                                    &by.record, &target.record, may_out);
}

static enum assay_err unlist(struct store_batch *batch,
                             const struct store_erase_request *request)
{
    struct store_erased entry;
    enum assay_err err =
        store_erased_get(&batch->view, &request->target, &entry);

    if (err != ASSAY_OK || !entry.has_by ||
        !assay_id_equal(&entry.by, &request->by)) {
        return err;
    }
    entry.has_by = false;
    return store_erased_put(&batch->view, &entry);
}

/* Lifts an erasure if it was this request that was followed. A retraction that
 * is not held, as after a restore, is not known to have fallen. */
static enum assay_err unfollow(struct store_batch *batch,
                               const struct store_erase_request *request)
{
    struct store_row target;
    struct assay_id by;
    uint64_t by_lsn = 0;
    bool has_by = false;
    enum assay_err err = store_lsn_of(&batch->view, &request->by, &by_lsn);

    if (err == ASSAY_OK) {
        err = store_view_by_id(&batch->view, &request->target, &target);
    }
    if (err == ASSAY_OK) {
        err = unlist(batch, request);
    }
    if (err == ASSAY_OK) {
        err = store_erase_find_by(batch, &target, &has_by, &by);
    }
    if (err == ASSAY_OK && has_by && assay_id_equal(&by, &request->by)) {
        err = store_erase_lift(batch, &target);
        if (err == ASSAY_OK) {
            err = store_erase_meet(batch, &target); /* Another may ask. */
        }
        if (err == ASSAY_OK) {
            err = store_erase_aside_return(batch, &request->target);
        }
    }
    return err == ASSAY_E_NOT_FOUND ? ASSAY_OK : err;
}

static enum assay_err unfollow_notes(struct store_batch *batch,
                                     const struct assay_id *on,
                                     const struct assay_id *by)
{
    struct store_row note;
    uint64_t cursor = 0;
    enum assay_err err = ASSAY_OK;

    while (err == ASSAY_OK &&
           (err = store_refs_next(&batch->view, on, ASSAY_KIND_NOTE, &cursor,
                                  &note)) == ASSAY_OK) {
        const struct store_erase_request request = {.target = note.record.id,
                                                    .by = *by};

        err = unfollow(batch, &request);
    }
    return assay_allow_not_found(err);
}

/* The notes on a record, and the reasons of its takedowns, went with it. */
static enum assay_err
unfollow_with_notes(struct store_batch *batch,
                    const struct store_erase_request *request)
{
    struct store_row row;
    uint64_t cursor = 0;
    enum assay_err err = unfollow(batch, request);

    if (err == ASSAY_OK) {
        err = store_view_by_id(&batch->view, &request->target, &row);
    }
    if (err != ASSAY_OK || row.is_erased) {
        return assay_allow_not_found(err);
    }
    err = unfollow_notes(batch, &request->target, &request->by);
    while (err == ASSAY_OK &&
           (err = store_refs_next(&batch->view, &request->target,
                                  ASSAY_KIND_TAKEDOWN, &cursor, &row)) ==
               ASSAY_OK) {
        err = unfollow_notes(batch, &row.record.id, &request->by);
    }
    return assay_allow_not_found(err);
}

static enum assay_err decide(struct store_batch *batch,
                             const struct store_erase_request *request)
{
    bool may = false;
    enum assay_err err = may_erase(batch, request, &may);

    if (err != ASSAY_OK || !may) {
        return err == ASSAY_OK ? unfollow_with_notes(batch, request) : err;
    }
    /* RECORDS 5.4: "A body MUST be dropped while a retraction that counts
     * (section 9.2) asks to erase it, whether the body or the retraction
     * arrives first." */
    err = store_batch_erase(batch, &request->target, &request->by,
                            ASSAY_BYTES_NONE);
    return err == ASSAY_E_EXISTS ? ASSAY_OK : err;
}

enum assay_err store_erase_follow(struct store_batch *batch)
{
    enum assay_err err = ASSAY_OK;
    bool is_open = batch->has_ending;

    /* A revocation or rotation makes retractions fall. What had fallen may
     * stand again: a rotation can cut a revocation, and a record of a grant
     * that has ended can be the last good one, which shows that those before it
     * are good. Both use the log of an ended grant. */
    if (batch->has_wanted && !is_open) {
        err = store_batch_logs_ended(batch, &is_open);
    }
    if (err == ASSAY_OK && batch->has_wanted && is_open) {
        err = meet_all_wanted(batch);
    }
    if (err == ASSAY_OK && batch->request_count > 0) {
        err = store_batch_logs_write(batch);
        assay_validity_free(batch->view.validity);
        batch->view.validity = NULL;
    }
    /* Lifting an erasure adds the other requests for the same body. */
    for (size_t i = 0; i < batch->request_count && err == ASSAY_OK; i++) {
        const struct store_erase_request request = batch->requests[i];

        err = decide(batch, &request);
    }
    return err;
}
