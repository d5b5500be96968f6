/* SPDX-License-Identifier: Apache-2.0 */
/*
 * same_file.h - a file that is named again keeps its capture, so that its
 * checks are those of one thread.
 */
#ifndef ASSAY_CLI_WRITE_SAME_FILE_H
#define ASSAY_CLI_WRITE_SAME_FILE_H

#include "protocol/kinds/capture.h"
#include "signer.h"

/* clang-format off */
#define CLI_APART_OPTION \
    {"apart", NULL, "don't link it with other checks of the same file", \
     false, false}
/* clang-format on */

struct cli_same_file {
    const struct assay_capture *capture; /* What would be signed. */
    bool is_original;                    /* It would stay in the desk. */
    /* Only words of it go out, with what is said about it now. What the earlier
     * capture says doesn't matter then. */
    bool is_for_excerpt;
};

/* Finds the desk's capture that gives readers the same as a new one would.
 * CLI_NO, without a message, if there is none. */
enum cli_exit cli_same_file_find(struct cli_context *context,
                                 const struct cli_signer *signer,
                                 struct cli_same_file file,
                                 struct assay_id *id_out);

#endif
