/* SPDX-License-Identifier: Apache-2.0 */
/*
 * passages.h - shows what the passages of a proof say of its quotes.
 */
#ifndef ASSAY_CLI_VERIFY_PASSAGES_H
#define ASSAY_CLI_VERIFY_PASSAGES_H

#include "../terminal/term.h"
#include "formats/text/json_writer.h"
#include "protocol/proof/passages.h"

/* Writes a line for each passage that was changed. */
void cli_passages_write_changed(struct cli_term *term,
                                const struct assay_proof *proof,
                                const struct assay_passages *passages);

json_t *cli_passages_json(struct fmt_doc *doc, const struct assay_proof *proof,
                          const struct assay_passages *passages);

#endif
