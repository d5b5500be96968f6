/* SPDX-License-Identifier: Apache-2.0 */
#include "paths.h"

#include "system/array.h"

#define HASH_NONFATAL_OOM 1
#include <uthash.h>

#define BLOCK_SIZE 65536

struct web_path_entry {
    struct web_path path;
    UT_hash_handle hh;
    char text[];
};

void web_paths_init(struct web_paths *paths)
{
    *paths = (struct web_paths){.table = NULL};
    system_arena_init(&paths->arena, BLOCK_SIZE);
}

bool web_path_is_plain(const char *path)
{
    size_t len = strspn(path, "abcdefghijklmnopqrstuvwxyz0123456789-._/"
                              "ABCDEFGHIJKLMNOPQRSTUVWXYZ");

    return path[0] == '/' && path[len] == '\0' && len < WEB_PATH_SIZE &&
           strstr(path, "/.") == NULL && strstr(path, "//") == NULL;
}

struct web_path *web_paths_add(struct web_paths *paths, const char *text)
{
    const unsigned len = (unsigned)strlen(text);
    struct web_path_entry *entry = NULL;
    unsigned hash = 0;

    HASH_VALUE(text, len, hash);
    HASH_FIND_BYHASHVALUE(hh, paths->table, text, len, hash, entry);
    if (entry != NULL) {
        return &entry->path;
    }
    entry = system_arena_alloc(&paths->arena, sizeof(*entry) + len + 1);
    if (entry == NULL) {
        return NULL;
    }
    struct web_path *path = &entry->path;

    memcpy(entry->text, text, len);
    path->text = entry->text;
    path->number = (uint32_t)web_paths_count(paths);
    assay_buffer_add(&paths->list, (struct assay_bytes){(const uint8_t *)&path,
                                                        sizeof(void *)});
    if (assay_buffer_err(&paths->list) != ASSAY_OK) {
        return NULL;
    }
    HASH_ADD_KEYPTR_BYHASHVALUE(hh, paths->table, entry->text, len, hash,
                                entry);
    return entry->hh.tbl != NULL ? path : NULL;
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
    HASH_CLEAR(hh, paths->table);
    system_arena_clear(&paths->arena);
    assay_buffer_clear(&paths->list);
    web_paths_init(paths);
}
