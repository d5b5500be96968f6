/* SPDX-License-Identifier: Apache-2.0 */
/*
 * posts.h - finds the post of a thread that has a quote. The quote is then
 * settled in that post alone, which becomes a capture (RECORDS 12.10).
 */
#ifndef ASSAY_CLI_QUOTE_POSTS_H
#define ASSAY_CLI_QUOTE_POSTS_H

#include "quote.h"
#include "workflow/capture/file_kind.h"

#include <stdio.h>

/* Begin with zeros, the thread and its file. */
struct cli_posts {
    struct fmt_thread thread;
    struct assay_capture file; /* Borrowed. */
    bool is_original;          /* The file stays in the desk, whatever it is. */
    struct assay_buffer folded; /* Each post's text, and a zero. */
};

/* What a place names in place of its thread, or of a picture or recording
 * (write/media_copy.h). Zeros: nothing. */
struct cli_post {
    bool is_found;
    bool is_private;       /* Then it is a copy: of a post, the quoted words. */
    bool is_for_signed_in; /* Then its text is only the quoted words, too. */
    struct assay_capture capture;
    struct assay_bytes text;
    FILE *file;                 /* Has the bytes in place of text; or NULL. */
    struct assay_bytes speaker; /* For a claim; or none. */
    struct assay_bytes said;    /* A record's date; or none. */
    struct system_arena arena;
};

/* Whether places name a copy of the quoted words, and never the file. */
bool cli_posts_are_private(const struct cli_posts *posts);

/* As cli_quote_settle, which it is for public pages without posts and for words
 * outside the posts. Otherwise it fills in post, and gives place the permalink.
 */
enum cli_exit
cli_posts_settle(struct cli_posts *posts, const struct capture_quotable *page,
                 const struct cli_quoter *quoter, struct assay_place *place,
                 struct assay_buffer *words, struct cli_post *post);
void cli_posts_clear(struct cli_posts *posts);

#endif
