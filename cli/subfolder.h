/* SPDX-License-Identifier: Apache-2.0 */
/*
 * subfolder.h - no setup code is made for a room in a subfolder. Browsers keep
 * keys by host name, so every other page of that site could sign with them.
 */
#ifndef ASSAY_CLI_SUBFOLDER_H
#define ASSAY_CLI_SUBFOLDER_H

#include "context.h"

/* CLI_REFUSED, with the reason and the way out, if an address has a folder. */
enum cli_exit cli_subfolder_refuse(struct assay_bytes url);

/* The same for the address of this ledger's room. Opens it for writing. */
enum cli_exit cli_subfolder_refuse_own(struct cli_context *context);

#endif
