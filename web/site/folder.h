/* SPDX-License-Identifier: Apache-2.0 */
/*
 * folder.h - a folder as the target of a site.
 *
 * A list in the folder names the files that are ours. A file is listed before
 * it is written. Streams and link previews are written once, and linked where
 * they come again. Errors are those of system/files.h.
 */
#ifndef ASSAY_WEB_SITE_FOLDER_H
#define ASSAY_WEB_SITE_FOLDER_H

#include "target.h"
#include "twins.h"

#include <pthread.h>

struct web_folder {
    struct web_target target;
    int list_fd;
    struct web_twins twins;
    pthread_mutex_t lock; /* For the partials. */
    uint64_t partials;    /* A bit for each partial file that is in use. */
};

/* Makes the folder if it is missing. ASSAY_E_EXISTS if it has files but no
 * list, ASSAY_E_BUSY during another run. Close it also after a failure. */
ASSAY_MUST_CHECK
enum assay_err web_folder_open(struct web_folder *folder, const char *name);

void web_folder_close(struct web_folder *folder);

#endif
