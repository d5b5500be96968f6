/* SPDX-License-Identifier: Apache-2.0 */
/*
 * departure.h - tells people whether what they have published has left the
 * node.
 */
#ifndef ASSAY_CLI_WRITE_DEPARTURE_H
#define ASSAY_CLI_WRITE_DEPARTURE_H

#include "../context.h"

/* Says nothing to a desk without partners or further nodes. The context's
 * ledger must be closed. */
void cli_departure_tell(struct cli_context *context);

#endif
