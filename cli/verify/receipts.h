/* SPDX-License-Identifier: Apache-2.0 */
/*
 * receipts.h - checks the receipts and time-stamps in a proof, and tells who
 * else had its records.
 */
#ifndef ASSAY_CLI_VERIFY_RECEIPTS_H
#define ASSAY_CLI_VERIFY_RECEIPTS_H

#include "../terminal/term.h"
#include "formats/text/json_writer.h"
#include "protocol/buffer.h"
#include "protocol/proof/proof.h"

/* Set the first two, and leave zeros in the others. */
struct cli_receipts {
    const struct assay_proof *proof;
    const char *ca_file; /* As for timestamp_check. */

    struct assay_buffer entries;
    size_t forged_count; /* Receipts that are malformed or wrongly signed. */
    bool has_fault;      /* Such a receipt, or a token that was changed. */
};

/* The errors of timestamp_check. Clear it in any case. */
ASSAY_MUST_CHECK
enum assay_err cli_receipts_check(struct cli_receipts *receipts);

void cli_receipts_write(const struct cli_receipts *receipts,
                        struct cli_term *term);
void cli_receipts_put(const struct cli_receipts *receipts, struct fmt_doc *doc,
                      json_t *document);

/* Whether the witnesses got some record long after its date. */
bool cli_receipts_have_late(const struct cli_receipts *receipts);

/* Whether a record is late only once another proof's witnesses are heard. */
bool cli_receipts_miss_late(const struct cli_receipts *receipts,
                            const struct cli_receipts *other,
                            const struct assay_record *record);

/* Moves to the next team that is a witness; begin with a cursor of 0. */
bool cli_receipts_next_team(const struct cli_receipts *receipts, size_t *cursor,
                            struct assay_id *team_out,
                            struct assay_bytes *name_out);

void cli_receipts_clear(struct cli_receipts *receipts);

#endif
