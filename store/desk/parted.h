/* SPDX-License-Identifier: Apache-2.0 */
/*
 * parted.h - which records of former partners and allies are no longer on the
 * lists of work: their claims that nobody else has touched, with all that is on
 * these. The ledger keeps them, since logs have no gaps. Not installed.
 */
#ifndef ASSAY_STORE_DESK_PARTED_H
#define ASSAY_STORE_DESK_PARTED_H

#include "../view.h"
#include "protocol/buffer.h"

/* With zeros, it lists everything. */
struct store_parted {
    struct store_view *view;
    struct assay_buffer teams; /* Their ids. */
};

/* Finds the teams that the ledger's own desks have counted, and no longer do.
 * It finds none for a user who can't read the keys. The view is borrowed. */
void store_parted_init(struct store_parted *parted, struct store_view *view);
void store_parted_clear(struct store_parted *parted);

/* Whether a record stays on the lists. It fits a struct store_filter. The view
 * keeps the errors. */
bool store_parted_lists(void *parted, const struct store_row *row);

#endif
