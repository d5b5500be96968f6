/* SPDX-License-Identifier: Apache-2.0 */
#include "json_arena.h"

#include "protocol/check.h"

#include <jansson.h>
#include <stdlib.h>

/* Enough for a usual chain. */
#define FIRST_BLOCK_SIZE ((size_t)256 << 10)

static _Thread_local struct system_arena *current;

static void *allocate(size_t size)
{
    return current != NULL ? system_arena_take(current, size) : malloc(size);
}

static void release(void *memory)
{
    if (current == NULL) {
        free(memory);
    }
}

void fmt_json_arena_install(void)
{
    json_set_alloc_funcs(allocate, release);
}

void fmt_json_arena_begin(struct system_arena *arena)
{
    ASSAY_CHECK(current == NULL);
    system_arena_init(arena, FIRST_BLOCK_SIZE);
    current = arena;
}

void fmt_json_arena_end(void)
{
    system_arena_clear(current);
    current = NULL;
}
