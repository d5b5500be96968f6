/* SPDX-License-Identifier: Apache-2.0 */
/*
 * team_option.h - --team: who refuses it, and what it leaves of a list.
 */
#ifndef ASSAY_CLI_TEAM_OPTION_H
#define ASSAY_CLI_TEAM_OPTION_H

#include "context.h"

/* Refuses with CLI_USAGE if the command would seem to work for the team of
 * --team alone, and doesn't (enum cli_team_use). Leaves the ledger closed. */
enum cli_exit cli_team_option_check(struct cli_context *context,
                                    const struct cli_command *command);

/* The own team that --team names, else the only one.
 * Not CLI_DONE: the reason was said. */
enum cli_exit cli_team_option_desk(struct cli_context *context,
                                   struct store_view *view,
                                   struct assay_id *desk_out);

/* The team that a list is limited to, if any. */
struct cli_team_filter {
    bool is_set;
    struct assay_id team;
};

/* Reads --team, with the errors of cli_context_team. */
enum cli_exit cli_team_filter_read(const struct cli_context *context,
                                   struct store_view *view,
                                   struct cli_team_filter *filter_out);

/* Whether a record belongs in the list. The view's errors. */
ASSAY_MUST_CHECK
enum assay_err cli_team_filter_passes(const struct cli_team_filter *filter,
                                      struct store_view *view,
                                      const struct assay_record *record,
                                      bool *passes_out);

#endif
