/* SPDX-License-Identifier: Apache-2.0 */
/*
 * bodiless.h - counts the records of a file that have no text in it. Such a
 * file is sound, but a verdict without its text doesn't count.
 */
#ifndef ASSAY_CLI_VERIFY_BODILESS_H
#define ASSAY_CLI_VERIFY_BODILESS_H

#include "../terminal/term.h"
#include "formats/text/json_writer.h"
#include "protocol/proof/proof.h"
#include "store/view.h"

struct cli_bodiless {
    uint64_t records;
    uint64_t verdicts; /* Of these: they stand and are not retracted. */
};

/* Of the ledger into which a file was read, and of a proof. Errors of the view;
 * ASSAY_E_NOMEM. */
ASSAY_MUST_CHECK
enum assay_err cli_bodiless_count(struct store_ledger *ledger,
                                  struct cli_bodiless *bodiless_out);
ASSAY_MUST_CHECK
enum assay_err cli_bodiless_of_proof(const struct assay_proof *proof,
                                     struct cli_bodiless *bodiless_out);

/* For people, nothing where there are none; and for programs. */
void cli_bodiless_write(struct cli_term *term,
                        const struct cli_bodiless *bodiless);
void cli_bodiless_put(struct fmt_doc *doc, json_t *document,
                      const struct cli_bodiless *bodiless);

#endif
