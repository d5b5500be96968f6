/* SPDX-License-Identifier: Apache-2.0 */
/*
 * post.h - describes the capture that stands for one post, or for the quoted
 * words of a private file. It decides what of a private file goes out.
 */
#ifndef ASSAY_CLI_QUOTE_POST_H
#define ASSAY_CLI_QUOTE_POST_H

#include "posts.h"

/* What a copy says about itself: what was typed about a local file, or what is
 * known of a fetched one. It borrows from the original. */
struct assay_capture cli_post_about(const struct assay_capture *original);

/* from has the words that go out. The result borrows nothing. */
enum cli_exit cli_post_describe(const struct cli_posts *posts,
                                const struct fmt_post *from,
                                struct cli_post *post);

/* For words that are in no post. */
enum cli_exit cli_post_of_excerpt(const struct cli_posts *posts,
                                  struct assay_bytes words,
                                  struct cli_post *post);

/* For a place without a quote in a private file: a note that stands for it. */
enum cli_exit cli_post_of_private(const struct cli_posts *posts,
                                  struct cli_post *post);

/* For a place that names the capture of a post itself: what that says. */
enum cli_exit cli_post_of_capture(const struct assay_capture *capture,
                                  struct cli_post *post);

/* For the turn of a transcript. The name is copied. */
enum cli_exit cli_post_set_speaker(struct cli_post *post,
                                   struct assay_bytes speaker);

/* Says what readers will be told of the post's origin, if anything. */
void cli_post_tell(const struct cli_post *post,
                   const struct assay_place *place);

struct assay_claim;
/* Fills in a speaker and date that are missing; warns of another speaker. */
void cli_post_attribute(const struct cli_post *post, struct assay_claim *claim);
void cli_post_clear(struct cli_post *post);

#endif
