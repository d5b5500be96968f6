/* SPDX-License-Identifier: Apache-2.0 */
/*
 * copies.h - finds the saved copies of a picture. Failures are reported here.
 */
#ifndef ASSAY_CLI_PICTURES_COPIES_H
#define ASSAY_CLI_PICTURES_COPIES_H

#include "../context.h"
#include "protocol/buffer.h"

struct cli_copy {
    uint64_t lsn; /* Of its capture. */
    float likeness;
};

/* Adds a struct cli_copy for each capture with the picture in a file, the best
 * first. Prints are kept in the ledger's cache. Ctrl-C stops the work. */
enum cli_exit cli_copies_find(struct store_ledger *ledger,
                              struct store_view *view, struct assay_bytes file,
                              struct assay_buffer *copies);

#endif
