/* SPDX-License-Identifier: Apache-2.0 */
/*
 * brief_words.h - small pieces that all parts of the short chain have.
 */
#ifndef ASSAY_CLI_RENDER_BRIEF_WORDS_H
#define ASSAY_CLI_RENDER_BRIEF_WORDS_H

#include "../terminal/term.h"
#include "store/presented/check.h"

/* Adds the name of a record's team, cut if it is very long. */
void cli_brief_team(struct cli_term *term, enum cli_style style,
                    const struct store_item *item);

/* Add a record's date, and the day of a time, in words. */
void cli_brief_date(struct cli_term *term, struct assay_bytes date);
void cli_brief_day(struct cli_term *term, uint64_t time_s);

/* Adds as much of a text as fits on about so many lines, counting this one. */
void cli_brief_text(struct cli_term *term, enum cli_style style,
                    struct assay_bytes text, size_t line_count);

/* A quote, a claim or a note is never cut, since its end may deny the rest. A
 * terminal gets all of it. A pipe with --brief gets it if it fits on about so
 * many lines, and these words if not. */
bool cli_brief_shows(const struct cli_term *term, struct assay_bytes text,
                     size_t line_count);
#define CLI_BRIEF_LEFT_OUT "(long text left out; see --full)"

/* Adds a remark in brackets if it holds. */
void cli_brief_tag(struct cli_term *term, bool holds, const char *words);

/* Adds those for a record that must not pass for a sound, public one. */
void cli_brief_tags(struct cli_term *term, const struct store_item *item);

#endif
