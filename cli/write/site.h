/* SPDX-License-Identifier: Apache-2.0 */
/*
 * site.h - the options that give a team's reading room its name, colour and
 * logo.
 */
#ifndef ASSAY_CLI_WRITE_SITE_H
#define ASSAY_CLI_WRITE_SITE_H

#include "record_builder.h"

bool cli_site_is_given(const struct cli_args *args);

/* Builds a profile with the team's site, changed as the options say. It has
 * nothing else, so that no proof needs the logo. Reports errors. */
enum cli_exit cli_site_draft(struct cli_context *context,
                             const struct cli_args *args,
                             const struct assay_id *team,
                             struct cli_builder *draft_out);

#endif
