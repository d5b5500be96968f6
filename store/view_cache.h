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

void store_view_cache_clear(struct store_view *view);

#endif
