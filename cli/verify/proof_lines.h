/* SPDX-License-Identifier: Apache-2.0 */
/*
 * proof_lines.h - the lines in which proof_text.c tells of a record, a place
 * and a source.
 */
#ifndef ASSAY_CLI_VERIFY_PROOF_LINES_H
#define ASSAY_CLI_VERIFY_PROOF_LINES_H

#include "passages.h"
#include "proof_roots.h"

#include "store/chain/chain.h"

/* What is being told. */
struct cli_telling {
    struct cli_term *term;
    const struct assay_proof *proof;
    const struct assay_passages *passages;
    int folder; /* With the saved files; or -1. */
    const struct assay_log_view *view;
    struct assay_joined joined;
    struct assay_proof_verdict *verdicts; /* Of the claim at hand. */
    size_t verdict_count;
    struct assay_standing_result standing;
    const struct store_chain *summary; /* Of the first claim; may be NULL. */
};

/* "Harbor Desk", or its id where the proof does not name it. */
void cli_tell_team(struct cli_term *term, enum cli_style style,
                   const struct assay_proof_item *item);

/* Who signed, for whom, and when by the author's clock. */
void cli_tell_signer(struct cli_term *term,
                     const struct assay_proof_item *item);

/* Why a record does not count, if it does not. */
void cli_tell_trouble(struct cli_term *term,
                      const struct assay_proof_item *item);

void cli_tell_takedown(const struct cli_telling *telling,
                       const struct assay_id *id);

bool cli_tell_can_read(const struct assay_proof_item *item);

void cli_tell_says(struct cli_term *term, const char *label,
                   struct assay_bytes text);

/* Where something stands: the page's title and address, and the words. */
void cli_tell_place(struct cli_telling *telling,
                    const struct assay_place *place,
                    const struct assay_id *quoting, size_t index);

/* Anybody can sign a trace or a link, so the reader must know who did. */
void cli_tell_linker(const struct cli_telling *telling,
                     const struct assay_record *link);

/* Writes a source with all that it rests on. An origin that an earlier
 * source of the verdict has, too, is marked. */
ASSAY_MUST_CHECK
enum assay_err cli_tell_traced(struct cli_telling *telling,
                               const struct assay_record *record,
                               struct cli_proof_roots *reached);

/* The sources that a verdict cites, as far as the proof has them. */
ASSAY_MUST_CHECK
enum assay_err cli_tell_cites(struct cli_telling *telling,
                              const struct assay_payload *payload);

#endif
