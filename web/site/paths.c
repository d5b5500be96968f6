/* SPDX-License-Identifier: Apache-2.0 */
#include "paths.h"

#include "system/array.h"

#include <sodium.h>

#define BLOCK_SIZE 65536
#define SLOTS_MIN 1024
#define STRIDE 16

static uint32_t hash_of(const char *text)
{
    static const uint8_t key[crypto_shorthash_KEYBYTES];
    uint32_t hash[crypto_shorthash_BYTES / sizeof(uint32_t)];

    (void)crypto_shorthash((uint8_t *)hash, (const uint8_t *)text, strlen(text),
                           key);
    return hash[0];
}

/* The slot of a path, or the free one for it. */
static uint32_t *slot_of(const struct web_paths *paths, const char *text,
                         uint32_t hash)
{
    for (size_t at = hash;; at++) {
        uint32_t *slot = &paths->slots[at & (paths->slot_count - 1)];
        const struct web_path *path =
            *slot == 0 ? NULL : web_paths_at(paths, *slot - 1);

        if (path == NULL ||
            (path->hash == hash && strcmp(path->text, text) == 0)) {
            return slot;
        }
    }
}

/* Keeps three of four slots free. */
static bool make_room(struct web_paths *paths)
{
    const size_t count = web_paths_count(paths);

    if (count * 4 < paths->slot_count) {
        return true;
    }
    size_t slot_count = SLOTS_MIN;

    while (slot_count <= count * 4) {
        slot_count *= 2;
    }
    uint32_t *slots = calloc(slot_count, sizeof(*slots));

    if (slots == NULL) {
        return false;
    }
    free(paths->slots);
    paths->slots = slots;
    paths->slot_count = slot_count;
    for (size_t i = 0; i < count; i++) {
        size_t at = web_paths_at(paths, i)->hash;

        while (slots[at & (slot_count - 1)] != 0) {
            at++;
        }
        slots[at & (slot_count - 1)] = (uint32_t)i + 1;
    }
    return true;
}

static unsigned is_within(uint8_t byte, char first, char last)
{
    return (uint8_t)(byte - first) <= (uint8_t)(last - first);
}

/* Checks the STRIDE bytes after the first. Each run does this for all paths of
 * the site; without branches, compilers check the bytes all at once. */
static bool goes_on_plainly(const uint8_t *bytes)
{
    uint8_t count = 0;

    for (size_t i = 0; i < STRIDE; i++) {
        const uint8_t byte = bytes[i + 1];
        const unsigned is_allowed =
            is_within(byte, 'a', 'z') | is_within(byte, 'A', 'Z') |
            is_within(byte, '-', '9') | is_within(byte, '_', '_');
        const unsigned begins_badly =
            is_within(bytes[i], '/', '/') & is_within(byte, '.', '/');

        count += (uint8_t)(is_allowed & ~begins_badly);
    }
    return count == STRIDE;
}

void web_paths_init(struct web_paths *paths)
{
    *paths = (struct web_paths){.slots = NULL};
    system_arena_init(&paths->arena, BLOCK_SIZE);
}

bool web_path_is_plain(const char *path)
{
    const size_t len = strlen(path);
    uint8_t padded[WEB_PATH_SIZE + STRIDE];

    if (path[0] != '/' || len >= WEB_PATH_SIZE) {
        return false;
    }
    memcpy(padded, path, len + 1);
    memset(padded + len, 'a', STRIDE);
    for (size_t at = 0; at + 1 < len; at += STRIDE) {
        if (!goes_on_plainly(padded + at)) {
            return false;
        }
    }
    return true;
}

bool web_path_is_saved_file(const char *path)
{
    const char *name = strrchr(path, '/');

    return strncmp(name, "/capture1", strlen("/capture1")) == 0 &&
           strchr(name, '-') == NULL;
}

struct web_path *web_paths_append(struct web_paths *paths, const char *text,
                                  uint32_t hash)
{
    struct web_path *path = system_arena_take(&paths->arena, sizeof(*path));

    if (path == NULL) {
        return NULL;
    }
    *path = (struct web_path){
        .text = text, .hash = hash, .number = (uint32_t)web_paths_count(paths)};
    assay_buffer_add(&paths->list, (struct assay_bytes){(const uint8_t *)&path,
                                                        sizeof(void *)});
    return assay_buffer_err(&paths->list) == ASSAY_OK ? path : NULL;
}

struct web_path *web_paths_find(const struct web_paths *paths, const char *text)
{
    const uint32_t number = *slot_of(paths, text, hash_of(text));

    return number == 0 ? NULL : web_paths_at(paths, number - 1);
}

struct web_path *web_paths_add(struct web_paths *paths, const char *text)
{
    if (!make_room(paths)) {
        return NULL;
    }
    const uint32_t hash = hash_of(text);
    uint32_t *slot = slot_of(paths, text, hash);

    if (*slot != 0) {
        return web_paths_at(paths, *slot - 1);
    }
    const char *copy = system_arena_copy(&paths->arena, text, strlen(text) + 1);
    struct web_path *path =
        copy == NULL ? NULL : web_paths_append(paths, copy, hash);

    *slot = path == NULL ? 0 : path->number + 1;
    return path;
}

size_t web_paths_count(const struct web_paths *paths)
{
    return paths->list.len / sizeof(void *);
}

struct web_path *web_paths_at(const struct web_paths *paths, size_t number)
{
    struct web_path *const *list = system_array_items(&paths->list);

    return list[number];
}

bool web_paths_keep(struct web_paths *paths, const struct assay_buffer *array,
                    struct web_numbers *numbers_out)
{
    const uint32_t *list = system_arena_copy(
        &paths->arena, assay_buffer_bytes(array).data, array->len);

    if (list == NULL || assay_buffer_err(array) != ASSAY_OK) {
        return false;
    }
    *numbers_out =
        (struct web_numbers){list, (uint32_t)(array->len / sizeof(*list))};
    return true;
}

void web_paths_clear(struct web_paths *paths)
{
    free(paths->slots);
    system_arena_clear(&paths->arena);
    assay_buffer_clear(&paths->list);
    web_paths_init(paths);
}
