/* SPDX-License-Identifier: Apache-2.0 */
#include "arena.h"

#include <stdalign.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>

/* Blocks stop doubling here: a page of the largest chain is some of them. */
#define BLOCK_SIZE_MAX ((size_t)1 << 20)

struct system_arena_block {
    struct system_arena_block *before;
    size_t size;
    size_t used;
    alignas(max_align_t) unsigned char bytes[];
};

static struct system_arena_block *add_block(struct system_arena *arena,
                                            size_t size)
{
    struct system_arena_block *block;
    size_t block_size = arena->block_size;

    if (block_size < size) {
        block_size = size;
    }
    if (block_size > SIZE_MAX - sizeof(*block)) {
        return NULL;
    }
    block = malloc(sizeof(*block) + block_size);
    if (block == NULL) {
        return NULL;
    }
    block->before = arena->last;
    block->size = block_size;
    block->used = 0;
    arena->last = block;
    if (arena->block_size < BLOCK_SIZE_MAX) {
        arena->block_size *= 2;
    }
    return block;
}

void system_arena_init(struct system_arena *arena, size_t block_size)
{
    arena->last = NULL;
    arena->block_size = block_size;
}

void system_arena_clear(struct system_arena *arena)
{
    system_arena_release(arena, (struct system_arena_mark){NULL, 0});
}

void *system_arena_take(struct system_arena *arena, size_t size)
{
    struct system_arena_block *block = arena->last;
    const size_t align = alignof(max_align_t);
    void *piece;

    if (size > SIZE_MAX - align) {
        return NULL;
    }
    size = (size + align - 1) / align * align;
    if (block == NULL || block->size - block->used < size) {
        block = add_block(arena, size);
    }
    if (block == NULL) {
        return NULL;
    }
    piece = block->bytes + block->used;
    block->used += size;
    return piece;
}

void *system_arena_alloc(struct system_arena *arena, size_t size)
{
    void *piece = system_arena_take(arena, size);

    return piece == NULL ? NULL : memset(piece, 0, size);
}

void *system_arena_copy(struct system_arena *arena, const void *data,
                        size_t size)
{
    void *piece = system_arena_take(arena, size);

    return piece == NULL ? NULL : memcpy(piece, data, size);
}

void *system_arena_alloc_array(struct system_arena *arena, size_t count,
                               size_t item_size)
{
    if (item_size != 0 && count > SIZE_MAX / item_size) {
        return NULL;
    }
    return system_arena_alloc(arena, count * item_size);
}

struct system_arena_mark system_arena_mark(const struct system_arena *arena)
{
    struct system_arena_mark mark = {arena->last, 0};

    if (arena->last != NULL) {
        mark.used = arena->last->used;
    }
    return mark;
}

void system_arena_release(struct system_arena *arena,
                          struct system_arena_mark mark)
{
    while (arena->last != mark.block) {
        struct system_arena_block *block = arena->last;

        arena->last = block->before;
        free(block);
    }
    if (arena->last != NULL) {
        arena->last->used = mark.used;
    }
}
