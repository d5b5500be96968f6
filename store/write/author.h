/* SPDX-License-Identifier: Apache-2.0 */
/*
 * author.h - writes a new record at the end of a log, inside a batch, so that
 * two processes with one key never fork it.
 */
#ifndef ASSAY_STORE_WRITE_AUTHOR_H
#define ASSAY_STORE_WRITE_AUTHOR_H

#include "batch.h"
#include "draft.h"

bool store_draft_names(const struct store_draft *draft, uint64_t relation,
                       const struct assay_id *id);

#endif
