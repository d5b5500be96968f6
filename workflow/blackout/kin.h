/* SPDX-License-Identifier: Apache-2.0 */
/*
 * kin.h - a desk's captures of one chat, picture or other file: the original,
 * its posts and copies, and the same of each time that the file was saved
 * again.
 */
#ifndef ASSAY_WORKFLOW_BLACKOUT_KIN_H
#define ASSAY_WORKFLOW_BLACKOUT_KIN_H

#include "protocol/buffer.h"
#include "store/lsn_set.h"
#include "store/view.h"

struct blackout_kin {
    struct store_lsn_set files;
    /* The current wordings of the checks that have one of them, in any version
     * and state; and of those in which it is a picture. */
    struct store_lsn_set checks;
    struct store_lsn_set pictured;
    /* What was blacked out in those checks, or when a copy was made. See
     * formats/quote/phrases.h. */
    struct assay_buffer phrases;
};

/* Another team's capture has no kin. Clear the result in any case. The view's
 * errors; ASSAY_E_NOMEM. */
ASSAY_MUST_CHECK
enum assay_err blackout_kin_find(struct store_view *view,
                                 const struct assay_id *team,
                                 const struct store_row *capture,
                                 struct blackout_kin *kin_out);

void blackout_kin_clear(struct blackout_kin *kin);

#endif
