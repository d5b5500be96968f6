/* SPDX-License-Identifier: Apache-2.0 */
/*
 * arena.h - memory that is given piece by piece and freed as a whole.
 *
 * For answers made of many small parts that live and die together: a chain
 * costs a few mallocs, however many records are in it. Not installed.
 */
#ifndef ASSAY_SYSTEM_ARENA_H
#define ASSAY_SYSTEM_ARENA_H

#include <stddef.h>

struct system_arena_block;

struct system_arena {
    struct system_arena_block *last; /* NULL before the first piece. */
    size_t block_size;               /* Of the next block; doubles. */
};

/* A point to which an arena can go back. */
struct system_arena_mark {
    struct system_arena_block *block;
    size_t used;
};

/* Begins an empty arena whose first block has block_size bytes. */
void system_arena_init(struct system_arena *arena, size_t block_size);

/* Frees every piece. The arena is then empty and can be used again. */
void system_arena_clear(struct system_arena *arena);

/* A piece of size bytes, all zero, aligned for any type; NULL where memory is
 * exhausted. A size of 0 gives a piece that must not be written to. */
void *system_arena_alloc(struct system_arena *arena, size_t size);

/* The same with any bytes in it. */
void *system_arena_take(struct system_arena *arena, size_t size);

/* The same with a copy of the size bytes at data in it. */
void *system_arena_copy(struct system_arena *arena, const void *data,
                        size_t size);

/* A piece for count items of item_size bytes, all zero; NULL if that
 * overflows. */
void *system_arena_alloc_array(struct system_arena *arena, size_t count,
                               size_t item_size);

/* Where the arena is, and back there: pieces given since are gone. */
struct system_arena_mark system_arena_mark(const struct system_arena *arena);
void system_arena_release(struct system_arena *arena,
                          struct system_arena_mark mark);

#endif
