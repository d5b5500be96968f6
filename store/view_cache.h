/* SPDX-License-Identifier: Apache-2.0 */
/*
 * view_cache.h - answers about all teams of a room, which every page needs.
 * A view caches them, and hands them to the next view unless something was
 * written. Not installed.
 *
 * A cached answer notes no inputs (inputs.h). So apart from its key, it may
 * depend only on what changes all pages: the ledger's choices, and records
 * about authors.
 */
#ifndef ASSAY_STORE_VIEW_CACHE_H
#define ASSAY_STORE_VIEW_CACHE_H

#include "protocol/buffer.h"

struct store_view;

/* A view has one answer to each question, that of the last key. */
enum store_question {
    STORE_QUESTION_COUNTED_TEAMS,
    STORE_QUESTION_ROOM_ORIGINS,
    STORE_QUESTION_REMOVALS,
    STORE_QUESTION_LOST_FILES,
    STORE_QUESTION_NAMES, /* Only the key: that of names or masked_names. */
    STORE_QUESTION_COUNT
};

struct store_cached_answer {
    struct assay_buffer key; /* Empty if nothing is cached. */
    struct assay_buffer value;
};

/* Adds the answer to out. False if there is none for this key. */
bool store_view_cache_get(const struct store_view *view,
                          enum store_question question,
                          const struct assay_buffer *key,
                          struct assay_buffer *out);

/* Does nothing in a batch, or if a buffer has failed. */
void store_view_cache_put(struct store_view *view, enum store_question question,
                          const struct assay_buffer *key,
                          const struct assay_buffer *value);

/* Adds what tells a mask from all others, given the mask's context. It lets the
 * key fail if the mask has failed. */
typedef void (*store_mask_key_fn)(void *context, struct assay_buffer *key);

/* Lets a masked view of the present pass the names that it has read
 * (chain/names.h) to the next one with the same base and key. */
void store_view_share_names(struct store_view *view,
                            store_mask_key_fn mask_key);

/* For such a view: before it reads its first name, and at its end. */
void store_view_take_names(struct store_view *view);
void store_view_leave_names(struct store_view *view);

/* Frees the names, too. */
void store_view_cache_clear(struct store_view *view);

#endif
