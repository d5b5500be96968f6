/* SPDX-License-Identifier: Apache-2.0 */
/*
 * holding.h - which records wait to be published, and which nodes may have
 * their words meanwhile (docs/engineers/records.md section 12). Errors are the
 * view's and ASSAY_E_NOMEM.
 */
#ifndef ASSAY_PROTOCOL_RULES_HOLDING_H
#define ASSAY_PROTOCOL_RULES_HOLDING_H

#include "validity.h"

/* Whether a record was written to wait, be it published by now or not. */
bool assay_holding_is_marked(const struct assay_record *record);

/* Whether a relation says who may read a record, not what it speaks about. */
bool assay_holding_is_relation(uint64_t relation);

/* Whether publish records count that are signed under a grant. */
bool assay_holding_may_release(const struct assay_authority *by);

/* Whether a retraction has cancelled a publish record before its time (section
 * 12.3). Never in a proof. */
ASSAY_MUST_CHECK
enum assay_err assay_holding_is_cancelled(const struct assay_log_view *view,
                                          struct assay_validity *validity,
                                          const struct assay_record *publish,
                                          bool *is_cancelled_out);

/* Moves to the next publish record that releases a record. Begin with a cursor
 * of 0. ASSAY_E_NOT_FOUND at the end, with anything in *publish_out. */
ASSAY_MUST_CHECK
enum assay_err assay_holding_next_release(const struct assay_log_view *view,
                                          struct assay_validity *validity,
                                          const struct assay_record *record,
                                          uint64_t *cursor,
                                          struct assay_record *publish_out);

/* Finds a publish record that releases a record; ASSAY_E_NOT_FOUND. */
ASSAY_MUST_CHECK
enum assay_err assay_holding_release(const struct assay_log_view *view,
                                     struct assay_validity *validity,
                                     const struct assay_record *record,
                                     struct assay_id *publish_out);

/* Whether a record is marked, or is a supervised member's (section 12.7). */
ASSAY_MUST_CHECK
enum assay_err assay_holding_needs_release(const struct assay_log_view *view,
                                           struct assay_validity *validity,
                                           const struct assay_record *record,
                                           bool *needs_out);

/* Whether a record needs a release and has none. */
ASSAY_MUST_CHECK
enum assay_err assay_holding_waits(const struct assay_log_view *view,
                                   struct assay_validity *validity,
                                   const struct assay_record *record,
                                   bool *waits_out);

/* Whether a verdict waits and names one that doesn't with supersedes. It then
 * counts as not published, whatever sign-offs it has. */
ASSAY_MUST_CHECK
enum assay_err assay_holding_defers(const struct assay_log_view *view,
                                    struct assay_validity *validity,
                                    const struct assay_record *verdict,
                                    bool *defers_out);

/* A node of a desk. */
struct assay_desk_node {
    uint64_t cursor; /* Begin with 0. */
    struct assay_key key;
    struct assay_record record; /* The desk record that names the node. */
    const struct assay_authority *by;
};

/* Moves to the next node of a team's desk. A node comes once for each record
 * that names it. ASSAY_E_NOT_FOUND at the end. */
ASSAY_MUST_CHECK
enum assay_err assay_desk_next(const struct assay_log_view *view,
                               struct assay_validity *validity,
                               const struct assay_id *team,
                               struct assay_desk_node *node);

/* Whether a node is part of a team's desk. */
ASSAY_MUST_CHECK
enum assay_err assay_desk_has_node(const struct assay_log_view *view,
                                   struct assay_validity *validity,
                                   const struct assay_id *team,
                                   const struct assay_key *key, bool *has_out);

/* Finds a desk record of a team that names a node, also one that was
 * retracted. ASSAY_E_NOT_FOUND. */
ASSAY_MUST_CHECK
enum assay_err assay_desk_find_naming(const struct assay_log_view *view,
                                      struct assay_validity *validity,
                                      const struct assay_id *team,
                                      const struct assay_key *key,
                                      bool must_stand,
                                      struct assay_id *desk_out);

/* The node of a desk record. False for other records, and without a body. */
bool assay_desk_node_of(const struct assay_record *record,
                        struct assay_key *key_out);
bool assay_desk_names(const struct assay_record *record,
                      const struct assay_key *key);

/* Reads a whole node1...; false for any other text. */
bool assay_desk_parse_node(struct assay_bytes text, struct assay_key *key_out);

#endif
