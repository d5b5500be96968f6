/* SPDX-License-Identifier: Apache-2.0 */
/*
 * verify_team.h - what assay verify says of a desk's proof that is sound.
 */
#ifndef ASSAY_CLI_VERIFY_VERIFY_TEAM_H
#define ASSAY_CLI_VERIFY_VERIFY_TEAM_H

#include "protocol/proof/team_proof.h"
#include "verify.h"

/* CLI_USAGE if args ask for a second opinion, which only a claim can get. */
enum cli_exit cli_verify_team(const struct assay_team_proof *proof,
                              const struct cli_args *args, bool is_json);

#endif
