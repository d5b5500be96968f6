/* SPDX-License-Identifier: Apache-2.0 */
/*
 * steps.h - the commands that deal with an item of the inbox, for people.
 */
#ifndef ASSAY_CLI_RENDER_STEPS_H
#define ASSAY_CLI_RENDER_STEPS_H

#include "paging.h"
#include "present/inbox/steps.h"

/* Writes a list from present_inbox_steps. */
void cli_steps_put(struct cli_term *term, const json_t *steps);

/* Adds to a list's last entry what the inbox says of it, after a label. */
void cli_steps_advise(struct cli_page *page, const char *label,
                      const struct present_inbox_item *item);

#endif
