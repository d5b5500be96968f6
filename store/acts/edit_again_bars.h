/* SPDX-License-Identifier: Apache-2.0 */
/*
 * edit_again_bars.h - keeps blacked-out words out of a draft that missed the
 * black-out, and is applied again. Not installed.
 */
#ifndef ASSAY_STORE_ACTS_EDIT_AGAIN_BARS_H
#define ASSAY_STORE_ACTS_EDIT_AGAIN_BARS_H

#include "edit_again.h"

/* A text with bars for those words. */
struct assay_bytes store_again_barred(struct store_act *act,
                                      struct store_again *again,
                                      struct assay_bytes text);

/* Bars the draft's verdict, wording and edited sources, or refuses the act. */
void store_again_put_bars(struct store_act *act, struct store_again *again);

/* Refuses a new source with the words: it would go out as it is. */
void store_again_check_new_source(struct store_act *act,
                                  struct store_again *again,
                                  const struct store_target *draft);

#endif
