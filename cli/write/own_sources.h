/* SPDX-License-Identifier: Apache-2.0 */
/*
 * own_sources.h - the sources that the signer's team has added to a claim, in
 * any of its wordings, as a verdict may cite them.
 */
#ifndef ASSAY_CLI_WRITE_OWN_SOURCES_H
#define ASSAY_CLI_WRITE_OWN_SOURCES_H

#include "statement.h"

/* With --cite-all, cites those that stand. With no option to cite, says that
 * there are some, and asks a person before that is published. Call it while the
 * request is read. */
enum cli_exit cli_own_sources_cite(struct cli_statement *statement,
                                   const struct assay_id *claim,
                                   struct cli_ids *cites);

#endif
