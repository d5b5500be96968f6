/* SPDX-License-Identifier: Apache-2.0 */
/*
 * profile.h - what a person says of a team: the options that founding one and
 * changing its profile have in common.
 */
#ifndef ASSAY_CLI_WRITE_PROFILE_H
#define ASSAY_CLI_WRITE_PROFILE_H

#include "../args.h"
#include "../command.h"

#include "protocol/kinds/team.h"

/* The bit of a profile's unset for a value of --unset; 0 for any other. */
uint32_t cli_profile_unset_bit(const char *option);

/* Fills a profile, all zeros before, from --name, --url, --contact, --lang and
 * --signoffs; its texts borrow from args. CLI_USAGE, with the option named on
 * standard error, where one has not its form. */
enum cli_exit cli_profile_options(const struct cli_args *args,
                                  struct assay_profile *profile);

#endif
