/* SPDX-License-Identifier: Apache-2.0 */
/*
 * team_texts.h - the options --about, --method and --corrections.
 */
#ifndef ASSAY_CLI_WRITE_TEAM_TEXTS_H
#define ASSAY_CLI_WRITE_TEAM_TEXTS_H

#include "protocol/kinds/team_texts.h"
#include "signer.h"

bool cli_team_texts_are_given(const struct cli_args *args);

/* The texts borrow from args. Errors as cli_builder_option's. */
enum cli_exit cli_team_texts_read(const struct cli_args *args,
                                  struct assay_team_texts *texts_out);

#endif
