/* SPDX-License-Identifier: Apache-2.0 */
/*
 * resolve.h - finds the claim that a person names: by an id, by its page at a
 * room, by the address of a post, or by words.
 *
 * Each function reports its failure. If several claims fit, it is CLI_NO, and
 * they are listed on standard error. Words or an address that name no claim
 * give CLI_USAGE. With --json, both also print an object (candidates.h). The
 * view must not be a batch's.
 */
#ifndef ASSAY_CLI_QUERY_RESOLVE_H
#define ASSAY_CLI_QUERY_RESOLVE_H

#include "../context.h"
#include "found.h"

/* For the help of commands that read, and of those that sign. */
#define CLI_RESOLVE_HELP                                                       \
    "To name the claim, give a few of its words, the address of the post or "  \
    "of the claim's page, or an id. If several claims fit, or your words "     \
    "deny the closest one or have another number or name, the claims are "     \
    "only listed. The exit code is then 1 if several fit, and 2 if none "      \
    "does; --json prints them."
#define CLI_RESOLVE_CERTAIN_HELP                                               \
    "CLAIM is an id, or something that only one claim has: its text, a piece " \
    "of it if the claim is your team's, or the address where it was said."

/* For commands that read. The id of a verdict, source or capture stands for its
 * claim, and words may be approximate. */
enum cli_exit cli_resolve_claim(struct cli_context *context,
                                struct store_view *view, const char *text,
                                struct assay_id *id_out);

/* The same for a command that says by itself how the claim was found. */
enum cli_exit cli_resolve_found(struct cli_context *context,
                                struct store_view *view, const char *text,
                                struct cli_found *found_out);

/* Like cli_resolve_claim, but an id stands for its own record, of any kind. */
enum cli_exit cli_resolve_record(struct cli_context *context,
                                 struct store_view *view, const char *text,
                                 struct assay_id *id_out);

/* For commands that sign for a team. Takes a claim's id or page, an address, or
 * words that stand in this order in the text of only one claim. A mere piece of
 * text must be of that team's claim, and keep its signs and negations. A
 * stranger's claim needs its id. */
enum cli_exit cli_resolve_certain(struct cli_context *context,
                                  struct store_view *view,
                                  const struct assay_id *team, const char *text,
                                  struct assay_id *id_out);

/* Moves a row to the claim that it is about, and reports nothing.
 * ASSAY_E_NOT_FOUND, and the errors of the view. */
ASSAY_MUST_CHECK
enum assay_err cli_resolve_subject(struct store_view *view,
                                   struct store_row *row);

#endif
