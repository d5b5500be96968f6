/* SPDX-License-Identifier: Apache-2.0 */
#include "claim_table.h"

#include <string.h>

/* With only one place, two wordings of a check could drive each other out again
 * and again, at the cost of a chain each time. */
#define PLACES 8

/* It is large, since a check's LSNs are close to each other. */
#define STRIDE 197

size_t search_claim_table_find(const void *entries, size_t entry_size,
                               uint64_t lsn)
{
    for (uint64_t i = 0; i < PLACES; i++) {
        const size_t at = (lsn + i * STRIDE) % SEARCH_CLAIM_TABLE_SIZE;
        uint64_t holder = 0;

        memcpy(&holder, (const uint8_t *)entries + at * entry_size,
               sizeof(holder));
        if (holder == lsn || holder == 0) {
            return at;
        }
    }
    return lsn % SEARCH_CLAIM_TABLE_SIZE;
}
