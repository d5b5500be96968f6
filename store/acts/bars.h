/* SPDX-License-Identifier: Apache-2.0 */
/*
 * bars.h - keeps blacked-out words out of a draft that missed the black-out.
 * Not installed.
 *
 * Nobody stores those words, but the draft still has them where the black-out's
 * copy has a bar. So the text around each bar is looked for in the draft, and
 * what stands between is barred in all of its texts. If that text is not there
 * just once, or more than a name may stand between, the draft is refused.
 */
#ifndef ASSAY_STORE_ACTS_BARS_H
#define ASSAY_STORE_ACTS_BARS_H

#include "planner.h"
#include "system/arena.h"

/* A field in the black-out's copy, and in the draft. */
struct store_barred_text {
    struct assay_bytes copy;
    struct assay_bytes *draft; /* It is replaced by a text in the arena. */
};

void store_act_carry_bars(struct store_act *act,
                          const struct store_barred_text *texts, size_t count,
                          struct system_arena *arena);

#endif
