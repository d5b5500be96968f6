/* SPDX-License-Identifier: Apache-2.0 */
/*
 * unlisted.h - what a ledger has that is not on the list of contents.h, and so
 * in no backup of this program. Not installed.
 */
#ifndef ASSAY_STORE_INTEGRITY_UNLISTED_H
#define ASSAY_STORE_INTEGRITY_UNLISTED_H

#include "../ledger.h"
#include "../view.h"

/* Calls tell with each such path in the folder, and with "tag N of the table
 * local". The errors of views and files. */
ASSAY_MUST_CHECK
enum assay_err store_unlisted_find(struct store_ledger *ledger,
                                   void (*tell)(void *context,
                                                const char *name),
                                   void *context);

/* Whether it is sure that no capture names a saved file. */
bool store_unlisted_is_unsigned(struct store_view *view,
                                const uint8_t sha256[ASSAY_HASH_SIZE]);

/* Tells the path of each such file that was last changed before a time. */
ASSAY_MUST_CHECK
enum assay_err
store_unlisted_find_unsigned(struct store_ledger *ledger, uint64_t before_s,
                             void (*tell)(void *context, const char *name),
                             void *context);

#endif
