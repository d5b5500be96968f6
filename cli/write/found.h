/* SPDX-License-Identifier: Apache-2.0 */
/*
 * found.h - makes a key and a team, for their own commands and for assay init.
 */
#ifndef ASSAY_CLI_WRITE_FOUND_H
#define ASSAY_CLI_WRITE_FOUND_H

#include "signer.h"
#include "team.h"

/* As cli_input_passphrase; sets nothing with --no-passphrase. */
enum cli_exit cli_found_passphrase(const struct cli_args *args,
                                   char **passphrase_out, size_t *len_out);

/* Prints the key's id. The ledger is open for writing. */
enum cli_exit cli_found_key(struct cli_context *context, const char *name,
                            struct assay_bytes passphrase,
                            struct store_key_info *info_out);

/* The same without the id. */
enum cli_exit cli_found_key_quietly(struct cli_context *context,
                                    const char *name,
                                    struct assay_bytes passphrase,
                                    struct store_key_info *info_out);

/* Makes the spare key, signs the draft, and prints the team's id. The signer is
 * unlocked. */
enum cli_exit cli_found_team(struct cli_context *context,
                             const struct cli_args *args,
                             const struct cli_signer *signer,
                             struct cli_builder *builder);

#endif
