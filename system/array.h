/* SPDX-License-Identifier: Apache-2.0 */
/*
 * array.h - growing arrays of one type: a pointer with a count, or a buffer.
 */
#ifndef ASSAY_SYSTEM_ARRAY_H
#define ASSAY_SYSTEM_ARRAY_H

#include "protocol/buffer.h"
#include "protocol/id.h"

#include <stdlib.h>

/* Appends a copy of *item to items, which began as NULL and has grown only
 * here. The caller frees items, and may lower count. ASSAY_E_NOMEM. The
 * conditional makes the compiler compare the two types. */
#define SYSTEM_ARRAY_PUSH(items, count, item)                                  \
    system_array_push(&(items), &(count), true ? (item) : (items),             \
                      sizeof(*(items)))

ASSAY_MUST_CHECK
enum assay_err system_array_push(void *items_pointer, size_t *count,
                                 const void *item, size_t size);

#define SYSTEM_ARRAY_ADD(buffer, item)                                         \
    system_array_add((buffer), &(item), sizeof(item))

/* Copying a small item takes less time than a call. */
static inline void system_array_add(struct assay_buffer *buffer,
                                    const void *item, size_t size)
{
    if (buffer->data != NULL && !buffer->has_failed &&
        buffer->len + size <= buffer->cap) {
        memcpy(buffer->data + buffer->len, item, size);
        buffer->len += size;
    } else {
        assay_buffer_add(buffer, (struct assay_bytes){item, size});
    }
}

static inline void *system_array_items(const struct assay_buffer *buffer)
{
    return buffer->data;
}

static inline int system_array_order(uint64_t a, uint64_t b)
{
    return (a > b) - (a < b);
}

static inline int system_array_compare_u64(const void *a, const void *b)
{
    return system_array_order(*(const uint64_t *)a, *(const uint64_t *)b);
}

/* Sorts items of a size, drops repeated ones, and returns how many are left. */
static inline size_t
system_array_unique(struct assay_buffer *buffer, size_t size,
                    int (*compare)(const void *, const void *))
{
    size_t len = size;

    if (buffer->len == 0) {
        return 0;
    }
    qsort(buffer->data, buffer->len / size, size, compare);
    for (size_t at = size; at < buffer->len; at += size) {
        if (compare(buffer->data + len - size, buffer->data + at) != 0) {
            memmove(buffer->data + len, buffer->data + at, size);
            len += size;
        }
    }
    buffer->len = len;
    return len / size;
}

/* Whether a sorted buffer has an item. */
static inline bool system_array_has(const struct assay_buffer *buffer,
                                    const void *item, size_t size,
                                    int (*compare)(const void *, const void *))
{
    return buffer->len > 0 && bsearch(item, buffer->data, buffer->len / size,
                                      size, compare) != NULL;
}

static inline bool system_array_has_id(const struct assay_id *ids, size_t count,
                                       const struct assay_id *id)
{
    for (size_t i = 0; i < count; i++) {
        if (assay_id_equal(&ids[i], id)) {
            return true;
        }
    }
    return false;
}

#endif
