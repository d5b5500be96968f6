/* SPDX-License-Identifier: Apache-2.0 */
/*
 * twins.h - which file of a folder has a content that may come again, so that
 * the next such file can be a link to it.
 */
#ifndef ASSAY_WEB_SITE_TWINS_H
#define ASSAY_WEB_SITE_TWINS_H

#include "target.h"

#include <pthread.h>

struct web_twin {
    char key[WEB_FILE_SIZE];
    const struct web_path *file; /* NULL until there is one. */
    pthread_mutex_t lock;
};

struct web_twins {
    pthread_mutex_t lock;
    void *tree;
};

/* Waits until no other thread writes this content. size is 0 for a stream.
 * NULL if the content comes only once, or without memory. */
struct web_twin *web_twins_take(struct web_twins *twins,
                                const struct web_path *path, size_t size);

/* file has the content now, or is NULL. twin may be NULL. */
void web_twins_give_back(struct web_twin *twin, const struct web_path *file);

/* Learns the streams that earlier runs have listed. They may be damaged. */
void web_twins_add_listed(struct web_twins *twins,
                          const struct web_paths *paths);

void web_twins_clear(struct web_twins *twins);

#endif
