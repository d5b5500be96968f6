/* SPDX-License-Identifier: Apache-2.0 */
#include "array.h"

/* Items that an array has room for at first; a power of two. */
#define FIRST_CAP 16

enum assay_err system_array_push(void *items_pointer, size_t *count,
                                 const void *item, size_t size)
{
    const size_t used = *count;
    uint8_t *items = NULL;

    memcpy(&items, items_pointer, sizeof(items));
    /* The room doubles, so it can only be used up at a power of two. */
    if (used == 0 || (used >= FIRST_CAP && (used & (used - 1)) == 0)) {
        /* NOLINTNEXTLINE(bugprone-suspicious-realloc-usage): a copy. */
        items = realloc(items, (used == 0 ? FIRST_CAP : 2 * used) * size);
        if (items == NULL) {
            return ASSAY_E_NOMEM;
        }
        memcpy(items_pointer, &items, sizeof(items));
    }
    memcpy(items + used * size, item, size);
    *count = used + 1;
    return ASSAY_OK;
}
