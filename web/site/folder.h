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

struct web_folder_stream;
struct web_previews;

struct web_folder {
    int fd;
    int list_fd;
    struct web_paths before; /* The files of earlier runs. */
    struct web_paths now;
    struct web_folder_stream *streams; /* Those of this run. */
    size_t written_count;
    size_t unchanged_count;
    size_t removed_count;
};

/* Makes the folder if it is missing. ASSAY_E_EXISTS if it has files but no
 * list, ASSAY_E_BUSY during another run. Close it also after a failure. */
ASSAY_MUST_CHECK
enum assay_err web_folder_open(struct web_folder *folder, const char *name);

/* Offers the pictures of link previews that earlier runs have drawn, since
 * drawing takes longer than writing a small site. */
void web_folder_offer_previews(const struct web_folder *folder,
                               struct web_previews *previews);

/* Writes a file unless it has this content. A path that ends in a slash means
 * its index.html. A stream is copied once, and linked where it comes again. */
ASSAY_MUST_CHECK
enum assay_err web_folder_put(struct web_folder *folder, const char *path,
                              const struct web_response *content);

/* Deletes the files of earlier runs that were not put again. */
ASSAY_MUST_CHECK
enum assay_err web_folder_prune(struct web_folder *folder);

void web_folder_close(struct web_folder *folder);

#endif
