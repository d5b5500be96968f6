/* SPDX-License-Identifier: Apache-2.0 */
/*
 * answers.h - a team's tracked records, and what each node has said about them.
 *
 * They are kept in a memo. Whoever reads it adds the records that have come
 * since, so it is never behind the ledger, and saves it if they were many. If
 * the memo is lost, the week's records are found and asked about again. Errors
 * are the view's and ASSAY_E_NOMEM. Not installed.
 */
#ifndef ASSAY_STORE_DELIVERY_ANSWERS_H
#define ASSAY_STORE_DELIVERY_ANSWERS_H

#include "tracked.h"

/* The numbers are stored. A desk's answer is the highest of its nodes'. */
enum store_answer {
    STORE_ANSWER_UNKNOWN,
    STORE_ANSWER_UNREACHED, /* The node was away when it was last tried. */
    STORE_ANSWER_LACKS,
    STORE_ANSWER_HAS
};

struct store_node_answers {
    struct assay_key node;
    uint8_t of[STORE_TRACKED_MAX]; /* In the order of the tracked records. */
};

struct store_answers {
    struct assay_id team;
    struct store_tracked *tracked; /* The oldest first. */
    size_t count;
    struct store_node_answers *nodes;
    size_t node_count;
    uint64_t seen_lsn; /* The last record that was looked at, and its id. */
    struct assay_id seen;
    size_t unsaved_count; /* Records that were read since the last save. */
    bool has_changed;     /* It is worth saving. */
};

/* Reads the memo and updates it. Clear the answers also after a failure. */
ASSAY_MUST_CHECK
enum assay_err store_answers_load(struct store_ledger *ledger,
                                  struct store_view *view,
                                  const struct assay_id *team, uint64_t now_s,
                                  struct store_answers *answers_out);

/* Adds the records that have become public since the last look. This moves the
 * others to new indexes. */
ASSAY_MUST_CHECK
enum assay_err store_answers_update(struct store_answers *answers,
                                    struct store_view *view, uint64_t now_s,
                                    bool *has_new_out);

/* NULL if a node was never tried. */
const struct store_node_answers *
store_answers_of(const struct store_answers *answers,
                 const struct assay_key *node);

/* Notes an answer, unless the record is no longer tracked or the node is known
 * to have it. Without memory it notes nothing. */
void store_answers_set(struct store_answers *answers,
                       const struct assay_key *node, const struct assay_id *id,
                       enum store_answer answer);

/* Writes the memo if it can. */
void store_answers_save(struct store_ledger *ledger,
                        struct store_answers *answers);

void store_answers_clear(struct store_answers *answers);

#endif
