/* SPDX-License-Identifier: Apache-2.0 */
/*
 * place_checks.h - holds the details of a place against its captured file, for
 * the single commands and for manifests.
 */
#ifndef ASSAY_CLI_WRITE_PLACE_CHECKS_H
#define ASSAY_CLI_WRITE_PLACE_CHECKS_H

#include "../context.h"
#include "../quote/post.h"
#include "protocol/kinds/capture.h"

struct cli_place_file {
    struct store_ledger *ledger;
    struct assay_capture capture; /* Zeros if its record can't be read. */
    bool is_own;   /* The capture is of the team that signs the place. */
    bool stays;    /* As originals.h says. */
    bool is_whole; /* The member has said that all of it goes out. */
    bool is_copy;  /* It is itself a copy or a post. */
    bool is_withdrawn;
    bool is_dry_run;
    const char *prefix; /* Before a field's name in messages, such as "--". */
};

/* CLI_REFUSED, with a message, for a moment after the end, or a file that can't
 * be shown as asked. */
enum cli_exit cli_place_try(const struct cli_place_file *file,
                            const struct assay_place *place);

/* The same, and warns of an interview without a quote. Fills in copy as
 * media_copy.h says. */
enum cli_exit cli_place_check(const struct cli_place_file *file,
                              const struct assay_place *place,
                              struct cli_post *copy);

#endif
