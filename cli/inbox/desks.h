/* SPDX-License-Identifier: Apache-2.0 */
/*
 * desks.h - whose inbox a command reads: the desks of a ledger, and the members
 * whose keys are here.
 */
#ifndef ASSAY_CLI_INBOX_DESKS_H
#define ASSAY_CLI_INBOX_DESKS_H

#include "../context.h"
#include "web/desk/inbox.h"

struct cli_inbox_member {
    struct store_key_info key;
    struct assay_authority authority;
};

/* One desk's inbox. It must not move while it is open. */
struct cli_inbox {
    struct present_room room;
    struct web_request request;
    struct web_desk_call call;
    struct web_inbox all; /* Of every member. */
    /* One for each grant. There are none on a server whose members keep their
     * keys in browsers. */
    struct cli_inbox_member *members;
    size_t member_count;
    const char *ledger_option; /* For suggested commands; may be NULL. */
    bool needs_team;           /* A command has to name the desk with --team, */
    bool needs_key;            /* and the member with --as. */
};

typedef enum cli_exit (*cli_inbox_fn)(void *context, struct cli_inbox *inbox);

/* Visits the inbox of each desk that --team and --as leave, until a visit
 * fails. The ledger must be open, without a view. */
enum cli_exit cli_inbox_each(struct cli_context *context, cli_inbox_fn visit,
                             void *visit_context);

/* The member here for whom an item waits, an editor if possible; or NULL. */
const struct cli_inbox_member *
cli_inbox_member_of(const struct cli_inbox *inbox,
                    const struct web_inbox_item *item);

/* Whether the item is listed: it waits for a member here, or no key is here. */
bool cli_inbox_lists(const struct cli_inbox *inbox,
                     const struct web_inbox_item *item);

#endif
