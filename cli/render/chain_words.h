/* SPDX-License-Identifier: Apache-2.0 */
/*
 * chain_words.h - what the tree and the graph say of a chain alike.
 */
#ifndef ASSAY_CLI_RENDER_CHAIN_WORDS_H
#define ASSAY_CLI_RENDER_CHAIN_WORDS_H

#include "../terminal/term.h"
#include "store/presented/check.h"

/* The lists that a chain has of its own, and room for what is said of one. */
#define CLI_CHAIN_LISTS 4
#define CLI_MORE_MAX 128

/* What a page of a chain leaves out of its index-th list of its own, and what
 * to type for it: a sentence in ASCII; false where it leaves out nothing. out
 * has room for CLI_MORE_MAX bytes. */
bool cli_chain_more(const struct store_check *check,
                    const struct store_statement *claim, size_t index,
                    char *out);

/* Writes the name of a kind or rating as a heading, "MOSTLY TRUE", into out,
 * which has room for CLI_HEADING_MAX bytes. */
#define CLI_HEADING_MAX 32
void cli_heading(const char *name, char *out);

/* Adds a verdict's rating as a heading, in capitals and its colour, and the
 * team's own word for it. */
void cli_rating_heading(struct cli_term *term, enum assay_rating rating,
                        struct assay_bytes word);

/* Adds a team's own word in parentheses, unless it is the rating's name. */
void cli_rating_word(struct cli_term *term, enum assay_rating rating,
                     struct assay_bytes word);

/* Adds a record's short id. */
void cli_put_item_id(struct cli_term *term, const struct store_item *item);

/* Adds the name of a record's team, or its id where the name is not held. */
void cli_put_team(struct cli_term *term, enum cli_style style,
                  const struct store_item *item);

/* Writes a paragraph of what a record's author says, behind a label of ours;
 * none for none. Quotation marks are left to what stands in a captured page:
 * below a link they would put the words into that page's mouth. */
void cli_says(struct cli_term *term, enum cli_style style, const char *label,
              struct assay_bytes text);

/* Whether texts give a verdict as its team's word. */
static inline bool cli_verdict_is_current(const struct store_verdict *verdict)
{
    return verdict->is_current && !store_verdict_is_withheld(verdict);
}

/* Adds what the checks amount to: "one check, repeated by two desks". */
void cli_joint_words(struct cli_term *term, enum cli_style style,
                     const struct assay_joint *joint);

/* What has happened to the verdict that one rests on; NULL if nothing has. */
const char *cli_basis_trouble(const struct assay_basis *basis);

/* Writes a paragraph on what another desk found, if a source is its check. */
void cli_check_words(struct cli_term *term,
                     const struct assay_desk_check *check);

/* The words that a place quotes, in whichever form it has them. */
struct assay_text_quote cli_place_words(const struct assay_place *place);

/* Whether a reader sees the quote of a place on the page: only then are
 * its words shown as a quote. */
bool cli_place_is_quoted(const struct store_place *place);

/* Writes a line for each of the interview, page, moment and picture or player
 * that a place has. */
void cli_place_details(struct cli_term *term, const struct assay_place *place);

/* Whether it is a captured page of which nobody says where it stood. */
bool cli_place_lacks_url(const struct store_place *place);

/* Adds "under review" behind a rating, if the verdict is. */
void cli_review_mark(struct cli_term *term, const struct assay_review *review);

/* What stands before the text of a correction or an update. */
const char *cli_change_label(const struct assay_change *change);

/* A verdict's headline and reasons. Outdated ones are called so, after the
 * notice of their original, which may be NULL. */
void cli_reasons_write(struct cli_term *term, enum cli_style headline_style,
                       const struct assay_verdict *verdict,
                       const struct store_original *original);

/* Follows a desk's name: its id, if the check has another desk of that name. */
void cli_namesake_mark(struct cli_term *term, const struct store_check *check,
                       const struct store_item *verdict);

/* The joint standing of a check, or why it has none. */
void cli_check_state_words(struct cli_term *term, enum cli_style style,
                           const struct store_check *check);

/* The standing of the verdicts that apply, unless related checks contest them.
 */
static inline const struct assay_joint *
cli_overall_of(const struct store_check *check)
{
    return check->shown_joint.standing == ASSAY_STANDING_CONTESTED &&
                   check->applied.standing != ASSAY_STANDING_NONE
               ? &check->shown_joint
               : &check->applied;
}

/* Follows a rating that its desk has extended from another speaker's claim. */
void cli_rated_speaker(struct cli_term *term,
                       const struct store_verdict *verdict);

/* Follows a speaker whom the claim's desk has corrected. */
void cli_speaker_correction(struct cli_term *term,
                            const struct store_statement *claim);

/* Lines for the first few related checks, each with its words and speaker. */
void cli_related_write(struct cli_term *term, const struct store_check *check);

/* A clause on a flaw; NULL for none. */
const char *cli_flaw_words(enum store_quote_flaw flaw);

/* Writes a line on a quote's flaw, if it has one. */
void cli_flaw_write(struct cli_term *term, const struct store_place *place);

/* What is to be said of the page's markup in a quote; or NULL. */
const char *cli_place_markup(const struct store_place *place);

#endif
