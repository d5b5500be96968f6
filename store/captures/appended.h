/* SPDX-License-Identifier: Apache-2.0 */
/*
 * appended.h - the items that follow the database in a backup's file
 * (docs/engineers/store.md, "A backup in one file"). Errors are those of
 * system/files.h and of the watch, which may be NULL. Not installed.
 */
#ifndef ASSAY_STORE_CAPTURES_APPENDED_H
#define ASSAY_STORE_CAPTURES_APPENDED_H

#include "../watch.h"
#include "protocol/id.h"

enum store_appended_sort {
    STORE_APPENDED_END,
    STORE_APPENDED_DESK, /* One of the ledger's own teams. */
    STORE_APPENDED_FILE  /* A saved file, by its SHA-256. */
};

struct store_appended_item {
    enum store_appended_sort sort;
    struct assay_id id;
    uint64_t size; /* Of the bytes that follow. */
};

/* A backup's file, which is read or written at its descriptor's offset. */
struct store_appended {
    int fd;
    const struct store_watch *watch;
    uint64_t done;  /* Bytes that were copied, */
    uint64_t total; /* of so many; 0: not known. */
};

/* Begins the items at the end of the file. */
ASSAY_MUST_CHECK enum assay_err store_appended_begin(struct store_appended *to);

/* Adds an item, with its bytes from a descriptor if it is a file.
 * ASSAY_E_CORRUPT if they don't have its hash; nothing is added then. */
ASSAY_MUST_CHECK
enum assay_err store_appended_put(struct store_appended *to,
                                  const struct store_appended_item *item,
                                  int from);

/* Copies the database, and says whether items follow. A release before 0.7.0
 * wrote none. */
ASSAY_MUST_CHECK
enum assay_err store_appended_copy_database(struct store_appended *from, int to,
                                            bool *has_items_out);

/* Reads the head of the next item. ASSAY_E_CORRUPT if the file was cut. */
ASSAY_MUST_CHECK
enum assay_err store_appended_next(struct store_appended *from,
                                   struct store_appended_item *item_out);

/* Copies the bytes of that file, or with -1 only reads them. ASSAY_E_CORRUPT if
 * they don't have its hash. */
ASSAY_MUST_CHECK
enum assay_err store_appended_take(struct store_appended *from,
                                   const struct store_appended_item *item,
                                   int to);

#endif
