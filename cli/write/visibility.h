/* SPDX-License-Identifier: Apache-2.0 */
/*
 * visibility.h - tells people who can read what they wrote.
 */
#ifndef ASSAY_CLI_WRITE_VISIBILITY_H
#define ASSAY_CLI_WRITE_VISIBILITY_H

#include "signer.h"

/* For a file that others get: refuses a draft, whose words the file would lack.
 * text is how the user named the record. */
enum cli_exit cli_visibility_check_public(struct store_view *view,
                                          const char *text,
                                          const struct assay_id *id);

/* Says that records are public and stay so, once for each ledger. */
void cli_visibility_warn(struct cli_context *context);

/* After a command: says who can read what it wrote, and whether that has
 * reached no other node. The context's ledger must be closed. */
void cli_visibility_tell(struct cli_context *context);

#endif
