/* SPDX-License-Identifier: Apache-2.0 */
/*
 * row_cache.h - the rows that a transaction parsed last. A mask reads a record
 * and those around it, and the masked view's user then reads them again. The
 * cache has them as they are stored, so every read still asks the mask and
 * notes its inputs. Not installed.
 */
#ifndef ASSAY_STORE_ROW_CACHE_H
#define ASSAY_STORE_ROW_CACHE_H

#include "view.h"

/* NULL without memory, which the other functions take as a cache that keeps
 * nothing. Free it with free(). */
struct store_row_cache *store_row_cache_new(void);

void store_row_cache_empty(struct store_row_cache *cache);

/* Gives a row only if it has that id. With NULL, it gives only a row whose id
 * was hashed from its bytes, since that is how damage shows. */
bool store_row_cache_get(const struct store_row_cache *cache, uint64_t lsn,
                         const struct assay_id *id, struct store_row *row_out);
void store_row_cache_put(struct store_row_cache *cache,
                         const struct store_row *row, bool is_hashed);

/* As store_row_has_changed_body, but hashes a good body only once. */
bool store_row_cache_has_changed_body(struct store_row_cache *cache,
                                      const struct store_row *row);

/* Copies a row without the unused part of about, which is most of its size. */
void store_row_copy(const struct store_row *row, struct store_row *row_out);

#endif
