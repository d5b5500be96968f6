/* SPDX-License-Identifier: Apache-2.0 */
#include "monitor_network.h"

#include "formats/text/shell.h"
#include "present/desk/follows.h"
#include "store/chain/item.h"
#include "store/teams/dialled.h"
#include "store/teams/hosted.h"
#include "store/teams/known_nodes.h"
#include "store/teams/peer_state.h"
#include "store/teams/separations.h"
#include "store/url/split.h"
#include "system/array.h"
#include "workflow/website/website.h"

#include <stdio.h>
#include <stdlib.h>

/* How a state's text begins if either side has refused a record. */
#define INVALID_WHY "invalid"
#define PEER_WHY "peer: "

/* What is known of the connections to some nodes. */
struct reach {
    bool is_connected;
    bool is_here; /* One of them is this node. */
    bool has_failed;
    bool is_outdated;
    struct store_peer_state state; /* The failed one that was heard last. */
};

/* The alliance whose ties are being walked. */
struct alliance {
    struct assay_id keeper;
    bool has_desk; /* Else the desk only waits to be admitted. */
    struct reach reach;
};

struct survey {
    const struct node_monitor *monitor;
    struct store_ledger *ledger;
    struct store_view *view;
    struct store_peer_states states;
    uint64_t now_s;
    struct assay_id desk;
    struct alliance alliance;
    struct workflow_conditions found[WORKFLOW_CONDITION_COUNT];
    struct present_follow *follows;
    size_t follow_count;
};

/* Without memory, a condition waits for the next run. */
static void add(struct workflow_conditions *conditions,
                const struct workflow_condition *condition)
{
    const enum assay_err err =
        SYSTEM_ARRAY_PUSH(conditions->list, conditions->count, condition);

    (void)err;
}

static const char *words_of(const struct store_peer_state *state)
{
    return (const char *)store_peer_text_plain(assay_bytes_of(state->text))
        .data;
}

/* The time counts from the last contact, so that a restart doesn't reset it. */
static struct workflow_condition away(const struct survey *survey,
                                      const struct store_peer_state *state)
{
    struct workflow_condition condition = {
        .since_s = state->heard_s != 0 ? state->heard_s : survey->now_s};

    (void)snprintf(condition.detail, sizeof(condition.detail), "%s",
                   state->reason == STORE_PEER_OUTDATED ? "" : words_of(state));
    return condition;
}

/* Before its first dial has ended, nothing is known of a node. An outdated one
 * has a condition of its own. */
static bool has_failed(const struct store_peer_state *state)
{
    return state->reason != STORE_PEER_CONNECTED &&
           state->reason != STORE_PEER_NEVER_TRIED &&
           state->reason != STORE_PEER_NOT_RUNNING &&
           state->reason != STORE_PEER_OUTDATED;
}

static void add_node(struct survey *survey, enum workflow_condition_kind kind,
                     const struct store_peer_state *state)
{
    struct workflow_condition condition = away(survey, state);

    assay_id_format(ASSAY_ID_NODE, state->node.bytes, condition.subject);
    add(&survey->found[kind], &condition);
}

static void look_at_peers(struct survey *survey)
{
    const struct node_monitor *monitor = survey->monitor;

    for (size_t i = 0; i < monitor->peer_count; i++) {
        const struct store_peer_state state =
            store_peer_states_get(&survey->states, &monitor->peers[i]);

        if (has_failed(&state)) {
            add_node(survey, WORKFLOW_PEER_AWAY, &state);
        }
    }
    for (size_t i = 0; i < survey->states.count; i++) {
        if (survey->states.list[i].reason == STORE_PEER_OUTDATED) {
            add_node(survey, WORKFLOW_PEER_OUTDATED, &survey->states.list[i]);
        }
    }
}

/* A mirror dials this node, so no attempt fails here. One that has not called
 * since the start is not to blame for the time that this node was off. */
static void look_at_mirrors(struct survey *survey)
{
    const struct node_monitor *monitor = survey->monitor;

    for (size_t i = 0; i < monitor->mirror_count; i++) {
        struct store_peer_state state =
            store_peer_states_get(&survey->states, &monitor->mirrors[i]);

        if (state.reason == STORE_PEER_NEVER_TRIED) {
            state.heard_s = 0;
        }
        if (state.reason == STORE_PEER_NEVER_TRIED || has_failed(&state)) {
            add_node(survey, WORKFLOW_MIRROR_AWAY, &state);
        }
    }
}

/* A desk without a server's address is on a laptop, which may well be off. */
static void note_node(const struct survey *survey,
                      const struct store_known_node *node, struct reach *reach)
{
    const struct store_peer_state state =
        store_peer_states_get(&survey->states, &node->key);

    if (assay_key_equal(&node->key, &survey->monitor->own)) {
        reach->is_here = true;
    } else if (state.reason == STORE_PEER_CONNECTED) {
        reach->is_connected = true;
    } else if (state.reason == STORE_PEER_OUTDATED) {
        reach->is_outdated = true;
    } else if (node->address[0] != '\0' && has_failed(&state) &&
               (!reach->has_failed || state.heard_s > reach->state.heard_s)) {
        reach->has_failed = true;
        reach->state = state;
    }
}

static enum assay_err note_tie(const struct survey *survey,
                               const struct store_tie *tie, struct reach *reach)
{
    struct store_known_nodes nodes = {NULL, 0};
    const enum assay_err err = store_known_nodes_add(survey->view, tie, &nodes);

    for (size_t i = 0; err == ASSAY_OK && i < nodes.count; i++) {
        note_node(survey, &nodes.list[i], reach);
    }
    free(nodes.list);
    return err;
}

/* Adds a condition of the desk that is being looked at, about another team. */
static void add_team(struct survey *survey, enum workflow_condition_kind kind,
                     const struct assay_id *team,
                     const struct store_peer_state *state)
{
    const struct assay_bytes name = store_team_name(survey->view, team);
    struct workflow_condition condition = away(survey, state);

    condition.desk = survey->desk;
    assay_id_format(ASSAY_ID_TEAM, team->hash, condition.subject);
    if (name.len > 0) {
        (void)snprintf(condition.detail, sizeof(condition.detail),
                       "%.*s: %.100s", (int)name.len, (const char *)name.data,
                       words_of(state));
    }
    add(&survey->found[kind], &condition);
}

static bool has_met_invalid_record(const struct store_peer_state *state)
{
    const char *why = state->text;

    if (strncmp(why, PEER_WHY, strlen(PEER_WHY)) == 0) {
        why += strlen(PEER_WHY);
    }
    return strncmp(why, INVALID_WHY, strlen(INVALID_WHY)) == 0;
}

static enum assay_err look_at_partner(struct survey *survey,
                                      const struct store_tie *tie)
{
    struct reach reach = {.is_connected = false};
    const enum assay_err err = note_tie(survey, tie, &reach);

    /* A guest doesn't get the conditions of the whole node. */
    if (reach.is_outdated &&
        store_hosted_is_guest(survey->view, &survey->desk)) {
        add_team(survey, WORKFLOW_PEER_OUTDATED, &tie->team,
                 &(struct store_peer_state){.text = "it must upgrade"});
    }
    if (!reach.has_failed || reach.is_connected || reach.is_here) {
        return err;
    }
    if (has_met_invalid_record(&reach.state)) {
        add_team(survey, WORKFLOW_PARTNER_INVALID, &tie->team, &reach.state);
    } else {
        add_team(survey, WORKFLOW_PARTNER_AWAY, &tie->team, &reach.state);
    }
    return err;
}

/* One connected member is enough, since it passes on the others' records. */
static void finish_alliance(struct survey *survey)
{
    const struct alliance *alliance = &survey->alliance;

    if (alliance->has_desk && alliance->reach.has_failed &&
        !alliance->reach.is_connected) {
        add_team(survey, WORKFLOW_ALLIANCE_AWAY, &alliance->keeper,
                 &alliance->reach.state);
    }
    survey->alliance = (struct alliance){.has_desk = false};
}

static enum assay_err look_at_keeper(struct survey *survey,
                                     const struct store_tie *tie)
{
    const struct store_peer_state lost = {
        .text = "its list no longer has the desk"};
    bool has_lost = false;
    const enum assay_err err =
        store_alliance_has_lost(survey->view, tie, &survey->desk, &has_lost);

    if (has_lost) {
        add_team(survey, WORKFLOW_ALLIANCE_ENDED, &tie->team, &lost);
    }
    return err;
}

/* The ties of one alliance come one after the other. A desk that has left
 * refuses connections from this node, which must not raise an alarm. */
static enum assay_err look_at_tie(void *context, const struct store_tie *tie)
{
    struct survey *survey = context;
    struct alliance *alliance = &survey->alliance;

    if (tie->sort == STORE_TIE_PARTNER) {
        return store_separation_has_parted(survey->view, &tie->team,
                                           &survey->desk)
                   ? ASSAY_OK
                   : look_at_partner(survey, tie);
    }
    if (tie->has_left) {
        return ASSAY_OK;
    }
    if (!assay_id_equal(&tie->keeper, &alliance->keeper)) {
        finish_alliance(survey);
        alliance->keeper = tie->keeper;
    }
    alliance->has_desk |= tie->sort == STORE_TIE_ALLY;
    const enum assay_err err = alliance->reach.is_connected
                                   ? ASSAY_OK
                                   : note_tie(survey, tie, &alliance->reach);

    return err == ASSAY_OK && tie->sort == STORE_TIE_KEEPER
               ? look_at_keeper(survey, tie)
               : err;
}

/* Looks at the desks' ties, and lists the websites that they follow. */
static enum assay_err look_at_desks(struct survey *survey)
{
    struct store_teams desks = {NULL, 0};
    struct present_follow follows[PRESENT_FOLLOWS_MAX];
    enum assay_err err = store_own_teams(survey->ledger, survey->view, &desks);

    for (size_t i = 0; err == ASSAY_OK && i < desks.count; i++) {
        const size_t count =
            store_hosted_has(survey->view, &desks.ids[i])
                ? present_follows_find(survey->view, &desks.ids[i], follows)
                : 0;

        survey->desk = desks.ids[i];
        err = store_ties_walk(survey->view, &survey->desk, look_at_tie, survey);
        finish_alliance(survey);
        for (size_t at = 0; err == ASSAY_OK && at < count; at++) {
            err = SYSTEM_ARRAY_PUSH(survey->follows, survey->follow_count,
                                    &follows[at]);
        }
    }
    store_teams_clear(&desks);
    return err;
}

static void look_at_website(const struct survey *survey,
                            const struct present_follow *follow,
                            struct workflow_conditions *conditions)
{
    const struct assay_bytes host = store_url_host(assay_bytes_of(follow->url));
    struct workflow_condition condition = {.desk = follow->team,
                                           .since_s = survey->now_s};
    struct website *site = NULL;
    struct website_status status;

    if (website_open(survey->ledger, &follow->team, follow->url, &site) ==
            ASSAY_OK &&
        website_status(site, &status) == ASSAY_OK &&
        status.problem != WEBSITE_FINE && status.problem != WEBSITE_WAIT &&
        status.problem != WEBSITE_MANY_CHANGED) {
        (void)snprintf(condition.subject, sizeof(condition.subject), "%.*s",
                       (int)host.len, (const char *)host.data);
        (void)snprintf(condition.detail, sizeof(condition.detail), "%.*s",
                       WORKFLOW_DETAIL_SIZE - 1, status.sentence);
        add(conditions, &condition);
    }
    website_close(site);
}

static bool is_wildcard(const struct node_endpoint *at)
{
    return strcmp(at->host, "0.0.0.0") == 0 || strcmp(at->host, "::") == 0;
}

/* Which of the machine's addresses colleagues dial is unknown if the node
 * served them all. */
static bool serves(const char *served, const char *dialled)
{
    struct node_endpoint has;
    struct node_endpoint wanted;

    return node_endpoint_parse(assay_bytes_of(served), false, &has, NULL) ==
               ASSAY_OK &&
           node_endpoint_parse(assay_bytes_of(dialled), false, &wanted, NULL) ==
               ASSAY_OK &&
           has.port == wanted.port &&
           (is_wildcard(&has) || strcmp(has.host, wanted.host) == 0);
}

static void look_at_address(const struct survey *survey)
{
    const struct node_monitor *monitor = survey->monitor;
    char detail[WORKFLOW_DETAIL_SIZE] = "";
    struct store_dialled dialled;

    if (!monitor->has_public_address &&
        store_dialled_read(survey->ledger, &dialled) &&
        !serves(monitor->served, dialled.listen) &&
        store_dialled_has_callers(survey->ledger)) {
        (void)snprintf(detail, sizeof(detail), "It lacks --http %.*s",
                       (int)(sizeof(detail) - sizeof("It lacks --http ")),
                       fmt_shell_word(dialled.listen).text);
    }
    workflow_condition_set(survey->ledger, WORKFLOW_ADDRESS_NOT_SERVED,
                           detail[0] != '\0' ? detail : NULL, survey->now_s);
}

static void report(const struct survey *survey,
                   enum workflow_condition_kind kind)
{
    workflow_conditions_replace(survey->ledger, kind, &survey->found[kind]);
}

void node_monitor_network(struct store_ledger *ledger,
                          const struct node_monitor *monitor, uint64_t now_s)
{
    struct survey survey = {
        .monitor = monitor, .ledger = ledger, .now_s = now_s};
    enum assay_err err = store_peer_states_read(ledger, &survey.states);

    look_at_address(&survey);
    if (err == ASSAY_OK) {
        look_at_peers(&survey);
        look_at_mirrors(&survey);
        report(&survey, WORKFLOW_PEER_AWAY);
        report(&survey, WORKFLOW_MIRROR_AWAY);
        err = store_view_begin(ledger, STORE_NOW, &survey.view);
    }
    if (err == ASSAY_OK) {
        err = look_at_desks(&survey);
    }
    store_view_end(survey.view);
    for (size_t i = 0; err == ASSAY_OK && i < survey.follow_count; i++) {
        look_at_website(&survey, &survey.follows[i],
                        &survey.found[WORKFLOW_WEBSITE]);
    }
    if (err == ASSAY_OK) {
        report(&survey, WORKFLOW_PEER_OUTDATED);
        report(&survey, WORKFLOW_PARTNER_INVALID);
        report(&survey, WORKFLOW_PARTNER_AWAY);
        report(&survey, WORKFLOW_ALLIANCE_AWAY);
        report(&survey, WORKFLOW_ALLIANCE_ENDED);
        report(&survey, WORKFLOW_WEBSITE);
    }
    for (size_t kind = 0; kind < WORKFLOW_CONDITION_COUNT; kind++) {
        free(survey.found[kind].list);
    }
    store_peer_states_clear(&survey.states);
    free(survey.follows);
}
