/* SPDX-License-Identifier: Apache-2.0 */
#include "desk_sync.h"

#include "../desk_nodes.h"
#include "../report.h"
#include "../terminal/term.h"
#include "../write/confirm.h"
#include "store/teams/restored.h"
#include "system/array.h"

#include <stdio.h>

static void add_unanswered(struct store_ledger *ledger, struct store_view *view,
                           const struct assay_id *team,
                           struct assay_buffer *list)
{
    struct store_restored_node missed = {.asking = STORE_NOT_TRIED};
    const bool may_lack = store_restored_may_lack(view);
    struct cli_desk_node node;

    while (may_lack && store_restored_next(view, &missed) == ASSAY_OK) {
        if (missed.asking == STORE_NOT_REACHED &&
            !cli_desk_nodes_have(list, &missed.key)) {
            cli_desk_node_describe(ledger, view, team, &missed.key, &node);
            SYSTEM_ARRAY_ADD(list, node);
        }
    }
}

static enum cli_exit list_others(struct cli_context *context,
                                 const struct assay_id *team,
                                 struct assay_buffer *list)
{
    struct store_view *view = NULL;
    enum cli_exit code = cli_context_view(context, STORE_NOW, &view);

    if (code == CLI_DONE) {
        cli_desk_nodes_list(context->ledger, view, team, list);
        add_unanswered(context->ledger, view, team, list);
        cli_desk_nodes_strike(list, &(struct assay_key){{0}});
        code = cli_context_err(
            context, list->has_failed ? ASSAY_E_NOMEM : store_view_err(view));
    }
    store_view_end(view);
    return code;
}

static void warn(const struct assay_buffer *list, const char *opening,
                 const char *advice)
{
    const struct cli_desk_node *nodes = system_array_items(list);

    cli_note("Warning: %s", opening);
    for (size_t i = 0; i < list->len / sizeof(*nodes); i++) {
        cli_note("  %s", nodes[i].label);
    }
    cli_note("Work of this key that is only there becomes invalid, and has to "
             "be signed again from the inbox. %s",
             advice);
}

bool cli_desk_has_other_nodes(struct cli_context *context,
                              const struct assay_id *team)
{
    struct assay_buffer list = {0};
    const bool has =
        list_others(context, team, &list) != CLI_DONE || list.len > 0;

    assay_buffer_clear(&list);
    return has;
}

enum cli_exit cli_desk_sync(struct cli_context *context,
                            const struct cli_args *args,
                            const struct assay_id *team, bool *is_whole_out)
{
    struct assay_buffer left = {0};
    enum cli_exit code = list_others(context, team, &left);

    if (code == CLI_DONE && left.len > 0) {
        if (cli_is_terminal(stderr)) {
            cli_note("Syncing with the desk's other nodes first.");
        }
        code = cli_desk_nodes_sync(context, args, &left);
    }
    const bool is_behind =
        code == CLI_DONE && store_restored_is_behind(context->ledger);

    *is_whole_out = left.len == 0 && !is_behind;
    if (code == CLI_DONE && left.len > 0) {
        warn(&left, "Assay could not sync with:",
             "To avoid that, let them sync first.");
    }
    if (is_behind) {
        cli_note("Warning: this ledger is from a backup, and may lack later "
                 "work of this key, which then becomes invalid. Its node "
                 "catches up when it runs.");
    }
    assay_buffer_clear(&left);
    return code == CLI_DONE && !*is_whole_out && cli_confirm_asks(args)
               ? cli_confirm_ask_that("Go on all the same")
               : code;
}

bool cli_desk_warn_unsynced(struct cli_context *context,
                            const struct assay_id *team, const char *advice)
{
    struct assay_buffer list = {0};
    const bool has =
        list_others(context, team, &list) == CLI_DONE && list.len > 0;

    if (has) {
        warn(&list, "this command has not synced with:", advice);
    }
    assay_buffer_clear(&list);
    return has;
}
