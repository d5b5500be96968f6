/* SPDX-License-Identifier: Apache-2.0 */
/*
 * prove_paths.h - a record under a grant that was ended stands only behind a
 * last good one. A proof shows that with a path, in place of the whole log. Not
 * installed.
 */
#ifndef ASSAY_STORE_TRANSFER_PROVE_PATHS_H
#define ASSAY_STORE_TRANSFER_PROVE_PATHS_H

#include "../lsn_set.h"
#include "../view.h"
#include "protocol/proof/proof_write.h"

/* Writes the paths that the proof's records need. These must be sorted. */
ASSAY_MUST_CHECK
enum assay_err store_prove_write_paths(struct store_view *view,
                                       const struct store_lsn_set *records,
                                       struct assay_proof_writer *writer,
                                       size_t *step_count_out);

#endif
