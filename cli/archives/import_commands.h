/* SPDX-License-Identifier: Apache-2.0 */
/*
 * import_commands.h - the commands endorse, publish and retract, for a whole
 * import.
 */
#ifndef ASSAY_CLI_ARCHIVES_IMPORT_COMMANDS_H
#define ASSAY_CLI_ARCHIVES_IMPORT_COMMANDS_H

#include "../write/signer.h"

enum cli_import_action {
    CLI_IMPORT_ENDORSE,
    CLI_IMPORT_PUBLISH,
    CLI_IMPORT_RETRACT
};

/* What is to be done with an import. */
struct cli_whole {
    enum cli_import_action action;
    struct assay_id import;
    struct cli_signer signer;
    const char *text; /* The note or the reason; may be NULL. */
    bool takes_all;
    bool erases;
};

/* Says so if the signer may not do it. */
enum cli_exit cli_whole_check(struct cli_context *context,
                              const struct cli_whole *whole);

/* Does it, with a signer that is unlocked. */
enum cli_exit cli_whole_act(struct cli_context *context,
                            const struct cli_whole *whole);

typedef enum cli_exit (*cli_import_other_fn)(struct cli_context *context,
                                             const struct cli_args *args);

/* Acts on the import that the first argument names; or else calls other. */
enum cli_exit cli_whole_run(struct cli_context *context,
                            const struct cli_args *args,
                            enum cli_import_action action,
                            cli_import_other_fn other);

#endif
