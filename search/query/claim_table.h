/* SPDX-License-Identifier: Apache-2.0 */
/*
 * claim_table.h - remembers something about the last few hundred claims, by
 * LSN. An entry is a struct that begins with the LSN; zeros are a free one.
 */
#ifndef ASSAY_SEARCH_QUERY_CLAIM_TABLE_H
#define ASSAY_SEARCH_QUERY_CLAIM_TABLE_H

#include <stddef.h>
#include <stdint.h>

#define SEARCH_CLAIM_TABLE_SIZE 512

/* The index of the claim's entry, or else of the entry that it may take. */
size_t search_claim_table_find(const void *entries, size_t entry_size,
                               uint64_t lsn);

#define SEARCH_CLAIM_ENTRY(table, lsn)                                         \
    (&(table)[search_claim_table_find(table, sizeof((table)[0]), lsn)])

#endif
