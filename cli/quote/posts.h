/* SPDX-License-Identifier: Apache-2.0 */
/*
 * posts.h - finds the post of a thread that has a quote. The quote is then
 * settled in that post alone, which becomes a capture (RECORDS 12.10).
 */
#ifndef ASSAY_CLI_QUOTE_POSTS_H
#define ASSAY_CLI_QUOTE_POSTS_H

#include "formats/threads/thread.h"
#include "quote.h"

#include <stdio.h>

/* Begin with zeros and the thread. */
struct cli_posts {
    struct fmt_thread thread;
    bool is_original; /* The file is private, although it isn't a chat. */
    struct assay_buffer folded; /* Each post's text, and a zero. */
};

/* What a place names in place of its thread, or of a picture or recording
 * (write/media_copy.h). Zeros: nothing. */
struct cli_post {
    bool is_found;
    bool is_private; /* Then it is a copy: of a post, the quoted words. */
    struct assay_capture capture;
    struct assay_bytes text;
    FILE *file;              /* Has the bytes in place of text; or NULL. */
    struct assay_bytes said; /* A record's date; or none. */
    struct system_arena arena;
};

/* As cli_quote_settle, which it is for pages without posts and for words
 * outside the posts. Otherwise it fills in post, and gives place the permalink.
 */
enum cli_exit
cli_posts_settle(struct cli_posts *posts, const struct cli_quotable *page,
                 const struct cli_quoter *quoter, struct assay_place *place,
                 struct assay_buffer *words, struct cli_post *post);
void cli_posts_clear(struct cli_posts *posts);

/* For a place without a quote in a chat or original: a note that stands for it.
 */
enum cli_exit cli_post_of_chat(const struct fmt_thread *thread,
                               struct cli_post *post);

/* For a place that names the capture of a post itself: its author and date. */
enum cli_exit cli_post_of_capture(const struct assay_capture *capture,
                                  struct cli_post *post);

struct assay_claim;
/* Fills in a speaker and date that are missing; warns of another speaker. */
void cli_post_attribute(const struct cli_post *post, struct assay_claim *claim);
void cli_post_clear(struct cli_post *post);

#endif
