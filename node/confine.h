/* SPDX-License-Identifier: Apache-2.0 */
/*
 * confine.h - says what a node may touch, and what its launcher may do for it.
 */
#ifndef ASSAY_NODE_CONFINE_H
#define ASSAY_NODE_CONFINE_H

#include "options.h"
#include "system/confinement.h"

/* Starts the launcher and confines this process, which has one thread and has
 * read no key yet. Call system_launcher_stop at the end. ASSAY_E_NOMEM. */
ASSAY_MUST_CHECK
enum assay_err node_confine(const struct node_options *options,
                            const struct node_config *config,
                            struct system_confinement *confinement_out);

#endif
