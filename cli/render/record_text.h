/* SPDX-License-Identifier: Apache-2.0 */
/*
 * record_text.h - one record for people: whole, or in a few lines of a list.
 */
#ifndef ASSAY_CLI_RENDER_RECORD_TEXT_H
#define ASSAY_CLI_RENDER_RECORD_TEXT_H

#include "../terminal/term.h"
#include "store/presented/check.h"

/* Writes all that a record says and all that is known of it. ASSAY_E_NOMEM. */
ASSAY_MUST_CHECK
enum assay_err cli_record_text(struct cli_term *term, struct store_view *view,
                               const struct store_item *item);

/* Writes the texts of a record's body that its entry in a list leaves out or
 * cuts, each with its name. */
void cli_record_texts(struct cli_term *term, const struct assay_record *record);

/* The same for all its texts but one that was told, which borrows from it. */
void cli_record_other_texts(struct cli_term *term,
                            const struct assay_record *record,
                            struct assay_bytes told);

/* A verdict's rating or a source's stance; NULL for what has neither, and
 * where it is not held. */
const char *cli_record_word(const struct assay_record *record);

/* Writes where an earlier version or wording leads, if it is one. */
void cli_record_current(struct cli_term *term, struct store_view *view,
                        const struct store_item *item);

/* Writes a held record as an entry of a list, of two lines as a rule: what it
 * says and of what; who says it, when and why; and a paragraph for whatever is
 * wrong with it. */
void cli_record_lines(struct cli_term *term, struct store_view *view,
                      const struct store_item *item);

/* The first line of such an entry: which record, and what it says. */
void cli_record_subject(struct cli_term *term, struct store_view *view,
                        const struct store_item *item);

#endif
