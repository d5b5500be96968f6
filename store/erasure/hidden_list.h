/* SPDX-License-Identifier: Apache-2.0 */
/*
 * hidden_list.h - the list of what is taken down, hidden or omitted, which a
 * ledger keeps beside its database for a restore in the same folder. It is a
 * list of erasures that has only notes (notes.h). Not installed.
 */
#ifndef ASSAY_STORE_ERASURE_HIDDEN_LIST_H
#define ASSAY_STORE_ERASURE_HIDDEN_LIST_H

#include "../ledger.h"

/* Writes the file anew if it is out of date, after ending the hidings that
 * have stood in for a takedown (takedown_notes.h). This thread must have no
 * view open. The errors of a batch and of files. */
ASSAY_MUST_CHECK
enum assay_err store_hidden_list_update(struct store_ledger *ledger,
                                        uint64_t now_s);

#endif
