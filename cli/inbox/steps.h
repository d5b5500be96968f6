/* SPDX-License-Identifier: Apache-2.0 */
/*
 * steps.h - the commands that deal with an item of the inbox. A new kind of
 * item needs a row in steps.c.
 */
#ifndef ASSAY_CLI_INBOX_STEPS_H
#define ASSAY_CLI_INBOX_STEPS_H

#include "desks.h"

/* Returns a list of objects with "purpose" and "command". */
json_t *cli_inbox_steps(struct cli_inbox *inbox,
                        const struct web_inbox_item *item);

#endif
