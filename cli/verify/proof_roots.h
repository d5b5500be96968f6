/* SPDX-License-Identifier: Apache-2.0 */
/*
 * proof_roots.h - what a proof shows of a claim's parts, and of what its
 * sources rest on (RECORDS 9.8 and 9.9). Every team in the proof counts.
 */
#ifndef ASSAY_CLI_VERIFY_PROOF_ROOTS_H
#define ASSAY_CLI_VERIFY_PROOF_ROOTS_H

#include "protocol/kinds/page_notice.h"
#include "protocol/proof/proof.h"
#include "protocol/rules/trace.h"

/* Bounds the work on a stranger's file. */
#define CLI_PROOF_ROOTS_MAX ASSAY_PARTS_MAX

/* Records of the proof, each once. Begins as zeros. */
struct cli_proof_roots {
    const struct assay_record *list[CLI_PROOF_ROOTS_MAX];
    /* The trace or link that led to each; or NULL. */
    const struct assay_record *by[CLI_PROOF_ROOTS_MAX];
    size_t count;
};

/* Later ones weigh more. */
enum cli_proof_doubt {
    CLI_PROOF_NO_DOUBT,
    /* A source of another claim, whose successor the proof would lack. */
    CLI_PROOF_WITHDRAWN_OR_EDITED,
    CLI_PROOF_PAGE_RETRACTED,
    CLI_PROOF_WITHDRAWN
};

/* What has become of the sources of a verdict on one of the joined claims. A
 * stranger's trace casts no doubt. */
enum cli_proof_doubt cli_proof_doubt(const struct assay_proof *proof,
                                     const struct assay_joined *joined,
                                     const struct assay_record *verdict);

/* What has taken the place of a retracted source; or NULL. */
const struct assay_record *
cli_proof_successor(const struct assay_proof *proof,
                    const struct assay_proof_item *source);

/* Lists the sources on which one rests directly. */
void cli_proof_traces(const struct assay_proof *proof,
                      const struct assay_record *source,
                      struct cli_proof_roots *bases);

/* Lists the parts of joined claims, at all depths, in their current wordings.
 */
ASSAY_MUST_CHECK
enum assay_err cli_proof_parts(const struct assay_proof *proof,
                               const struct assay_joined *whole,
                               struct cli_proof_roots *parts);

struct assay_asker cli_proof_asker(const struct assay_proof *proof);

ASSAY_MUST_CHECK
enum assay_err cli_proof_joined(const struct assay_proof *proof,
                                const struct assay_id *claim,
                                struct assay_joined *joined_out);

/* Whether the desk of a source may have entered it again. */
bool cli_proof_has_later_version(const struct assay_proof *proof,
                                 const struct assay_record *record,
                                 const struct assay_source *source);

/* Moves to the next notice in force about a source's page; begin with an index
 * of 0. NULL at the end. */
const struct assay_record *
cli_proof_next_page_notice(const struct assay_proof *proof,
                           const struct assay_record *source, size_t *index,
                           struct assay_page_notice *said_out);

#endif
