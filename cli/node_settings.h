/* SPDX-License-Identifier: Apache-2.0 */
/*
 * node_settings.h - reads a value from the service's settings. The node checks
 * them; a file that can't be read is skipped here.
 */
#ifndef ASSAY_CLI_NODE_SETTINGS_H
#define ASSAY_CLI_NODE_SETTINGS_H

#include "command.h"
#include "protocol/buffer.h"

struct cli_node_setting {
    const char *section;
    const char *key;
    const char
        *file; /* NULL: the last of the service's files that has the key. */
};

/* Fills an empty buffer with a string, which the caller clears. It is empty if
 * the key is not set. The lines of a list are joined with spaces. */
enum cli_exit cli_node_setting_read(struct cli_node_setting setting,
                                    struct assay_buffer *value);

#endif
