/* SPDX-License-Identifier: Apache-2.0 */
/*
 * pen.h - signs very many records in one batch. After the first failure or
 * Ctrl-C it signs nothing more, so callers go on without checking.
 */
#ifndef ASSAY_CLI_CHECKS_PEN_H
#define ASSAY_CLI_CHECKS_PEN_H

#include "../write/draft.h"

/* Begin with the context and a signer that is unlocked. */
struct cli_pen {
    struct cli_context *context;
    const struct cli_signer *signer;
    struct store_batch *batch;
    enum cli_exit code;
    struct cli_draft draft;
    size_t count;
    struct assay_id first;
};

/* Waits for other writers; from then on, Ctrl-C is caught. */
void cli_pen_begin(struct cli_pen *pen);

/* Commits all or nothing. Whatever failed was reported. */
enum cli_exit cli_pen_end(struct cli_pen *pen);

/* Whether err is ASSAY_OK and nothing has failed before. ASSAY_E_NOT_FOUND is
 * no failure. */
bool cli_pen_has(struct cli_pen *pen, enum assay_err err);

/* Adds to the draft's about; false if that is full. */
bool cli_pen_about(struct cli_pen *pen, enum assay_relation relation,
                   const struct assay_id *id);

/* Signs the draft, which waits in the desk if it has to. */
struct assay_id cli_pen_sign(struct cli_pen *pen);

/* Begins a draft on a record, with a text that may be NULL. */
void cli_pen_note(struct cli_pen *pen, enum assay_kind kind,
                  const struct assay_id *on, const char *text);

#endif
