/* SPDX-License-Identifier: Apache-2.0 */
/*
 * recovery.h - what a restored node takes back from its mirror (PROTOCOL 7.3):
 * first the choices that show less, then the erasures, then the records that it
 * lacks. A mirror can't make it show more than the records do. It knows neither
 * connections nor time. Errors are those of CBOR and of batches. Not installed.
 */
#ifndef ASSAY_STORE_MIRROR_RECOVERY_H
#define ASSAY_STORE_MIRROR_RECOVERY_H

#include "lists.h"

/* Set the first two, and list to STORE_MIRROR_CHOICES. */
struct store_recovery {
    struct store_ledger *ledger;
    struct assay_key mirror;
    enum store_mirror_list list; /* STORE_MIRROR_END when all is here. */
    struct store_mirror_entry place;
    uint64_t after_lsn; /* Of the mirror's rows. */
};

/* The data of the next want, which the mirror answers as in source.h. */
void store_recovery_want(const struct store_recovery *recovery,
                         struct assay_cbor_writer *want);

/* Takes the answer. After a failure, the same want can be sent again. */
ASSAY_MUST_CHECK
enum assay_err store_recovery_take(struct store_recovery *recovery,
                                   struct assay_bytes piece, uint64_t now_s);

#endif
