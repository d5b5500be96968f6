/* SPDX-License-Identifier: Apache-2.0 */
/*
 * sign_again.h - signs fallen work again (store/acts/sign_again.h): one piece
 * for a command, or by itself what a mere change of terms has made invalid.
 */
#ifndef ASSAY_CLI_WRITE_SIGN_AGAIN_H
#define ASSAY_CLI_WRITE_SIGN_AGAIN_H

#include "../context.h"
#include "store/acts/begin.h"

/* Whether the command's argument is the id of a record that has fallen. It says
 * nothing. The ledger must be open, without a view. */
bool cli_sign_again_is_meant(struct cli_context *context,
                             const struct cli_args *args);

/* Signs the piece that the argument names. Only the edit's cause and note are
 * read. */
enum cli_exit cli_sign_again(struct cli_context *context,
                             const struct cli_args *args,
                             const struct store_edit *edit);

/* What a ledger's own keys have had to sign again. */
struct cli_signed_again {
    size_t draft_count;
    bool has_more; /* Work that has fallen this week is left. */
};

/* Signs what the keys here can, as drafts, and says nothing of the rest. The
 * context's ledger must be open for writing, without a view. */
struct cli_signed_again cli_sign_own_again(struct cli_context *context);

#endif
