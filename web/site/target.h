/* SPDX-License-Identifier: Apache-2.0 */
/*
 * target.h - where the files of a site go: a folder (folder.h) or a bucket
 * (bucket.h). Only files that are ours are replaced or deleted, each in one
 * step, so a run may end at any time.
 */
#ifndef ASSAY_WEB_SITE_TARGET_H
#define ASSAY_WEB_SITE_TARGET_H

#include "../request.h"
#include "paths.h"

#define WEB_INDEX_NAME "index.html"
#define WEB_FILE_SIZE (WEB_PATH_SIZE + sizeof(WEB_INDEX_NAME))
#define WEB_TARGET_NAME_SIZE 64

struct web_previews;
struct web_target;

/* What differs between them. Names are those of web_target_name_file. */
struct web_target_type {
    /* A number that changes when somebody else writes a site here. */
    uint64_t (*stamp)(struct web_target *target);
    /* False if it notices that somebody has changed files. */
    bool (*is_as_left)(struct web_target *target,
                       const struct web_paths *paths);
    /* Marks the paths that it has as listed. With is_damaged, the paths may
     * know more than its own list. */
    enum assay_err (*read_list)(struct web_target *target,
                                struct web_paths *paths, bool is_damaged);
    /* Before files are put, with those that it has. May be NULL. */
    void (*begin)(struct web_target *target, const struct web_paths *paths);
    /* After files were removed. */
    enum assay_err (*write_list)(struct web_target *target,
                                 const struct web_paths *paths);
    /* These are for all threads at once. */
    enum assay_err (*load)(struct web_target *target, const char *name,
                           struct assay_buffer *content);
    /* Without content, it only learns the stamp of the owner's file. */
    enum assay_err (*put)(struct web_target *target, struct web_path *path,
                          const struct web_response *content);
    /* ASSAY_E_EXISTS if the file is not ours. */
    enum assay_err (*remove)(struct web_target *target, char *name);
};

struct web_target {
    const struct web_target_type *type;
    char name[WEB_TARGET_NAME_SIZE]; /* Tells it from all others. */
    int fd;                          /* Of a folder; else -1. */
    size_t thread_count;             /* That keep it busy. */
    bool is_new;                     /* It had no site. */
    size_t removed_count;
};

/* A path that ends in a slash means its index.html. */
void web_target_name_file(const struct web_path *path,
                          char name_out[WEB_FILE_SIZE]);

/* Finds or adds the path of a name, and marks it as listed. *path_out is NULL
 * if no file of ours can have that name. ASSAY_E_NOMEM. */
ASSAY_MUST_CHECK
enum assay_err web_target_list(struct web_paths *paths, struct assay_bytes name,
                               struct web_path **path_out);

/* Offers the pictures of link previews that earlier runs have drawn, since
 * drawing takes longer than writing a small site. */
void web_target_offer_previews(struct web_target *target,
                               const struct web_paths *paths,
                               struct web_previews *previews);

/* Writes a file unless it has this content; on any thread. */
ASSAY_MUST_CHECK
enum assay_err web_target_put(struct web_target *target, struct web_path *path,
                              const struct web_response *content);

/* Deletes the files that the last crawl has not found. */
ASSAY_MUST_CHECK
enum assay_err web_target_prune(struct web_target *target,
                                struct web_paths *paths);

#endif
