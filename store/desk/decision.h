/* SPDX-License-Identifier: Apache-2.0 */
/*
 * decision.h - one decision of decisions.h: its bytes, and what this ledger has
 * decided in its place. Not installed.
 */
#ifndef ASSAY_STORE_DESK_DECISION_H
#define ASSAY_STORE_DESK_DECISION_H

#include "../teams/partners.h"
#include "decisions.h"
#include "protocol/cbor.h"

/* All of a decision's bytes but its value. */
#define STORE_DECISION_HEAD_MAX 64

/* The value borrows from the reader's input. */
void store_decision_read(struct assay_cbor_reader *reader,
                         struct store_decision *decision_out);
void store_decision_add(struct assay_buffer *out,
                        const struct store_decision *decision);

/* Fills in all of a partner or an alliance but the desk; the texts borrow from
 * the decision. False if its value has the wrong form. */
bool store_decision_partner(const struct store_decision *decision,
                            struct store_partner *partner);

/* The other way round; the value then lies in memory. */
struct store_decision
store_decision_of_partner(const struct store_partner *partner,
                          struct assay_buffer *memory);

/* The record that a decision is about, for the sorts that have one. */
struct assay_id store_decision_subject(const struct store_decision *decision);

/* Reads a record, and tells whether it is the desk's own. ASSAY_E_NOT_FOUND. */
ASSAY_MUST_CHECK
enum assay_err store_decision_find(struct store_view *view,
                                   const struct assay_id *desk,
                                   const struct assay_id *id,
                                   struct store_row *row_out, bool *is_own_out);

/* Fills in, by its sort and id, the decision about a record or a mark that
 * counts: this ledger's or the one that it has heard. The view lends the value.
 * ASSAY_E_NOT_FOUND. */
ASSAY_MUST_CHECK
enum assay_err store_decision_get(struct store_view *view,
                                  const struct assay_id *desk,
                                  struct store_decision *decision);

#endif
