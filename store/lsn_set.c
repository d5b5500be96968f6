/* SPDX-License-Identifier: Apache-2.0 */
#include "lsn_set.h"

#include "system/array.h"

#include <stdlib.h>

#define BITS_A_BYTE 8

enum assay_err store_lsn_set_init(struct store_lsn_set *set, uint64_t last_lsn)
{
    *set = (struct store_lsn_set){
        .bits = calloc(last_lsn / BITS_A_BYTE + 1, 1),
    };
    return set->bits == NULL ? ASSAY_E_NOMEM : ASSAY_OK;
}

bool store_lsn_set_has(const struct store_lsn_set *set, uint64_t lsn)
{
    unsigned bits = set->bits[lsn / BITS_A_BYTE];

    return (bits >> (lsn % BITS_A_BYTE) & 1U) != 0;
}

enum assay_err store_lsn_set_add(struct store_lsn_set *set, uint64_t lsn)
{
    if (store_lsn_set_has(set, lsn)) {
        return ASSAY_OK;
    }
    enum assay_err err = SYSTEM_ARRAY_PUSH(set->list, set->count, &lsn);
    if (err == ASSAY_OK) {
        set->bits[lsn / BITS_A_BYTE] |= (uint8_t)(1U << (lsn % BITS_A_BYTE));
    }
    return err;
}

void store_lsn_set_sort(struct store_lsn_set *set)
{
    if (set->count > 0) {
        qsort(set->list, set->count, sizeof(*set->list),
              system_array_compare_u64);
    }
}

void store_lsn_set_empty(struct store_lsn_set *set)
{
    while (set->count > 0) {
        set->bits[set->list[--set->count] / BITS_A_BYTE] = 0;
    }
}

void store_lsn_set_clear(struct store_lsn_set *set)
{
    free(set->bits);
    free(set->list);
    *set = (struct store_lsn_set){0};
}
