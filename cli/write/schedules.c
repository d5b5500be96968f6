/* SPDX-License-Identifier: Apache-2.0 */
#include "schedules.h"

#include "../desk_nodes.h"
#include "../report.h"
#include "formats/text/display.h"
#include "present/item_id.h"
#include "refusals.h"
#include "store/acts/servers.h"
#include "store/chain/wordings.h"
#include "store/desk/schedule.h"
#include "system/array.h"

#define ENDINGS                                                                \
    (STORE_HINT_CANCELLED | STORE_HINT_MOVED | STORE_HINT_NOT_CANCELLED)

static bool find_draft(struct store_act *act, struct store_target *draft_out)
{
    return store_item_find(store_act_view(act), &act->outcome.id,
                           &draft_out->row, &draft_out->item) == ASSAY_OK &&
           draft_out->item.is_waiting &&
           (draft_out->row.record.payload.kind == ASSAY_KIND_VERDICT ||
            draft_out->row.record.payload.kind == ASSAY_KIND_CLAIM);
}

/* The verdict that an act has approved or published. */
static bool find_released(struct store_act *act, struct store_row *row_out)
{
    struct store_view *view = store_act_view(act);
    struct store_row last;

    if (store_view_by_id(view, &act->outcome.id, &last) != ASSAY_OK) {
        return false;
    }
    const struct assay_payload *payload = &last.record.payload;

    for (size_t i = 0; i < payload->about_count; i++) {
        if ((payload->kind == ASSAY_KIND_ENDORSE ||
             payload->kind == ASSAY_KIND_PUBLISH) &&
            store_view_by_id(view, &payload->about[i].id, row_out) ==
                ASSAY_OK &&
            row_out->record.payload.kind == ASSAY_KIND_VERDICT) {
            return true;
        }
    }
    *row_out = last;
    return payload->kind == ASSAY_KIND_VERDICT ||
           payload->kind == ASSAY_KIND_CLAIM;
}

uint64_t cli_schedules_earlier_hour(struct store_act *act)
{
    struct store_schedule schedule;
    struct store_row row;

    return act->at_s == 0 && find_released(act, &row) &&
                   store_schedule_of_draft(store_act_view(act), &act->by.team,
                                           &row.record,
                                           &schedule) == ASSAY_OK &&
                   schedule.at_s > act->now_s
               ? schedule.at_s
               : 0;
}

void cli_schedules_warn(uint64_t at_s)
{
    char when[FMT_TIME_MAX];

    (void)fmt_time_rfc3339(at_s, when);
    cli_note("Warning: this publishes now what was scheduled for later. To "
             "keep that hour, add: --at %s",
             when);
}

void cli_schedules_tell_of_check(struct store_view *view,
                                 const struct store_teams *teams,
                                 const struct assay_id *claim)
{
    struct store_wordings wordings;
    struct store_schedule schedule;
    char id[ASSAY_ID_TEXT_MAX];
    char when[FMT_TIME_MAX];

    if (store_wordings_find(view, claim, STORE_FOR_DESK, &wordings) !=
        ASSAY_OK) {
        return;
    }
    for (size_t i = 0; i < wordings.all.count * teams->count; i++) {
        const struct assay_authority member = {
            .team = teams->ids[i % teams->count]};

        if (store_schedule_find(view, &wordings.all.claims[i / teams->count].id,
                                &member, &schedule) == ASSAY_OK &&
            schedule.state == STORE_SCHEDULE_SET) {
            fmt_time_words(schedule.at_s, when);
            fmt_id_short(ASSAY_ID_RECORD, schedule.id.hash, 0, id);
            cli_note("A draft of this check is scheduled for %s. "
                     "See: assay show %s",
                     when, id);
        }
    }
}

void cli_schedules_note(struct cli_context *context, struct store_act *act)
{
    struct cli_publishing *publishing = &context->publishing;
    struct store_target draft;

    if (act->schedule_lsn != 0) {
        publishing->at_s = act->at_s;
        publishing->must_send = true;
        publishing->team = act->by.team;
    }
    if ((act->outcome.hints & ENDINGS) == 0) {
        return;
    }
    publishing->hints = act->outcome.hints & ENDINGS;
    publishing->ended = act->outcome.ended;
    publishing->ended_s = act->outcome.ended_s;
    if (act->by.signoffs > 0 && cli_schedules_earlier_hour(act) != 0 &&
        find_draft(act, &draft)) {
        present_item_id(&draft.item, 0, publishing->again);
    }
}

void cli_schedules_tell(const struct cli_publishing *publishing)
{
    char id[ASSAY_ID_TEXT_MAX];
    char when[FMT_TIME_MAX];

    fmt_time_words(publishing->ended_s, when);
    fmt_id_short(ASSAY_ID_RECORD, publishing->ended.hash, 0, id);
    if ((publishing->hints & STORE_HINT_NOT_CANCELLED) != 0) {
        cli_note("Warning: the earlier version may still go out at %s, from a "
                 "computer that has not synced. You can't cancel that. Ask an "
                 "editor, who finds it in the inbox, to run: assay retract %s",
                 when, id);
    } else if (publishing->hints != 0 && publishing->at_s != 0) {
        cli_note("This replaces the schedule for %s.", when);
    } else if (publishing->hints != 0) {
        cli_note("The publication that was scheduled for %s is cancelled.",
                 when);
    }
    if (publishing->again[0] != '\0') {
        (void)fmt_time_rfc3339(publishing->ended_s, when);
        cli_note("To schedule the new version for the same hour, an editor "
                 "runs: assay endorse %s --at %s",
                 publishing->again, when);
    }
}

/* The servers that a command syncs with. */
struct sending {
    struct assay_buffer left; /* Of struct cli_desk_node; owned. */
    bool must_answer;         /* Not all of them are only remembered. */
    bool is_connected;        /* The node runs, and is connected to one. */
};

/* Without a running node, any that "assay sync" could dial is a server. A node
 * that is only remembered gets the plan if it answers, but may be a laptop that
 * is shut, so it need not. */
static enum cli_exit list_servers(struct cli_context *context,
                                  const struct assay_id *team,
                                  struct sending *sending)
{
    struct store_servers servers = {};
    struct store_view *view = nullptr;
    struct cli_desk_node node;
    enum cli_exit code = cli_context_view(context, STORE_NOW, &view);

    if (code == CLI_DONE) {
        code =
            cli_context_err(context, store_servers_read(view, team, &servers));
    }
    const struct store_server *list = system_array_items(&servers.list);

    for (size_t i = 0; i < servers.list.len / sizeof(*list); i++) {
        cli_desk_node_describe(context->ledger, view, team, &list[i].key,
                               &node);
        const bool is_dialled = store_servers_dials(&servers, &list[i]);

        if (!cli_desk_nodes_have(&sending->left, &node.key) &&
            (is_dialled ||
             (!servers.peers.is_running && node.place[0] != '\0'))) {
            SYSTEM_ARRAY_ADD(&sending->left, node);
            sending->must_answer |= is_dialled || !node.is_remembered;
        }
    }
    sending->is_connected =
        servers.peers.is_running && !store_servers_are_away(&servers);
    store_servers_clear(&servers);
    store_view_end(view);
    return code == CLI_DONE
               ? cli_context_err(context, assay_buffer_err(&sending->left))
               : code;
}

/* CLI_WAITING, without a word, if there are servers and none has synced. */
static enum cli_exit sync_with(struct cli_context *context,
                               const struct cli_args *args,
                               struct assay_buffer *left)
{
    const size_t len = left->len;
    const enum cli_exit code =
        len > 0 ? cli_desk_nodes_sync(context, args, left) : CLI_DONE;

    return code == CLI_DONE && len > 0 && left->len == len ? CLI_WAITING : code;
}

enum cli_exit cli_schedules_reach(struct cli_context *context,
                                  const struct cli_args *args,
                                  const struct assay_id *team)
{
    struct sending sending = {};
    enum cli_exit code = list_servers(context, team, &sending);

    if (code == CLI_DONE && sending.must_answer) {
        code = sync_with(context, args, &sending.left);
    }
    assay_buffer_clear(&sending.left);
    return code == CLI_WAITING ? cli_refusal_report(
                                     &(struct store_outcome){
                                         .refusal = STORE_REFUSAL_SERVER_AWAY},
                                     nullptr)
                               : code;
}

enum cli_exit cli_schedules_send(struct cli_context *context,
                                 const struct cli_args *args)
{
    const struct cli_publishing *publishing = &context->publishing;
    struct sending sending = {};

    if (!publishing->must_send) {
        return CLI_DONE;
    }
    enum cli_exit code = list_servers(context, &publishing->team, &sending);

    if (code == CLI_DONE) {
        code = sync_with(context, args, &sending.left);
    }
    assay_buffer_clear(&sending.left);
    if (code != CLI_WAITING) {
        return code;
    }
    if (sending.is_connected) {
        return CLI_DONE;
    }
    if (publishing->at_s == 0 || publishing->hints != 0) {
        cli_report("this is saved here, but has not reached the desk's server. "
                   "Until it does, the check may still go out as it was "
                   "scheduled. To send it: assay sync");
        return CLI_WAITING;
    }
    if (!sending.must_answer) {
        cli_note("No other node has the schedule yet. To publish it, run "
                 "assayd here, or send it: assay sync");
        return CLI_DONE;
    }
    cli_report("the schedule is saved here, but has not reached the desk's "
               "server, which has to publish it. To send it: assay sync");
    return CLI_ENVIRONMENT;
}
