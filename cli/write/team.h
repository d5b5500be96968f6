/* SPDX-License-Identifier: Apache-2.0 */
/*
 * team.h - what the commands about teams have in common.
 */
#ifndef ASSAY_CLI_WRITE_TEAM_H
#define ASSAY_CLI_WRITE_TEAM_H

#include "../args.h"
#include "../context.h"
#include "record_builder.h"
#include "store/teams/profile.h"

/* Reads --signoffs; *is_given_out says whether it was given. False: it is no
 * number that a grant may hold, and that was said. */
bool cli_team_signoffs(const struct cli_args *args, bool *is_given_out,
                       uint32_t *signoffs_out);

/* Begins a draft whose body is a profile, and checks that. Not CLI_DONE: what
 * is wrong with it was said. */
enum cli_exit cli_team_draft(const struct assay_profile *profile,
                             enum assay_kind kind,
                             struct cli_builder *draft_out);

/* Writes a record whose body is a salt and a text (NULL: none) into a batch. */
enum cli_exit cli_team_put_note(struct cli_context *context,
                                struct store_batch *batch,
                                const struct cli_signer *signer,
                                struct store_draft *draft, const char *text,
                                struct assay_id *id_out);

/* Reads a whole key1..., or the name of a key that is held here, or else that
 * of a member. */
enum cli_exit cli_team_read_key(struct cli_context *context,
                                struct store_view *view,
                                const struct assay_id *team, const char *text,
                                struct assay_key *key_out);

#endif
