/* SPDX-License-Identifier: Apache-2.0 */
#include "listing.h"

#include <errno.h>

struct system_listing system_listing_open(int parent, const char *name)
{
    int folder = -1;
    const enum assay_err err =
        system_files_folder(parent, name, false, &folder);

    return err == ASSAY_OK ? system_listing_take(folder)
                           : (struct system_listing){.folder = -1, .err = err};
}

struct system_listing system_listing_take(int folder)
{
    struct system_listing listing = {.folder = folder,
                                     .stream = fdopendir(folder)};

    if (listing.stream == NULL) {
        listing = (struct system_listing){.folder = -1,
                                          .err = system_files_err(errno)};
        system_files_close(folder);
    }
    return listing;
}

bool system_listing_next(struct system_listing *listing)
{
    while (listing->err == ASSAY_OK) {
        errno = 0;
        const struct dirent *entry = readdir(listing->stream);

        if (entry == NULL) {
            listing->err = system_files_err(errno);
            return false;
        }
        if (strcmp(entry->d_name, ".") != 0 &&
            strcmp(entry->d_name, "..") != 0) {
            listing->name = entry->d_name;
            return true;
        }
    }
    return false;
}

enum assay_err system_listing_close(struct system_listing *listing)
{
    if (listing->stream != NULL) {
        (void)closedir(listing->stream);
    }
    listing->stream = NULL;
    listing->folder = -1;
    return listing->err;
}
