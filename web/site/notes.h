/* SPDX-License-Identifier: Apache-2.0 */
/*
 * notes.h - what a run knows of a site's files, for the next run. It is a memo
 * of the ledger, since the folder is public.
 */
#ifndef ASSAY_WEB_SITE_NOTES_H
#define ASSAY_WEB_SITE_NOTES_H

#include "paths.h"
#include "store/changes/changes.h"
#include "store/changes/file_stamps.h"

struct web_notes {
    /* The program, its options, and whatever else all files depend on. */
    uint8_t setting[ASSAY_HASH_SIZE];
    uint64_t generation; /* New whenever earlier notes are not believed. */
    uint64_t list_stamp;
    uint64_t has_plain_previews; /* A package was missing. */
    struct store_checkpoint checkpoint;
    struct store_file_stamps files;
};

/* Fills notes and an empty set of paths, which borrows from *memory_out. The
 * caller unmaps that. False, and no path, if there are no whole notes. */
bool web_notes_load(struct store_ledger *ledger, const char *name,
                    struct web_notes *notes, struct web_paths *paths,
                    struct assay_bytes *memory_out);

/* Keeps the paths that are reached, if it can. */
void web_notes_save(struct store_ledger *ledger, const char *name,
                    const struct web_notes *notes,
                    const struct web_paths *paths);

#endif
