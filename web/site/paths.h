/* SPDX-License-Identifier: Apache-2.0 */
/*
 * paths.h - the paths of a site: each once, in the order in which they came.
 */
#ifndef ASSAY_WEB_SITE_PATHS_H
#define ASSAY_WEB_SITE_PATHS_H

#include "protocol/bytes.h"
#include "protocol/err.h"

/* Longer than any path of the room. */
#define WEB_PATH_SIZE 256

struct web_path;

/* Zeros are an empty set. */
struct web_paths {
    struct web_path *first;
};

/* Whether a path begins with a slash and can name only a file below a folder:
 * letters, digits and "-._/", and no part that is empty or begins with a dot.
 */
bool web_path_is_plain(const char *path);

/* Adds a path unless it is there. ASSAY_E_NOMEM. */
ASSAY_MUST_CHECK
enum assay_err web_paths_add(struct web_paths *paths, const char *path);

bool web_paths_have(const struct web_paths *paths, const char *path);

/* The path after *cursor (begin with NULL), or NULL. Paths may be added on the
 * way. */
const char *web_paths_next(const struct web_paths *paths,
                           const struct web_path **cursor);

void web_paths_clear(struct web_paths *paths);

#endif
