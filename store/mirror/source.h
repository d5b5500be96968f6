/* SPDX-License-Identifier: Apache-2.0 */
/*
 * source.h - answers a mirror's wants (PROTOCOL 7.3). It remembers nothing
 * between them. Not installed.
 */
#ifndef ASSAY_STORE_MIRROR_SOURCE_H
#define ASSAY_STORE_MIRROR_SOURCE_H

#include "lists.h"

/* Writes as much of a list as fits. ASSAY_E_NOT_FOUND for an unknown list, the
 * errors of CBOR and of the view. */
ASSAY_MUST_CHECK
enum assay_err store_mirror_answer(struct store_ledger *ledger, uint64_t list,
                                   struct assay_bytes want,
                                   struct assay_cbor_writer *piece);

#endif
