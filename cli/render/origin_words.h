/* SPDX-License-Identifier: Apache-2.0 */
/*
 * origin_words.h - origins, sources in doubt and stale verdicts, for people.
 */
#ifndef ASSAY_CLI_RENDER_ORIGIN_WORDS_H
#define ASSAY_CLI_RENDER_ORIGIN_WORDS_H

#include "../terminal/term.h"
#include "store/presented/check.h"

/* Writes a line if a source is in doubt, unless its own state says so. */
void cli_doubt_words(struct cli_term *term, const struct store_source *source);

/* Writes the notices about a source's page. */
void cli_page_notice_words(struct cli_term *term,
                           const struct store_source *source);

/* Writes why a verdict is stale; nothing for NULL. */
void cli_stale_words(struct cli_term *term, const struct store_source *source);

/* Writes how many sources lead to an origin. */
void cli_origin_words(struct cli_term *term, size_t resting_count);

#endif
