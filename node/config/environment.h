/* SPDX-License-Identifier: Apache-2.0 */
/*
 * environment.h - settings from variables. Each key of the table has one,
 * ASSAYD_SECTION_KEY, in capitals and with _ for -.
 */
#ifndef ASSAY_NODE_CONFIG_ENVIRONMENT_H
#define ASSAY_NODE_CONFIG_ENVIRONMENT_H

#include "config.h"

/* Sets the keys whose variables are set, even to nothing; a list replaces the
 * earlier one. ASSAY_E_MALFORMED with the fault and the variable's name in
 * name_out; ASSAY_E_NOMEM. */
ASSAY_MUST_CHECK
enum assay_err node_environment_add(struct node_config *config,
                                    char name_out[NODE_PATH_MAX],
                                    struct node_config_fault *fault_out);

/* Whether a name is that of a key's variable. */
bool node_environment_is_known(const char *name);

/* Prints a line for each variable that looks like a misspelt setting. */
void node_environment_warn(FILE *out, const char *program);

#endif
