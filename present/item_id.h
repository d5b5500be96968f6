/* SPDX-License-Identifier: Apache-2.0 */
/*
 * item_id.h - the short id of a record in a chain.
 */
#ifndef ASSAY_PRESENT_ITEM_ID_H
#define ASSAY_PRESENT_ITEM_ID_H

#include "formats/text/display.h"
#include "store/chain/item.h"

/* As fmt_id_short, by the kind that the record has if it is stored. */
void present_item_id(const struct store_item *item, size_t chars, char *out);

#endif
