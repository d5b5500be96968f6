/* SPDX-License-Identifier: Apache-2.0 */
/*
 * domain.h - a server's host name, as people type it.
 */
#ifndef ASSAY_CLI_SETUP_DOMAIN_H
#define ASSAY_CLI_SETUP_DOMAIN_H

#include "../command.h"

/* With "url = https://" it has to fit a line of the configuration. */
#define CLI_DOMAIN_MAX 180

/* Gives the name in lower-case ASCII, with nothing but letters, digits, dots
 * and hyphens. Otherwise it says what is wrong. */
enum cli_exit cli_domain_read(const char *typed,
                              char name_out[CLI_DOMAIN_MAX + 1]);

#endif
