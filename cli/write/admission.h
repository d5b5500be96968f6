/* SPDX-License-Identifier: Apache-2.0 */
/*
 * admission.h - what the commands that admit members have in common. Whatever
 * fails was said.
 */
#ifndef ASSAY_CLI_WRITE_ADMISSION_H
#define ASSAY_CLI_WRITE_ADMISSION_H

#include "signer.h"
#include "store/acts/admit.h"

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

/* Unlocks the root key, signs, closes the key's request to join, and prints the
 * id of the membership. */
enum cli_exit cli_admission_write(struct cli_context *context,
                                  struct cli_signer *root,
                                  const struct store_admission *admission);

/* Names the members whose sign-offs differ from the team's new rule, each with
 * the command that applies the rule to them. */
enum cli_exit cli_admission_tell_unbound(struct cli_context *context,
                                         const struct cli_signer *root,
                                         uint32_t signoffs);

#endif
