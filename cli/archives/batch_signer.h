/* SPDX-License-Identifier: Apache-2.0 */
/*
 * batch_signer.h - signs very many records in one batch. After the first
 * failure or Ctrl-C it signs nothing more, so callers go on without checking.
 */
#ifndef ASSAY_CLI_ARCHIVES_BATCH_SIGNER_H
#define ASSAY_CLI_ARCHIVES_BATCH_SIGNER_H

#include "../write/act.h"
#include "../write/record_builder.h"
#include "store/desk/imports.h"

/* Begin with the context and a signer that is unlocked. */
struct cli_batch_signer {
    struct cli_context *context;
    const struct cli_signer *signer;
    struct store_batch *batch;
    struct store_act act;
    enum cli_exit code;
    struct cli_builder builder;
    size_t count;
    struct assay_id first;
    uint64_t before_lsn;       /* The last record before the batch. */
    struct assay_buffer marks; /* Of a write that stays unsigned. */
    bool has_marks;            /* They are stored even if nothing is signed. */
};

/* Waits for other writers; from then on, Ctrl-C is caught. */
void cli_batch_begin(struct cli_batch_signer *writer);

/* Commits all or nothing, or writes to the context's unsigned_fd. Whatever
 * failed was reported. */
enum cli_exit cli_batch_end(struct cli_batch_signer *writer);

/* Whether err is ASSAY_OK and nothing has failed before. ASSAY_E_NOT_FOUND is
 * no failure. */
bool cli_batch_ok(struct cli_batch_signer *writer, enum assay_err err);

/* Adds to the record's about; false if that is full. */
bool cli_batch_about(struct cli_batch_signer *writer,
                     enum assay_relation relation, const struct assay_id *id);

/* After a planner has run on the writer's act: reports its failure, or counts
 * its record and returns that one's id. */
struct assay_id cli_batch_planned(struct cli_batch_signer *writer);

/* Signs the builder's record, which waits in the desk if it has to. */
struct assay_id cli_batch_sign(struct cli_batch_signer *writer);

void cli_batch_mark(struct cli_batch_signer *writer, const struct assay_id *key,
                    const struct store_mark_value *value);

/* Begins a reply to a record, with a text that may be NULL. */
void cli_batch_note(struct cli_batch_signer *writer, enum assay_kind kind,
                    const struct assay_id *on, const char *text);

#endif
