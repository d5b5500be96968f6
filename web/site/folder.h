/* SPDX-License-Identifier: Apache-2.0 */
/*
 * folder.h - keeps a folder of static files up to date.
 *
 * A list in the folder names the files that are ours; no others are deleted. A
 * file is listed before it is written, and replaced in one step, so a run may
 * end at any time. Functions fail as system/files.h does.
 */
#ifndef ASSAY_WEB_SITE_FOLDER_H
#define ASSAY_WEB_SITE_FOLDER_H

#include "../request.h"
#include "paths.h"

#include <pthread.h>

struct web_folder_twin;
struct web_previews;

struct web_folder {
    int fd;
    int list_fd;
    bool is_new;          /* It had no list. */
    pthread_mutex_t lock; /* For the two below. */
    struct web_folder_twin *twins;
    uint64_t partials; /* A bit for each partial file that is in use. */
    size_t removed_count;
};

/* Makes the folder if it is missing. ASSAY_E_EXISTS if it has files but no
 * list, ASSAY_E_BUSY during another run. Close it also after a failure. */
ASSAY_MUST_CHECK
enum assay_err web_folder_open(struct web_folder *folder, const char *name);

/* Adds the files that its list names. */
ASSAY_MUST_CHECK
enum assay_err web_folder_read_list(const struct web_folder *folder,
                                    struct web_paths *paths);

/* Replaces the list with the paths that are listed. */
ASSAY_MUST_CHECK
enum assay_err web_folder_write_list(struct web_folder *folder,
                                     const struct web_paths *paths);

/* The size and time of a path's file, or with NULL of the list, as one number;
 * 0 if it is missing. */
uint64_t web_folder_stamp(const struct web_folder *folder,
                          const struct web_path *path);

/* Offers the pictures of link previews that earlier runs have drawn, since
 * drawing takes longer than writing a small site. */
void web_folder_offer_previews(const struct web_folder *folder,
                               const struct web_paths *paths,
                               struct web_previews *previews);

/* Writes a file unless it has this content; for up to 64 threads at once. A
 * path that ends in a slash means its index.html. Streams and link previews
 * are written once, and linked where they come again. */
ASSAY_MUST_CHECK
enum assay_err web_folder_put(struct web_folder *folder, struct web_path *path,
                              const struct web_response *content);

/* Deletes the files that the last crawl has not found. */
ASSAY_MUST_CHECK
enum assay_err web_folder_prune(struct web_folder *folder,
                                struct web_paths *paths);

void web_folder_close(struct web_folder *folder);

#endif
