/* SPDX-License-Identifier: Apache-2.0 */
/*
 * lsn_set.h - a set of records by their LSNs, one bit each, and a list of them
 * in the order of adding. Not installed.
 *
 * The list may be walked by index while the set grows: what is added is looked
 * at in its turn.
 */
#ifndef ASSAY_STORE_LSN_SET_H
#define ASSAY_STORE_LSN_SET_H

#include "protocol/err.h"

#include <stdbool.h>
#include <stdint.h>

struct store_lsn_set {
    uint8_t *bits;
    uint64_t *list;
    size_t count;
};

/* Makes an empty set for LSNs up to last_lsn. ASSAY_E_NOMEM. */
ASSAY_MUST_CHECK
enum assay_err store_lsn_set_init(struct store_lsn_set *set, uint64_t last_lsn);

/* Adds an LSN; one that is there already is fine. ASSAY_E_NOMEM. */
ASSAY_MUST_CHECK
enum assay_err store_lsn_set_add(struct store_lsn_set *set, uint64_t lsn);

bool store_lsn_set_has(const struct store_lsn_set *set, uint64_t lsn);

/* Sorts the list; the set may grow afterwards. */
void store_lsn_set_sort(struct store_lsn_set *set);

/* Takes all out, in a time that is linear in their number. */
void store_lsn_set_empty(struct store_lsn_set *set);

/* Accepts a zeroed set. */
void store_lsn_set_clear(struct store_lsn_set *set);

#endif
