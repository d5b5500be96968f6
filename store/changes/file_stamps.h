/* SPDX-License-Identifier: Apache-2.0 */
/*
 * file_stamps.h - tells which saved files may have come or gone. They do so
 * without a commit, but each changes the time of its folder. Not installed.
 */
#ifndef ASSAY_STORE_CHANGES_FILE_STAMPS_H
#define ASSAY_STORE_CHANGES_FILE_STAMPS_H

#include "changes.h"

/* By the first byte of the hash. Zeros are none. */
struct store_file_stamps {
    uint64_t changed_ns[256];
};

/* Moves the stamps to the present, and adds the inputs that have changed. */
void store_file_stamps_update(struct store_ledger *ledger,
                              struct store_file_stamps *stamps,
                              struct store_changes *changes);

#endif
