/* SPDX-License-Identifier: Apache-2.0 */
#include "target.h"

#include "../html/preview.h"
#include "../pages/site_files.h"
#include "protocol/reading/ascii.h"
#include "store/workers.h"

#include <stdatomic.h>
#include <stdio.h>

/* What the threads share while they delete. */
struct pruning {
    struct web_target *target;
    struct web_paths *paths;
    atomic_size_t next;
    atomic_size_t removed_count;
    _Atomic enum assay_err err;
};

void web_target_name_file(const struct web_path *path,
                          char name_out[WEB_FILE_SIZE])
{
    const size_t len = strlen(path->text + 1);

    memcpy(name_out, path->text + 1, len + 1);
    if (path->text[len] == '/') {
        memcpy(name_out + len, WEB_INDEX_NAME, sizeof(WEB_INDEX_NAME));
    }
}

enum assay_err web_target_list(struct web_paths *paths, struct assay_bytes name,
                               struct web_path **path_out)
{
    char text[WEB_FILE_SIZE];
    const int len = snprintf(text, sizeof(text), "/%.*s", (int)name.len,
                             (const char *)name.data);
    char *last = strrchr(text, '/');

    *path_out = NULL;
    if ((size_t)len >= sizeof(text) || last[1] == '\0') {
        return ASSAY_OK;
    }
    if (strcmp(last + 1, WEB_INDEX_NAME) == 0) {
        last[1] = '\0';
    }
    if (!web_path_is_plain(text)) {
        return ASSAY_OK;
    }
    *path_out = web_paths_add(paths, text);
    if (*path_out == NULL) {
        return ASSAY_E_NOMEM;
    }
    (*path_out)->is_listed = true;
    return ASSAY_OK;
}

void web_target_offer_previews(struct web_target *target,
                               const struct web_paths *paths,
                               struct web_previews *previews)
{
    for (size_t i = 0; i < web_paths_count(paths); i++) {
        const char *text = web_paths_at(paths, i)->text;
        const char *name = strrchr(text, '/') + 1;
        struct assay_buffer png = {0};

        if (web_previews_want(previews, name) &&
            target->type->load(target, text + 1, &png) == ASSAY_OK) {
            web_previews_offer(previews, name, assay_buffer_bytes(&png));
        }
        assay_buffer_clear(&png);
    }
}

/* ASSAY_E_EXISTS if the owner has put a robots.txt or the like of their own. */
static enum assay_err check_ours(struct web_target *target, const char *name)
{
    const char *slash = strrchr(name, '/');
    const char *last = slash == NULL ? name : slash + 1;
    struct assay_buffer held = {0};

    if (strcmp(last, WEB_ROBOTS_FILE) != 0 &&
        strcmp(last, WEB_SITEMAP_FILE) != 0 &&
        strcmp(last, WEB_MISSING_FILE) != 0) {
        return ASSAY_OK;
    }
    const enum assay_err err = target->type->load(target, name, &held);
    const struct assay_bytes text = assay_buffer_bytes(&held);
    const bool is_foreign =
        err == ASSAY_OK
            ? text.len > 0 && !assay_ascii_contains(text, "made by assay.")
            : err != ASSAY_E_NOT_FOUND;

    assay_buffer_clear(&held);
    if (err == ASSAY_E_REMOTE || err == ASSAY_E_STOPPED) {
        return err;
    }
    return is_foreign ? ASSAY_E_EXISTS : ASSAY_OK;
}

enum assay_err web_target_put(struct web_target *target, struct web_path *path,
                              const struct web_response *content)
{
    char name[WEB_FILE_SIZE];

    web_target_name_file(path, name);
    const enum assay_err err = check_ours(target, name);

    return err == ASSAY_OK || err == ASSAY_E_EXISTS
               ? target->type->put(target, path,
                                   err == ASSAY_OK ? content : NULL)
               : err;
}

static bool is_left_over(const struct web_path *path)
{
    return path->is_listed && !(path->is_reached && path->is_file);
}

static void remove_path(struct pruning *pruning, struct web_path *path)
{
    struct web_target *target = pruning->target;
    char name[WEB_FILE_SIZE];

    web_target_name_file(path, name);
    path->is_listed = path->is_current = false;
    enum assay_err err = check_ours(target, name);

    if (err == ASSAY_OK) {
        err = target->type->remove(target, name);
    }
    if (err == ASSAY_OK) {
        pruning->removed_count++;
    } else if (err != ASSAY_E_EXISTS) {
        path->is_listed = true;
        pruning->err = err;
    }
}

static void *prune(void *context)
{
    struct pruning *pruning = context;
    const size_t count = web_paths_count(pruning->paths);

    for (size_t at;
         pruning->err == ASSAY_OK && (at = pruning->next++) < count;) {
        struct web_path *path = web_paths_at(pruning->paths, at);

        if (is_left_over(path)) {
            remove_path(pruning, path);
        }
    }
    return NULL;
}

enum assay_err web_target_prune(struct web_target *target,
                                struct web_paths *paths)
{
    struct pruning pruning = {.target = target, .paths = paths};
    pthread_t threads[STORE_WORKERS_MAX];
    size_t wanted = 0;
    size_t count = 0;

    for (size_t i = 0;
         i < web_paths_count(paths) && wanted < target->thread_count; i++) {
        wanted += is_left_over(web_paths_at(paths, i));
    }
    if (wanted == 0) {
        return ASSAY_OK;
    }
    const enum assay_err err =
        store_workers_start(threads, wanted - 1, prune, &pruning, &count);

    (void)err; /* Fewer threads only take longer. */
    (void)prune(&pruning);
    store_workers_join(threads, count);
    target->removed_count += pruning.removed_count;
    return pruning.err == ASSAY_OK && pruning.removed_count > 0
               ? target->type->write_list(target, paths)
               : pruning.err;
}
