/* SPDX-License-Identifier: Apache-2.0 */
/*
 * stand_ins.h - the hidings that have the effect of a ledger's takedowns. They
 * are for a list of erasures, which can't carry a signed record. Not installed.
 */
#ifndef ASSAY_STORE_PUBLIC_STAND_INS_H
#define ASSAY_STORE_PUBLIC_STAND_INS_H

#include "../chain/takedown.h"
#include "protocol/buffer.h"

struct store_stand_in {
    struct store_takedown takedown;
    struct assay_id record;
    bool is_foreign; /* It leaves only the taking team's room. */
};

/* Adds them to an array. The view's errors; ASSAY_E_NOMEM. */
ASSAY_MUST_CHECK
enum assay_err store_stand_ins_list(struct store_view *view,
                                    struct assay_buffer *stand_ins);

#endif
