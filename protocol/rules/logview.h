/* SPDX-License-Identifier: Apache-2.0 */
/*
 * logview.h - the records that are held, as the rules see them.
 *
 * The rules in ancestry.h and validity.h ask through this interface, so that
 * they are pure functions of a set of records: the store answers from LMDB, a
 * test from an array. Records that a view lends stay valid until the view
 * ends.
 */
#ifndef ASSAY_PROTOCOL_RULES_LOGVIEW_H
#define ASSAY_PROTOCOL_RULES_LOGVIEW_H

#include "../record/record.h"

struct assay_log_view {
    void *context;

    /* Loads the record with this id. ASSAY_E_NOT_FOUND when it is not held;
     * other errors are the store's own (I/O, corruption). */
    enum assay_err (*load)(void *context, const struct assay_id *id,
                           struct assay_record *record_out);

    /*
     * Walks over the records of one kind that name id: revoke records by the
     * grant they end, rotate and profile records by their auth, others by any
     * entry of about. *cursor begins at 0 and is the view's own.
     * ASSAY_E_NOT_FOUND at the end.
     */
    enum assay_err (*next_naming)(void *context, const struct assay_id *id,
                                  enum assay_kind kind, uint64_t *cursor,
                                  struct assay_record *record_out);

    /* Walks over the records of a log at one seq (several where it forks).
     * The log's own first record counts at seq 1 for root logs. */
    enum assay_err (*next_at)(void *context, const struct assay_id *log,
                              uint64_t seq, uint64_t *cursor,
                              struct assay_id *id_out);

    /*
     * NULL where the records are a closed set: with a record, every prev of it
     * is held too. A proof has gaps instead. Then one record is behind another
     * only where a chain of prev shows it, and this loads what the chain leads
     * over: records, and steps, of which no more than id, auth, seq and prev
     * can be believed. next_at is not asked.
     */
    enum assay_err (*load_step)(void *context, const struct assay_id *id,
                                struct assay_record *record_out);
    /* As next_naming for verdicts or links, but it may skip those that don't
     * supersede or replace id, and minor edits. May be NULL. */
    enum assay_err (*next_change)(void *context, const struct assay_id *id,
                                  enum assay_kind kind, uint64_t *cursor,
                                  struct assay_record *record_out);

    /* As next_naming for verdicts, but it may skip those that a verdict names
     * as its earlier versions. May be NULL. */
    enum assay_err (*next_beside)(void *context,
                                  const struct assay_record *verdict,
                                  const struct assay_id *id, uint64_t *cursor,
                                  struct assay_record *record_out);
};

#endif
