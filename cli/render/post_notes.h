/* SPDX-License-Identifier: Apache-2.0 */
/*
 * post_notes.h - what is notable about a quoted post's origin, in words.
 */
#ifndef ASSAY_CLI_RENDER_POST_NOTES_H
#define ASSAY_CLI_RENDER_POST_NOTES_H

#include "../terminal/term.h"
#include "store/presented/check.h"

/* A host of ASSAY_NAME_MAX bytes, and all other notes. */
#define CLI_POST_NOTES_SIZE 512

/* Words that follow "The post was", such as "edited on 1 March 2026,
 * forwarded". They hold a record's text. False if nothing is notable. */
bool cli_post_notes(const struct assay_capture *post, struct assay_bytes link,
                    char out[CLI_POST_NOTES_SIZE]);

/* Writes a line that begins with subject, unless nothing is notable. Returns
 * whether it did. */
bool cli_post_notes_line(struct cli_term *term, const char *subject,
                         const struct assay_capture *post,
                         struct assay_bytes link);

/* The same as a part of the current line. */
void cli_post_notes_tag(struct cli_term *term, const struct store_place *place);

#endif
