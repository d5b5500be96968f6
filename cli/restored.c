/* SPDX-License-Identifier: Apache-2.0 */
#include "restored.h"

#include "formats/text/display.h"
#include "interrupt.h"
#include "report.h"
#include "store/desk/move.h"
#include "store/desk/schedule.h"
#include "store/erasure/takedown_notes.h"
#include "store/lists.h"
#include "store/teams/follows.h"
#include "store/teams/former.h"
#include "store/teams/hosted.h"
#include "store/teams/known_nodes.h"
#include "store/teams/peer_state.h"
#include "store/teams/restored.h"

#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

/* A little longer than a node waits for its peers. */
#define WAIT_MAX_S 960

/* NULL if the ledger can't be read, which the command itself reports. */
static struct store_view *view_of(const struct cli_context *context)
{
    struct store_view *view = NULL;

    if (context->ledger == NULL ||
        store_view_begin(context->ledger, STORE_NOW, &view) != ASSAY_OK) {
        return NULL;
    }
    return view;
}

static bool has_running_node(struct store_ledger *ledger)
{
    struct store_peer_states states = {.is_running = false};
    const bool is_running =
        store_peer_states_read(ledger, &states) == ASSAY_OK &&
        states.is_running;

    store_peer_states_clear(&states);
    return is_running;
}

static bool is_catching_up(struct store_ledger *ledger)
{
    return store_restored_is_behind(ledger) && has_running_node(ledger);
}

enum cli_exit cli_restored_mark_if_new(struct cli_context *context)
{
    const bool is_running = has_running_node(context->ledger);
    struct store_batch *batch = NULL;
    enum cli_exit code = cli_context_batch(context, &batch);

    if (code == CLI_DONE && !is_running &&
        store_view_last_lsn(store_batch_view(batch)) == 0) {
        code = cli_context_err(context, store_restored_mark(batch));
    }
    return cli_context_batch_end(context, batch, code);
}

void cli_restored_wait(const struct cli_context *context)
{
    if (context->ledger == NULL) {
        return;
    }
    for (int waited_s = 0; waited_s < WAIT_MAX_S && !cli_interrupt_has_come() &&
                           is_catching_up(context->ledger);
         waited_s++) {
        if (waited_s == 0) {
            cli_note("Waiting for the node to catch up after its restore. To "
                     "stop waiting: assay resume");
        }
        (void)sleep(1);
    }
}

/* Only the node knows the peers in its configuration. */
static bool has_met_peers(struct store_ledger *ledger)
{
    struct store_peer_states states = {.is_running = false};
    const bool has_met =
        store_peer_states_read(ledger, &states) == ASSAY_OK && states.count > 0;

    store_peer_states_clear(&states);
    return has_met;
}

static bool asks_former_partners(struct store_view *view)
{
    struct store_former_state state = {.is_unasked = false};

    while (!store_former_settings(view).is_off &&
           store_former_state_next(view, &state) == ASSAY_OK) {
        if (state.is_shown && !state.is_unasked) {
            return true;
        }
    }
    return false;
}

bool cli_restored_awaits_peers(const struct cli_context *context)
{
    struct store_view *view = view_of(context);
    struct store_known_nodes nodes = {NULL, 0};
    const bool awaits =
        view != NULL && store_restored_state(view) == STORE_BEHIND &&
        (store_known_nodes_find(context->ledger, view, &nodes) != ASSAY_OK ||
         nodes.count > 0 || asks_former_partners(view) ||
         has_met_peers(context->ledger));

    free(nodes.list);
    store_view_end(view);
    return awaits;
}

void cli_restored_warn(const struct cli_context *context)
{
    struct store_view *view = view_of(context);

    if (view != NULL && store_restored_state(view) == STORE_BEHIND) {
        cli_note("This ledger is from a backup, and may still have what was "
                 "retracted, taken down or erased since. Its node catches up "
                 "when it runs. If nothing is missing: assay resume");
    }
    store_view_end(view);
}

void cli_restored_tell_hours(const struct cli_context *context)
{
    const struct store_list_query query = {.list = STORE_LIST_KIND,
                                           .kind = ASSAY_KIND_SCHEDULE};
    struct store_view *view = view_of(context);
    struct store_schedule schedule;
    struct store_row row;
    char when[FMT_TIME_MAX];
    char id[ASSAY_ID_TEXT_MAX];
    uint64_t lsn = 0;
    size_t count = 0;

    while (view != NULL &&
           store_list_next(view, &query, &lsn, &row) == ASSAY_OK) {
        if (store_schedule_of(view, &row, &schedule) != ASSAY_OK ||
            !schedule.is_restored) {
            continue;
        }
        if (count++ == 0) {
            cli_note(
                "These scheduled publications may have been cancelled after "
                "the backup, so nothing goes out at them. To confirm one, an "
                "editor cancels it and sets it anew. See: assay list waiting");
        }
        fmt_time_words(schedule.at_s, when);
        fmt_id_short(ASSAY_ID_RECORD, schedule.id.hash, 0, id);
        (void)fprintf(stderr, "  %s  %s\n", id, when);
    }
    store_view_end(view);
}

void cli_restored_tell_members(const struct cli_context *context)
{
    struct store_view *view = view_of(context);
    struct store_teams desks = {NULL, 0};

    if (view != NULL &&
        store_own_teams(context->ledger, view, &desks) == ASSAY_OK &&
        desks.count > 0) {
        cli_note(
            "If you have removed a member or a desk node since the backup, "
            "repeat that removal unless another node has it. Otherwise "
            "they get your drafts again. A colleague who has joined since "
            "may need a new link. To see who is in the desk: assay desk list");
    }
    store_teams_clear(&desks);
    store_view_end(view);
}

void cli_restored_tell_moves(const struct cli_context *context)
{
    struct store_view *view = view_of(context);
    struct assay_id team = {{0}};
    struct store_move move;
    char id[ASSAY_ID_TEXT_MAX];

    while (view != NULL && store_hosted_next(view, &team) == ASSAY_OK) {
        if (store_move_find(view, &team, &move) == ASSAY_OK &&
            move.is_restored) {
            fmt_id_short(ASSAY_ID_TEAM, team.hash, 0, id);
            cli_note("The move of %s may have been stopped after the backup, "
                     "so it is on hold. Ask an editor to stop it in the desk "
                     "app. The move can then be started again.",
                     id);
        }
    }
    store_view_end(view);
}

/* Whether the list knows of a retraction that this ledger lacks. */
static bool lacks_retraction(struct store_view *view,
                             const struct store_erasures *list)
{
    struct store_erased entry;
    struct store_row row;

    for (size_t at = 0; store_erasures_next(list, &at, &entry);) {
        if (entry.has_by &&
            store_view_by_id(view, &entry.by, &row) == ASSAY_E_NOT_FOUND) {
            return true;
        }
    }
    return false;
}

void cli_restored_tell_takedowns(const struct cli_context *context,
                                 const struct store_erasures *list)
{
    struct store_view *view = view_of(context);
    struct store_erased note;
    struct store_row row;
    struct store_stand_in stand_in;
    char id[ASSAY_ID_TEXT_MAX];
    size_t count = 0;

    for (size_t at = 0;
         view != NULL && store_erasures_next(list, &at, &note);) {
        if (!store_takedown_notes_read(view, &note, &stand_in)) {
            continue;
        }
        if (count++ == 0) {
            cli_note("This ledger lacks the takedowns of these records, so the "
                     "list hides them until those arrive. To show one "
                     "again: assay hide RECORD --undo --all");
        }
        const bool is_held =
            store_view_by_id(view, &stand_in.record, &row) == ASSAY_OK;

        assay_id_format(
            assay_id_type_of_kind(is_held ? row.record.payload.kind : 0),
            stand_in.record.hash, id);
        (void)fprintf(stderr, "  %s\n", id);
    }
    if (view != NULL && lacks_retraction(view, list)) {
        cli_note("A list of erasures removes the original texts, but doesn't "
                 "contain the blacked-out copies that replace them. If you "
                 "have the newer ledger, run assay export --all --captures "
                 "there, and import that file here.");
    }
    store_view_end(view);
}
