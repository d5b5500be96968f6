/* SPDX-License-Identifier: Apache-2.0 */
/*
 * cited.h - the jobs of "assay cited". ../commands/cmd_cited.c has checked that
 * the options fit the job.
 */
#ifndef ASSAY_CLI_CITED_CITED_H
#define ASSAY_CLI_CITED_CITED_H

#include "../context.h"
#include "search/cited/cited.h"

/* Ranks the cited pages or sites, or lists the verdicts that rest on one. */
enum cli_exit cli_cited_list(struct cli_context *context,
                             const struct cli_args *args);

/* Lists and notices don't follow a move, so this names the page's address
 * before or after it. The desk may be NULL. */
void cli_cited_tell_moves(struct store_view *view, const struct assay_id *desk,
                          const struct search_cited *page);

/* Signs a notice about the page at the first argument. */
enum cli_exit cli_cited_notice(struct cli_context *context,
                               const struct cli_args *args);

/* Looks again at the sources of the desk's published checks. */
enum cli_exit cli_cited_revisit(struct cli_context *context,
                                const struct cli_args *args);

#endif
