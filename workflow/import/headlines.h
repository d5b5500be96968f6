/* SPDX-License-Identifier: Apache-2.0 */
/*
 * headlines.h - claims that may be the desk's finding. A rating is about the
 * rumour, so beside "The mayor did not resign" it would say the opposite.
 *
 * No list of words tells a finding from a rumour. So a row that isn't rated
 * true is asked about if its claim
 *
 *   - is the article's headline, in whatever language;
 *   - has a verdict in it: "Hoax: ...", "It is false that ..."; or
 *   - denies something, and either says what the headline says, or has the form
 *     of a headline and nothing that shows it to be somebody's words.
 *
 * A row that is rated true is asked about if its title denies the claim.
 *
 * Other rows never clear a row. But if most rows of a file are doubtful, or
 * nearly all deny something, the rest are in doubt, too.
 */
#ifndef ASSAY_WORKFLOW_IMPORT_HEADLINES_H
#define ASSAY_WORKFLOW_IMPORT_HEADLINES_H

#include "job.h"
#include "telltale_words.h"

/* Where a part of a title such as "Fact check: WORDS | Desk" ends. */
size_t import_headlines_part_end(struct assay_bytes title, size_t start);

/* Asks about those of the rows. */
void import_headlines_doubt(struct import_job *job,
                            const struct import_words *words,
                            const struct import_group *rows);

#endif
