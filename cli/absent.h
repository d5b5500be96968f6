/* SPDX-License-Identifier: Apache-2.0 */
/*
 * absent.h - names the colleagues and partners whose nodes are not connected.
 * The node lists only those that it dials, so the ledger says who else is
 * expected.
 */
#ifndef ASSAY_CLI_ABSENT_H
#define ASSAY_CLI_ABSENT_H

#include "client.h"

/* Prints notes, and says if the node doesn't serve the address that colleagues
 * dial. Without with_dialled, it leaves out those that the node lists as away.
 * No view may be open. Returns how many are absent. */
size_t cli_absent_tell(const struct cli_context *context,
                       struct cli_client *client, bool with_dialled);

#endif
