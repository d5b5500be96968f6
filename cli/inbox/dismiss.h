/* SPDX-License-Identifier: Apache-2.0 */
/*
 * dismiss.h - closes rows of the inbox for the whole desk, as the app does.
 */
#ifndef ASSAY_CLI_INBOX_DISMISS_H
#define ASSAY_CLI_INBOX_DISMISS_H

#include "../context.h"

/* Signs a note for each row that --dismiss names, or for none. The ledger must
 * be open for writing. */
enum cli_exit cli_inbox_dismiss(struct cli_context *context,
                                const struct cli_args *args);

#endif
