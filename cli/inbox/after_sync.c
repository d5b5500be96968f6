/* SPDX-License-Identifier: Apache-2.0 */
#include "after_sync.h"

#include "../optional_ledger.h"
#include "../report.h"
#include "../write/sign_again.h"
#include "desks.h"
#include "store/chain/item.h"
#include "store/keys/node_key.h"
#include "store/teams/grants.h"
#include "store/teams/known_nodes.h"

#include <stdio.h>

/* Only the inbox knows which rows were dismissed. */
static enum cli_exit count_fallen(void *context, struct cli_inbox *inbox)
{
    size_t *count = context;

    for (size_t i = 0; i < inbox->all.count; i++) {
        *count += inbox->all.items[i].kind == PRESENT_INBOX_FALLEN &&
                  cli_inbox_lists(inbox, &inbox->all.items[i]);
    }
    return CLI_DONE;
}

static void tell_if_outside(struct store_ledger *ledger)
{
    struct store_teams desks = {NULL, 0};
    struct store_view *view = NULL;
    struct store_key_info node;

    if (store_node_key_find(ledger, &node) != ASSAY_OK ||
        store_view_begin(ledger, STORE_NOW, &view) != ASSAY_OK ||
        store_own_teams(ledger, view, &desks) != ASSAY_OK) {
        desks.count = 0;
    }
    for (size_t i = 0; i < desks.count; i++) {
        const struct assay_bytes name = store_team_name(view, &desks.ids[i]);

        if (store_known_nodes_was_removed(view, &desks.ids[i], &node.key)) {
            cli_note(
                "This ledger is no longer a desk node of %.*s, so drafts "
                "neither reach nor leave it. If it should be one, a member "
                "runs here: assay desk add",
                (int)name.len, name.len > 0 ? (const char *)name.data : "");
        }
    }
    store_teams_clear(&desks);
    store_view_end(view);
}

bool cli_after_sync(const struct cli_context *context)
{
    struct cli_context own = {.ledger_option = context->ledger_option,
                              .ledger = cli_optional_ledger_write(context),
                              .now_s = context->now_s};
    size_t count = 0;

    if (own.ledger == NULL) {
        return false;
    }
    (void)fflush(stdout);
    const struct cli_signed_again result = cli_sign_own_again(&own);

    if (result.draft_count > 0) {
        cli_note(
            "Your terms had changed, which made %zu piece%s of your work "
            "invalid. Assay has signed %s again, as drafts. See: assay list "
            "waiting",
            result.draft_count, result.draft_count == 1 ? "" : "s",
            result.draft_count == 1 ? "its records" : "their records");
    }
    if (result.has_more) {
        (void)cli_inbox_each_fallen(&own, count_fallen, &count);
    }
    if (count > 0) {
        cli_note("Some work has become invalid, and counts only once it is "
                 "signed again. See: assay inbox");
    }
    tell_if_outside(own.ledger);
    store_ledger_close(own.ledger);
    return result.draft_count > 0;
}
