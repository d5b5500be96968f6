/* SPDX-License-Identifier: Apache-2.0 */
#include "twins.h"

#include "../html/preview.h"

#include <search.h>
#include <stdio.h>
#include <stdlib.h>

/* A twin begins with its key. */
static int compare(const void *left, const void *right)
{
    return strcmp(left, right);
}

static struct web_twin *find_or_add(void **tree, const char *key)
{
    struct web_twin *const *found = tfind(key, tree, compare);

    if (found != NULL) {
        return *found;
    }
    struct web_twin *twin = malloc(sizeof(*twin));

    if (twin == NULL) {
        return NULL;
    }
    *twin = (struct web_twin){.lock = PTHREAD_MUTEX_INITIALIZER};
    memcpy(twin->key, key, strlen(key) + 1);
    if (tsearch(twin, tree, compare) == NULL) {
        free(twin);
        return NULL;
    }
    return twin;
}

struct web_twin *web_twins_take(struct web_twins *twins,
                                const struct web_path *path, size_t size)
{
    const char *last = strrchr(path->text, '/') + 1;
    char key[WEB_FILE_SIZE];

    if (!web_path_is_saved_file(path->text) &&
        strncmp(last, WEB_PREVIEW_NAME, strlen(WEB_PREVIEW_NAME)) != 0) {
        return NULL;
    }
    (void)snprintf(key, sizeof(key), "%s %zu", last, size);
    (void)pthread_mutex_lock(&twins->lock);
    struct web_twin *twin = find_or_add(&twins->tree, key);

    (void)pthread_mutex_unlock(&twins->lock);
    if (twin != NULL) {
        (void)pthread_mutex_lock(&twin->lock);
    }
    return twin;
}

void web_twins_give_back(struct web_twin *twin, const struct web_path *file)
{
    if (twin == NULL) {
        return;
    }
    /* The last name is taken, since a file can have only so many. */
    if (file != NULL) {
        twin->file = file;
    }
    (void)pthread_mutex_unlock(&twin->lock);
}

void web_twins_add_listed(struct web_twins *twins,
                          const struct web_paths *paths)
{
    for (size_t i = 0; i < web_paths_count(paths); i++) {
        const struct web_path *path = web_paths_at(paths, i);

        if (path->is_listed && web_path_is_saved_file(path->text)) {
            web_twins_give_back(web_twins_take(twins, path, 0), path);
        }
    }
}

void web_twins_clear(struct web_twins *twins)
{
    while (twins->tree != NULL) {
        struct web_twin *twin = *(struct web_twin **)twins->tree;

        (void)tdelete(twin, &twins->tree, compare);
        free(twin);
    }
}
