/* SPDX-License-Identifier: Apache-2.0 */
/*
 * optional_ledger.h - the ledger of a command that also works without one, as
 * through a node's socket.
 */
#ifndef ASSAY_CLI_OPTIONAL_LEDGER_H
#define ASSAY_CLI_OPTIONAL_LEDGER_H

#include "context.h"

/* Opens it for reading, or gives NULL and says nothing. The context's ledger
 * must not be open. The caller closes it. */
struct store_ledger *
cli_optional_ledger_open(const struct cli_context *context);

/* The same for writing; a mirror's ledger gives NULL. */
struct store_ledger *
cli_optional_ledger_write(const struct cli_context *context);

#endif
