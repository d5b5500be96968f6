/* SPDX-License-Identifier: Apache-2.0 */
/*
 * whole.h - the commands endorse, publish and retract, for a whole import.
 */
#ifndef ASSAY_CLI_CHECKS_WHOLE_H
#define ASSAY_CLI_CHECKS_WHOLE_H

#include "../context.h"

enum cli_whole_action {
    CLI_WHOLE_ENDORSE,
    CLI_WHOLE_PUBLISH,
    CLI_WHOLE_RETRACT
};

typedef enum cli_exit (*cli_whole_other_fn)(struct cli_context *context,
                                            const struct cli_args *args);

/* Acts on the import that the first argument names; or else calls other. */
enum cli_exit cli_whole_run(struct cli_context *context,
                            const struct cli_args *args,
                            enum cli_whole_action action,
                            cli_whole_other_fn other);

#endif
