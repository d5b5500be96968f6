/* SPDX-License-Identifier: Apache-2.0 */
/*
 * proof_items.h - single records of a proof as entries of an evidence chain
 * (proof_chain.h).
 */
#ifndef ASSAY_CLI_VERIFY_PROOF_ITEMS_H
#define ASSAY_CLI_VERIFY_PROOF_ITEMS_H

#include "protocol/proof/passages.h"
#include "store/chain/evidence.h"
#include "system/arena.h"

/* For a reader's arena. */
#define CLI_PROOF_BLOCK_SIZE 65536

/* Set the first five. After an error, the functions below do nothing more. */
struct cli_proof_reader {
    const struct assay_proof *proof;
    const struct assay_passages *passages;
    struct system_arena *arena;
    const int *folder; /* With the saved files; or NULL. */
    bool is_summary;   /* Only claims and verdicts are wanted. */
    size_t used;       /* Bytes of the arena. */
    enum assay_err err;
    bool needs_full; /* The short chain has no words for all of it. */
};

/* Zeroed memory from the arena; NULL after an error. ASSAY_E_LIMIT once the
 * chain is too large. */
void *cli_proof_alloc(struct cli_proof_reader *reader, size_t count,
                      size_t size);

/* Moves to the next record of a kind that is on id; begin with a cursor of 0.
 * NULL at the end. */
const struct assay_record *cli_proof_next_on(const struct assay_proof *proof,
                                             const struct assay_id *id,
                                             enum assay_kind kind,
                                             uint64_t *cursor);

/* The text of a record whose body is a note; none if it can't be read. */
struct assay_bytes cli_proof_note(const struct assay_record *record);

void cli_proof_item(struct cli_proof_reader *reader,
                    const struct assay_record *record,
                    struct store_item *item_out);

/* The index-th place of a claim, or the place of a source. */
void cli_proof_place(struct cli_proof_reader *reader,
                     const struct store_item *quoting, size_t index,
                     const struct assay_place *place,
                     struct store_place *place_out);

void cli_proof_challenges(struct cli_proof_reader *reader,
                          const struct store_item *on,
                          struct store_replies *replies_out);

void cli_proof_source(struct cli_proof_reader *reader,
                      const struct assay_record *record,
                      struct store_source *source_out);

#endif
