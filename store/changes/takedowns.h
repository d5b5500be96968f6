/* SPDX-License-Identifier: Apache-2.0 */
/*
 * takedowns.h - the records that are taken down, hidden or erased, or were
 * once. Errors are the view's and ASSAY_E_NOMEM. Not installed.
 */
#ifndef ASSAY_STORE_CHANGES_TAKEDOWNS_H
#define ASSAY_STORE_CHANGES_TAKEDOWNS_H

#include "../view.h"
#include "protocol/buffer.h"

/* Adds their ids to an array, in no order and some twice. What only a desk's
 * other nodes have hidden is left out (../teams/choices.h). */
ASSAY_MUST_CHECK
enum assay_err store_takedowns_list(struct store_view *view,
                                    struct assay_buffer *ids);

/* The same for those that a takedown record names, be it in force or not, and
 * those of which a change has been awaited. */
ASSAY_MUST_CHECK
enum assay_err store_takedowns_list_signed(struct store_view *view,
                                           struct assay_buffer *ids);

/* The ledger's first takedown, be it in force or not; ASSAY_E_NOT_FOUND. Every
 * page asks, so this notes no input, and that takedown changes them all. */
ASSAY_MUST_CHECK
enum assay_err store_takedowns_find_first(struct store_view *view,
                                          uint64_t *lsn_out);

/* A number that changes with each unsigned decision, also of a desk. */
ASSAY_MUST_CHECK
enum assay_err store_takedowns_version(struct store_view *view,
                                       uint64_t *version_out);

#endif
