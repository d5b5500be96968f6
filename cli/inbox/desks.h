/* SPDX-License-Identifier: Apache-2.0 */
/*
 * desks.h - whose inbox a command reads: the desks of a ledger, and the members
 * whose keys are here.
 */
#ifndef ASSAY_CLI_INBOX_DESKS_H
#define ASSAY_CLI_INBOX_DESKS_H

#include "../context.h"
#include "present/inbox/rows.h"

struct cli_inbox_member {
    struct store_key_info key;
    struct assay_authority authority;
};

/* One desk's inbox. It must not move while it is open. */
struct cli_inbox {
    struct present_desk desk;
    struct present_inbox all; /* Of every member. */
    /* One for each grant. There are none on a server whose members keep their
     * keys in browsers. */
    struct cli_inbox_member *members;
    size_t member_count;
    struct present_taker taker; /* Without the member. */
    bool needs_key; /* A command has to name the member with --as. */
};

typedef enum cli_exit (*cli_inbox_fn)(void *context, struct cli_inbox *inbox);

/* Visits the inbox of each desk that --team and --as leave, until a visit
 * fails. The ledger must be open, without a view. */
enum cli_exit cli_inbox_each(struct cli_context *context, cli_inbox_fn visit,
                             void *visit_context);

/* The same with only the rows of invalid work, which takes less time. */
enum cli_exit cli_inbox_each_fallen(struct cli_context *context,
                                    cli_inbox_fn visit, void *visit_context);

/* The member here for whom an item waits, an editor if possible; or NULL. */
const struct cli_inbox_member *
cli_inbox_member_of(const struct cli_inbox *inbox,
                    const struct present_inbox_item *item);

/* Whether the item is listed: it waits for a member here, or no key is here. */
bool cli_inbox_lists(const struct cli_inbox *inbox,
                     const struct present_inbox_item *item);

/* Puts the rows, up to limit of each kind, and their counts into a desk's
 * object. */
void cli_inbox_put_rows(const struct cli_inbox *inbox,
                        struct present_rows *rows, size_t limit, json_t *desk);

#endif
