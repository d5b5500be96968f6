/* SPDX-License-Identifier: Apache-2.0 */
/*
 * separation.h - ends a partnership or leaves an alliance with an editor's
 * signature, and takes that back.
 *
 * Both may ask for a passphrase and write a batch of their own, so no view or
 * batch may be open. Of a tie, only the desk, the sort and the team count.
 */
#ifndef ASSAY_CLI_PARTNERS_SEPARATION_H
#define ASSAY_CLI_PARTNERS_SEPARATION_H

#include "../context.h"
#include "store/teams/partners.h"

/* CLI_NO, and a note, if no editor's key is here: the caller then ends the tie
 * without a signature. A key that stays locked is a failure. */
enum cli_exit cli_separation_sign(struct cli_context *context,
                                  const struct store_partner *tie);

/* Retracts the tie's separations, if it has any, and leaves it ended until the
 * caller adds it. CLI_REFUSED without an editor's key, or unless may_sign. */
enum cli_exit cli_separation_retract(struct cli_context *context,
                                     const struct store_partner *tie,
                                     bool may_sign);

#endif
