/* SPDX-License-Identifier: Apache-2.0 */
#include "memory.h"

#include <malloc.h>

/* More than a search needs in a ledger of a million claims. */
#define KEPT_BYTES (16 << 20)

void node_memory_keep_freed(void)
{
#ifdef __GLIBC__
    (void)mallopt(M_TRIM_THRESHOLD, KEPT_BYTES);
    (void)mallopt(M_MMAP_THRESHOLD, KEPT_BYTES / 2);
    /* glibc would merge its fast bins for each chain's large block. */
    (void)mallopt(M_MXFAST, 0);
#endif
}

void node_memory_trim(void)
{
#ifdef __GLIBC__
    (void)malloc_trim(0);
#endif
}
