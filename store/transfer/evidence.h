/* SPDX-License-Identifier: Apache-2.0 */
/*
 * evidence.h - which records bear on one: its evidence chain. Not installed.
 */
#ifndef ASSAY_STORE_TRANSFER_EVIDENCE_H
#define ASSAY_STORE_TRANSFER_EVIDENCE_H

#include "../lsn_set.h"
#include "../view.h"

struct store_evidence_choice {
    struct store_filter filter;
    const struct assay_id *desk; /* Whose check it is; may be NULL. */
    /* With a desk: at most so many sources, objections and links of other teams
     * come for each record, unless one is named. With 0, no verdicts either. */
    size_t others_max;
};

/*
 * Adds a record and all that bears on it to an empty set, the record first:
 * what it names, what names it, and so on. Of another claim, which is there
 * because something here names it, only what carries or retracts it is added.
 * A record that the filter leaves out comes only if another one names it.
 * ASSAY_E_NOT_FOUND, the view's errors, ASSAY_E_NOMEM.
 */
ASSAY_MUST_CHECK
enum assay_err store_evidence_gather(struct store_view *view,
                                     const struct assay_id *id,
                                     const struct store_evidence_choice *choice,
                                     struct store_lsn_set *evidence);

/* Adds the byline of a grant's member, if there is one. */
ASSAY_MUST_CHECK
enum assay_err store_evidence_byline(struct store_view *view,
                                     const struct assay_id *grant,
                                     struct store_lsn_set *evidence);

/* Adds every rotate record that names a root grant: they decide which root is
 * in force. */
ASSAY_MUST_CHECK
enum assay_err store_evidence_rotations(struct store_view *view,
                                        const struct assay_id *root,
                                        struct store_lsn_set *evidence);

/* Adds the publish record that released a record, if there is one. */
ASSAY_MUST_CHECK
enum assay_err store_evidence_release(struct store_view *view,
                                      const struct assay_record *record,
                                      struct store_lsn_set *evidence);

/* Adds what published the evidence. Then makes the sorted set of all that a
 * ledger needs to import it and to judge it, which the caller clears in any
 * case. (export_record.c) */
ASSAY_MUST_CHECK
enum assay_err store_evidence_complete(struct store_view *view,
                                       struct store_lsn_set *evidence,
                                       struct store_lsn_set *wanted);

#endif
