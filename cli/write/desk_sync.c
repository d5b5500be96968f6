/* SPDX-License-Identifier: Apache-2.0 */
#include "desk_sync.h"

#include "../desk_nodes.h"
#include "../report.h"
#include "../terminal/term.h"
#include "store/keys/node_key.h"
#include "store/teams/peer_state.h"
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
                                 const struct assay_id *team, bool with_missed,
                                 struct assay_buffer *list)
{
    struct store_view *view = NULL;
    enum cli_exit code = cli_context_view(context, STORE_NOW, &view);

    if (code == CLI_DONE) {
        cli_desk_nodes_list(context->ledger, view, team, list);
        if (with_missed) {
            add_unanswered(context->ledger, view, team, list);
        }
        cli_desk_nodes_strike(list, &(struct assay_key){{0}});
        code = cli_context_err(
            context, list->has_failed ? ASSAY_E_NOMEM : store_view_err(view));
    }
    store_view_end(view);
    return code;
}

static void note_unreached(struct cli_context *context,
                           const struct assay_key *node)
{
    assay_buffer_add(&context->effect.unreached,
                     (struct assay_bytes){node->bytes, ASSAY_KEY_SIZE});
}

static bool is_node_running(const struct cli_context *context)
{
    struct store_peer_states states = {};
    const bool is_running =
        store_peer_states_read(context->ledger, &states) == ASSAY_OK &&
        states.is_running;

    store_peer_states_clear(&states);
    return is_running;
}

bool cli_desk_has_other_nodes(struct cli_context *context,
                              const struct assay_id *team)
{
    struct assay_buffer list = {0};
    const bool has =
        list_others(context, team, true, &list) != CLI_DONE || list.len > 0;

    assay_buffer_clear(&list);
    return has;
}

enum cli_exit cli_desk_sync(struct cli_context *context,
                            const struct cli_args *args,
                            const struct assay_id *team)
{
    struct assay_buffer left = {0};
    struct store_key_info own;
    enum cli_exit code = list_others(context, team, true, &left);

    if (code == CLI_DONE && left.len > 0) {
        if (cli_is_terminal(stderr)) {
            cli_note("Syncing with the desk's other nodes first.");
        }
        code = cli_desk_nodes_sync(context, args, &left);
    }
    const struct cli_desk_node *nodes = system_array_items(&left);

    for (size_t i = 0; i < left.len / sizeof(*nodes); i++) {
        note_unreached(context, &nodes[i].key);
    }
    if (code == CLI_DONE && store_restored_is_behind(context->ledger) &&
        store_node_key_find(context->ledger, &own) == ASSAY_OK) {
        cli_note(
            "This ledger is from a backup, and its node has not caught up.");
        note_unreached(context, &own.key);
    }
    assay_buffer_clear(&left);
    return code == CLI_DONE
               ? cli_context_err(context,
                                 assay_buffer_err(&context->effect.unreached))
               : code;
}

enum cli_exit cli_desk_send(struct cli_context *context,
                            const struct cli_args *args,
                            const struct assay_id *team)
{
    struct assay_buffer left = {0};
    enum cli_exit code = list_others(context, team, false, &left);
    const size_t all_len = left.len;

    if (code == CLI_DONE && all_len > 0) {
        code = cli_desk_nodes_sync(context, args, &left);
    }
    const struct cli_desk_node *nodes = system_array_items(&left);

    if (code == CLI_DONE && all_len > 0 && left.len == all_len &&
        !is_node_running(context)) {
        cli_report(
            "this is saved here, but no other node of the desk has taken "
            "it. Until they do, the old grant still works on:");
        for (size_t i = 0; i < left.len / sizeof(*nodes); i++) {
            cli_note("  %s", nodes[i].label);
        }
        cli_note(
            "Start assayd, or sync with one of them. See: assay help sync");
        code = CLI_WAITING;
    }
    assay_buffer_clear(&left);
    return code;
}
