/* SPDX-License-Identifier: Apache-2.0 */
/*
 * listing.h - reads the names in one folder, without "." and "..".
 *
 *     struct system_listing list = system_listing_open(parent, "keys");
 *
 *     while (system_listing_next(&list)) {
 *         list.err = read_key(list.folder, list.name);
 *     }
 *     return system_listing_close(&list);
 *
 * The first error ends the loop, whether it comes from opening, from reading or
 * from the caller. So a folder that can't be read never looks like a short one.
 */
#ifndef ASSAY_SYSTEM_LISTING_H
#define ASSAY_SYSTEM_LISTING_H

#include "files.h"

#include <dirent.h>

struct system_listing {
    int folder; /* For openat and its like, until the listing is closed. */
    const char *name; /* Lent until the next call. */
    enum assay_err err;
    DIR *stream;
};

/* Opens the folder name below parent; "." is parent itself. The errors are
 * those of system_files_folder. A listing that failed to open owns nothing. */
struct system_listing system_listing_open(int parent, const char *name);

/* The same for an open folder, which it takes. */
struct system_listing system_listing_take(int folder);

/* Moves to the next name. False at the end, and after an error. */
bool system_listing_next(struct system_listing *listing);

/* Returns the listing's error. */
enum assay_err system_listing_close(struct system_listing *listing);

#endif
