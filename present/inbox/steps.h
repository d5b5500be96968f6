/* SPDX-License-Identifier: Apache-2.0 */
/*
 * steps.h - what deals with an item of the inbox: commands at a terminal, and
 * controls in the desk app.
 */
#ifndef ASSAY_PRESENT_INBOX_STEPS_H
#define ASSAY_PRESENT_INBOX_STEPS_H

#include "formats/text/json_writer.h"
#include "inbox.h"

/* Who takes the steps, and where. Each pointer may be NULL. */
struct present_taker {
    const struct assay_authority *member;
    bool is_in_app;
    /* What a command has to name, with --team, --ledger and --as. */
    bool names_team;
    const char *ledger;
    const char *key_name;
};

/* Returns a list of objects with "purpose" and "command", or in the app with
 * "control", "route" and "publishes". */
json_t *present_inbox_steps(struct fmt_doc *doc,
                            const struct present_desk *desk,
                            const struct present_inbox_item *item,
                            const struct present_taker *taker);

#endif
