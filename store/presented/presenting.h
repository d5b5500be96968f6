/* SPDX-License-Identifier: Apache-2.0 */
/*
 * presenting.h - the steps that turn a chain into a presented check, in their
 * order. Each reads only what the earlier ones have set. Not installed.
 */
#ifndef ASSAY_STORE_PRESENTED_PRESENTING_H
#define ASSAY_STORE_PRESENTED_PRESENTING_H

#include "../chain/chain.h"
#include "read.h"

struct store_presenting {
    const struct store_viewer *viewer; /* Without a view for a proof. */
    const struct store_check_options *options;
    struct store_chain *whole;
    struct store_check *check;
    struct system_arena *arena;
    enum assay_err err; /* The first failure. */
};

/* Zeroed memory for count items; NULL, with the failure noted, without any. */
void *store_presenting_alloc(struct store_presenting *it, size_t count,
                             size_t size);

/* Moves an array into the check's memory, and clears the buffer. */
void *store_presenting_keep(struct store_presenting *it,
                            struct assay_buffer *array);

/* Notes any failure but ASSAY_E_NOT_FOUND, and returns whether all is well. */
bool store_presenting_is_ok(struct store_presenting *it, enum assay_err err);

/* The statement of the chain's own claim or of a joined one. */
struct store_statement *store_presenting_at(const struct store_presenting *it,
                                            const struct store_chain *claim);

/* The chain in which a check lives. */
struct store_chain *store_presenting_chain(const struct store_check *check);

void store_present_statements(struct store_presenting *it);
void store_present_verdicts(struct store_presenting *it);
void store_present_finding(struct store_presenting *it);
void store_present_notices(struct store_presenting *it);
void store_present_lender(struct store_presenting *it);
void store_present_evidence(struct store_presenting *it);
void store_present_wordings(struct store_presenting *it);
void store_present_behind(struct store_presenting *it);

#endif
