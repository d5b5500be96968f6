/* SPDX-License-Identifier: Apache-2.0 */
/*
 * batch_internal.h - an open batch, and the parts that putting a record has:
 * its log (batch_logs.c), its place (place.c), erasures (erase.c), the
 * retractions that ask for them (erase_requests.c) and the captured bytes that
 * these take along (erase_bytes.c). Not installed.
 */
#ifndef ASSAY_STORE_WRITE_BATCH_INTERNAL_H
#define ASSAY_STORE_WRITE_BATCH_INTERNAL_H

#include "../internal.h"
#include "batch.h"
#include "recheck.h"

/* Logs that a batch holds in memory; all are written out when it is full. */
#define STORE_BATCH_LOGS_MAX 4096

struct store_batch_logs; /* Opaque: logs by grant id. */

/* A retraction of this batch that asks to erase. */
struct store_erase_request {
    struct assay_id target;
    struct assay_id by;
};

/* Captured bytes that go when the batch is durable. */
struct store_batch_drop {
    uint8_t sha256[ASSAY_HASH_SIZE];
};

struct store_batch {
    struct store_view view;
    struct store_meta meta;
    uint64_t now_s;
    uint64_t put_count;
    bool is_wide;
    bool is_trial;
    struct store_recheck recheck;
    struct store_batch_logs *logs;
    struct store_erase_request *requests;
    size_t request_count;
    bool has_wanted; /* Some retractions wait for what they want to erase. */
    bool has_ending; /* Some grant ends by a record of this batch. */
    struct store_batch_drop *drops;
    size_t drop_count;
    bool has_drops; /* Captured bytes are noted that may have to go. */
    bool drops_cache;
};

/* As store_batch_begin, for the batch that wipes the database file. */
ASSAY_MUST_CHECK
enum assay_err store_batch_begin_wiping(struct store_ledger *ledger,
                                        uint64_t now_s,
                                        struct store_batch **batch_out);

/* The same for a thread that has a view open. It fails where the database would
 * have to be opened or mapped anew, as after a further erasure. */
ASSAY_MUST_CHECK
enum assay_err store_batch_try_wiping(struct store_view *view, uint64_t now_s,
                                      struct store_batch **batch_out);

/* Offers a held record its body, whose hash the caller has checked. */
ASSAY_MUST_CHECK
enum assay_err store_batch_fill(struct store_batch *batch, uint64_t lsn,
                                struct assay_bytes body, bool *has_new_out);

/* Logs: the one of a grant, loaded once and changed in memory. */
ASSAY_MUST_CHECK
enum assay_err store_batch_logs_new(struct store_batch_logs **logs_out);
void store_batch_logs_free(struct store_batch_logs *logs);

/* Lends the log of a grant until the next call with the same batch.
 * ASSAY_E_NOT_FOUND where the id is no grant's. */
ASSAY_MUST_CHECK
enum assay_err store_batch_log(struct store_batch *batch,
                               const struct assay_id *grant,
                               struct store_log **log_out);

/* Adds the log of a new grant; store_batch_log then finds it. */
ASSAY_MUST_CHECK
enum assay_err store_batch_log_add(struct store_batch *batch,
                                   const struct store_log *log);

/* Notes that the log was changed; writes all that were. */
void store_batch_log_touch(struct store_batch *batch, struct store_log *log);
ASSAY_MUST_CHECK
enum assay_err store_batch_logs_write(struct store_batch *batch);

/* Brings the log of a row, as store_place_check gave it, and the one that its
 * record grants up to date. */
ASSAY_MUST_CHECK
enum assay_err store_batch_logs_put(struct store_batch *batch,
                                    const struct store_row *row,
                                    const struct store_log *log);

/* Who names the record of a row names one that is not held, from now on. */
ASSAY_MUST_CHECK
enum assay_err store_batch_forsake(struct store_batch *batch,
                                   const struct store_row *row);

/* Whether the grant of a log that the batch looked at has been ended, by a
 * revoke or rotate record that is held. Of very many logs it says so unseen. */
ASSAY_MUST_CHECK
enum assay_err store_batch_logs_ended(struct store_batch *batch, bool *has_out);

/*
 * Whether a record may stand where it says: its grant, key, prev and seq. On
 * ASSAY_OK *log_out is its log as it will be with the record in it (for found
 * and rotate a new one), to be added or copied by the caller.
 */
ASSAY_MUST_CHECK
enum assay_err store_place_check(struct store_batch *batch,
                                 const struct assay_record *record,
                                 uint64_t lsn, struct store_log *log_out);

/* What a found or rotate record begins: the log of a root, empty. */
void store_place_root(const struct assay_record *record, uint64_t lsn,
                      const struct assay_id *team, struct store_log *log_out);

/* What a member record grants: a log of its own, empty. False where it grants
 * nothing, not being in a root's log. */
bool store_place_grants(const struct assay_record *record, uint64_t lsn,
                        const struct store_log *root,
                        struct store_log *log_out);

/* Notes the requests that a newly put record makes or meets. */
ASSAY_MUST_CHECK
enum assay_err store_erase_note(struct store_batch *batch,
                                const struct store_row *row);

/* Decides anew, when the batch ends, on all that ask to erase a row's body. */
ASSAY_MUST_CHECK
enum assay_err store_erase_meet(struct store_batch *batch,
                                const struct store_row *row);

/* Reads the note on an erased row. ASSAY_E_CORRUPT. */
ASSAY_MUST_CHECK
enum assay_err store_erase_note_read(struct assay_bytes value,
                                     struct store_erasure *erasure_out);

/* Erases the body of a row, or gives an erased row another note. */
ASSAY_MUST_CHECK
enum assay_err store_erase_row(struct store_batch *batch,
                               const struct store_row *row,
                               const struct store_erasure *erasure);

/* Which retraction took the body of a row away, if one did. */
ASSAY_MUST_CHECK
enum assay_err store_erase_find_by(struct store_batch *batch,
                                   const struct store_row *row,
                                   bool *has_by_out, struct assay_id *by_out);

/* Makes the body of an erased row one that is missing. */
ASSAY_MUST_CHECK
enum assay_err store_erase_lift(struct store_batch *batch,
                                const struct store_row *row);

/* Decides anew whether the body of an erased row, which was offered, must stay
 * away. */
ASSAY_MUST_CHECK
enum assay_err store_erase_doubt(struct store_batch *batch,
                                 const struct store_row *row);

/* The key under which a retraction that asks to erase waits: its target, then
 * its LSN. False for other records. */
#define STORE_WANTED_KEY_SIZE (ASSAY_ID_SIZE + 8)
bool store_erase_wanted_key(const struct store_row *row,
                            uint8_t out[STORE_WANTED_KEY_SIZE]);

/* The hash of the bytes that a record names; false if it is not a capture, or
 * lacks its body. */
bool store_erase_bytes_of(const struct assay_record *record,
                          uint8_t sha256_out[ASSAY_HASH_SIZE]);

/* Notes that bytes must go, unless a capture that is held names them. */
ASSAY_MUST_CHECK
enum assay_err store_erase_bytes_doubt(struct store_batch *batch,
                                       const uint8_t sha256[ASSAY_HASH_SIZE]);

/* Notes that the bytes which a row's body names may have to go with it; plans
 * what goes when the batch is durable; removes it. */
ASSAY_MUST_CHECK
enum assay_err store_erase_bytes_note(struct store_batch *batch,
                                      const struct store_row *row);
ASSAY_MUST_CHECK
enum assay_err store_erase_bytes_decide(struct store_batch *batch);
void store_erase_bytes_drop(struct store_ledger *ledger,
                            const struct store_batch_drop *drops, size_t count);

/* Follows the batch's requests whose retractions stand and may, and lifts the
 * erasures of those that do so no longer. */
ASSAY_MUST_CHECK
enum assay_err store_erase_follow(struct store_batch *batch);

#endif
