/* SPDX-License-Identifier: Apache-2.0 */
#include "paths.h"

#include <stdlib.h>

#define HASH_NONFATAL_OOM 1
#include <uthash.h>

struct web_path {
    UT_hash_handle hh;
    char text[];
};

bool web_path_is_plain(const char *path)
{
    size_t len = strspn(path, "abcdefghijklmnopqrstuvwxyz0123456789-._/"
                              "ABCDEFGHIJKLMNOPQRSTUVWXYZ");

    return path[0] == '/' && path[len] == '\0' && len < WEB_PATH_SIZE &&
           strstr(path, "/.") == NULL && strstr(path, "//") == NULL;
}

bool web_paths_have(const struct web_paths *paths, const char *path)
{
    struct web_path *found = NULL;

    HASH_FIND_STR(paths->first, path, found);
    return found != NULL;
}

enum assay_err web_paths_add(struct web_paths *paths, const char *path)
{
    size_t size = strlen(path) + 1;

    if (web_paths_have(paths, path)) {
        return ASSAY_OK;
    }
    struct web_path *entry = calloc(1, sizeof(*entry) + size);
    if (entry == NULL) {
        return ASSAY_E_NOMEM;
    }
    memcpy(entry->text, path, size);
    HASH_ADD_STR(paths->first, text, entry);
    if (entry->hh.tbl == NULL) {
        free(entry);
        return ASSAY_E_NOMEM;
    }
    return ASSAY_OK;
}

const char *web_paths_next(const struct web_paths *paths,
                           const struct web_path **cursor)
{
    *cursor = *cursor == NULL ? paths->first : (*cursor)->hh.next;
    return *cursor == NULL ? NULL : (*cursor)->text;
}

void web_paths_clear(struct web_paths *paths)
{
    struct web_path *entry = paths->first;

    HASH_CLEAR(hh, paths->first);
    while (entry != NULL) {
        struct web_path *next = entry->hh.next;

        free(entry);
        entry = next;
    }
}
