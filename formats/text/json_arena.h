/* SPDX-License-Identifier: Apache-2.0 */
/*
 * json_arena.h - lets a thread build a JSON document in an arena. A chain has
 * thousands of small values, and malloc and free cost more than all else that
 * jansson does with them.
 */
#ifndef ASSAY_FORMATS_TEXT_JSON_ARENA_H
#define ASSAY_FORMATS_TEXT_JSON_ARENA_H

#include "system/arena.h"

/* Sets jansson's allocator; call it before any other use of jansson. In a
 * program that doesn't, the arenas stay empty. */
void fmt_json_arena_install(void);

/* Between these two calls, all new JSON values of this thread lie in the arena.
 * The thread must release them before the end, and must not change or release
 * older values meanwhile. */
void fmt_json_arena_begin(struct system_arena *arena);
void fmt_json_arena_end(void);

#endif
