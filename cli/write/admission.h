/* SPDX-License-Identifier: Apache-2.0 */
/*
 * admission.h - what the commands that admit members have in common. Whatever
 * fails was said.
 */
#ifndef ASSAY_CLI_WRITE_ADMISSION_H
#define ASSAY_CLI_WRITE_ADMISSION_H

#include "team_act.h"

struct cli_needs {
    char text[24];
};

/* "no sign-off", "1 sign-off", "2 sign-offs" and so on. */
struct cli_needs cli_admission_needs(uint32_t signoffs);

/* Prints the "assay team member" for an admission, as a line to be copied. */
enum cli_exit cli_admission_suggest(struct cli_context *context,
                                    const struct assay_id *team,
                                    const struct store_admission *admission);

/* Reads --role, and leaves *role_out if it is not given. */
enum cli_exit cli_admission_role(const struct cli_args *args,
                                 enum assay_role *role_out);

/* The sign-offs that the team's profile asks of new members. */
ASSAY_MUST_CHECK
enum assay_err cli_admission_signoffs(struct store_view *view,
                                      const struct assay_id *team,
                                      uint32_t *signoffs_out);

/* A plan for team_act.h, which also closes the key's request to join. */
void cli_admission_plan(void *admission, struct store_act *act,
                        const struct store_nodes_seen *seen);

#endif
