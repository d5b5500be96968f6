/* SPDX-License-Identifier: Apache-2.0 */
/*
 * same_verdict.h - signs a team's verdict again, for a corrected claim.
 */
#ifndef ASSAY_CLI_WRITE_SAME_VERDICT_H
#define ASSAY_CLI_WRITE_SAME_VERDICT_H

#include "statement.h"

/* Gives the statement the body, the sources and the basis of a verdict on an
 * earlier wording. Call it while aiming. Whatever fails was said. */
enum cli_exit cli_same_verdict_copy(struct cli_statement *statement,
                                    const struct assay_id *earlier);

#endif
