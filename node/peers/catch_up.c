/* SPDX-License-Identifier: Apache-2.0 */
#include "catch_up.h"

#include "../process/clock.h"
#include "store/desk/decisions.h"
#include "store/desk/move.h"
#include "store/teams/large_alliances.h"
#include "store/write/batch_end.h"
#include "system/array.h"

#include <poll.h>

#define LOOK_MS 50

/* For a node without a connection. Mirrors call every three seconds. */
#define ABSENT_MS 5000
#define DIALLING_MS 15000

/* For a connected one: since something last came, and in all. */
#define STALLED_MS 60000
#define LONGEST_MS 900000

/* Requests are held for so long after the start, and refused later. */
#define HOLD_MS 8000

/* Anybody can call, so only the first refused callers are noted. */
#define REFUSALS_MAX 32
#define REFUSALS_MS 86400000

/* After a write has failed. */
#define RETRY_MS 5000

/* The nodes of the large alliances in which one node was asked. */
struct answered {
    struct store_view *view;
    struct assay_buffer keys;
};

static void log_node(const struct node_catch_up *catch_up,
                     const struct store_restored_node *node)
{
    const char *reason = store_restored_reason(node->asking);
    char id[ASSAY_ID_TEXT_MAX];
    struct node_log_line line;

    assay_id_format(ASSAY_ID_NODE, node->key.bytes, id);
    if (reason == NULL) {
        node_log_event(catch_up->given->log, NODE_LOG_INFO, "restore-asked",
                       "node", id);
        return;
    }
    node_log_begin(&line, catch_up->given->log, NODE_LOG_WARN,
                   "restore-not-asked");
    node_log_text(&line, "node", id);
    node_log_text(&line, "reason", reason);
    node_log_end(&line);
}

static enum assay_err begin_batch(const struct node_catch_up *catch_up,
                                  struct store_batch **batch_out)
{
    return store_batch_begin(catch_up->given->ledger, node_clock_wall_s(),
                             batch_out);
}

/* Returns whether it is written. */
static bool end_batch(struct node_catch_up *catch_up, struct store_batch *batch,
                      enum assay_err err)
{
    err = store_batch_end(batch, err);
    if (err != ASSAY_OK) {
        node_log_event(catch_up->given->log, NODE_LOG_ERROR,
                       "ledger-not-writable", "reason", assay_err_phrase(err));
        catch_up->due_ms = node_clock_ms() + RETRY_MS;
        catch_up->commits = 0;
    }
    return err == ASSAY_OK;
}

/* Moves to the next other node that is named; NULL at the end. */
static const struct assay_key *next_named(const struct node_catch_up *catch_up,
                                          size_t *index)
{
    const struct assay_key *node = NULL;

    do {
        node = node_neighbours_named_at(catch_up->neighbours, (*index)++);
    } while (node != NULL &&
             assay_key_equal(node, &catch_up->given->key->pair.key));
    return node;
}

/* An ally that the operator names is treated like any other peer. */
static bool is_only_ally(const struct node_catch_up *catch_up,
                         const struct assay_key *node)
{
    const struct node_config *config = catch_up->given->config;
    const struct node_address *listed = NULL;
    size_t index = 0;

    do {
        listed = node_neighbours_listed_at(catch_up->neighbours, index++);
    } while (listed != NULL && !assay_key_equal(&listed->node, node));
    return listed == NULL && !node_list_has_key(&config->allow, node) &&
           !node_config_has_mirror(config, node) &&
           node_neighbours_is_only_ally(catch_up->neighbours, node);
}

static bool has_open_ally(const struct node_catch_up *catch_up)
{
    const struct node_link *link = NULL;

    while ((link = node_links_after(catch_up->links, link)) != NULL) {
        if (link->state >= NODE_LINK_OPEN && link->state != NODE_LINK_OVER &&
            node_neighbours_is_only_ally(catch_up->neighbours, link->node)) {
            return true;
        }
    }
    return false;
}

static bool is_awaited(const struct node_catch_up *catch_up,
                       struct store_view *view, const struct assay_key *node)
{
    const struct node_link *link = node_links_to(catch_up->links, node);
    const uint64_t waited_ms = node_clock_ms() - catch_up->began_ms;

    if (store_restored_asking(view, node) == STORE_ASKED) {
        return false;
    }
    if (link == NULL) {
        return waited_ms < ABSENT_MS &&
               !(is_only_ally(catch_up, node) && has_open_ally(catch_up));
    }
    return link->state >= NODE_LINK_OPEN || waited_ms < DIALLING_MS;
}

static bool must_wait(const struct node_catch_up *catch_up,
                      struct store_view *view)
{
    const uint64_t now_ms = node_clock_ms();
    const struct assay_key *node = NULL;

    if (store_restored_state(view) != STORE_BEHIND ||
        now_ms > catch_up->progress_ms + STALLED_MS ||
        now_ms > catch_up->began_ms + LONGEST_MS) {
        return false;
    }
    for (size_t index = 0; (node = next_named(catch_up, &index)) != NULL;) {
        if (is_awaited(catch_up, view, node)) {
            return true;
        }
    }
    return !node_desks_have_merged(catch_up->desks) ||
           store_decisions_are_due(view);
}

static enum assay_err add_answered(void *context,
                                   const struct store_large_alliance *alliance)
{
    struct answered *answered = context;
    bool is_asked = false;

    for (size_t i = 0; !is_asked && i < alliance->node_count; i++) {
        is_asked = store_restored_asking(answered->view, &alliance->nodes[i]) ==
                   STORE_ASKED;
    }
    for (size_t i = 0; is_asked && i < alliance->node_count; i++) {
        SYSTEM_ARRAY_ADD(&answered->keys, alliance->nodes[i]);
    }
    return assay_buffer_err(&answered->keys);
}

/* An error only leaves more nodes to be listed. The caller clears the keys. */
static struct answered find_answered(const struct node_catch_up *catch_up,
                                     struct store_view *view)
{
    const struct node_given *given = catch_up->given;
    struct answered answered = {.view = view};
    struct store_teams own = {NULL, 0};
    enum assay_err err = store_own_teams(given->ledger, view, &own);

    for (size_t i = 0; err == ASSAY_OK && i < own.count; i++) {
        err = store_large_alliances_walk(
            view, &own.ids[i], &given->key->pair.key, add_answered, &answered);
    }
    store_teams_clear(&own);
    return answered;
}

static bool is_answered_for(const struct node_catch_up *catch_up,
                            const struct answered *answered,
                            const struct assay_key *node)
{
    const struct assay_key *keys = system_array_items(&answered->keys);

    for (size_t i = 0; i < answered->keys.len / sizeof(*keys); i++) {
        if (assay_key_equal(&keys[i], node)) {
            return is_only_ally(catch_up, node);
        }
    }
    return false;
}

static enum assay_err note_unreached(const struct node_catch_up *catch_up,
                                     struct store_batch *batch)
{
    struct answered answered = find_answered(catch_up, store_batch_view(batch));
    const struct assay_key *key = NULL;
    enum assay_err err = ASSAY_OK;

    for (size_t index = 0;
         err == ASSAY_OK && (key = next_named(catch_up, &index)) != NULL;) {
        const struct store_restored_node node = {*key, STORE_NOT_REACHED};

        if (store_restored_asking(answered.view, key) == STORE_NOT_TRIED &&
            !is_answered_for(catch_up, &answered, key)) {
            err = store_restored_note(batch, &node);
            log_node(catch_up, &node);
        }
    }
    assay_buffer_clear(&answered.keys);
    return err;
}

/* For an ally that answers after the wait: the node may never dial the rest. */
static enum assay_err forget_unreached(const struct node_catch_up *catch_up,
                                       struct store_batch *batch)
{
    struct answered answered = find_answered(catch_up, store_batch_view(batch));
    struct store_restored_node node = {.asking = STORE_NOT_TRIED};
    enum assay_err err = ASSAY_OK;

    while (err == ASSAY_OK &&
           (err = store_restored_next(answered.view, &node)) == ASSAY_OK) {
        if (node.asking == STORE_NOT_REACHED &&
            is_answered_for(catch_up, &answered, &node.key)) {
            err = store_restored_forget(batch, &node.key);
        }
    }
    assay_buffer_clear(&answered.keys);
    return assay_allow_not_found(err);
}

/* A node that can't write has learnt nothing, and stays closed if there is
 * anybody to learn from. */
static void finish(struct node_catch_up *catch_up)
{
    struct store_batch *batch = NULL;
    const bool has_peers = next_named(catch_up, &(size_t){0}) != NULL;
    enum assay_err err = begin_batch(catch_up, &batch);

    if (err == ASSAY_OK) {
        err = note_unreached(catch_up, batch);
    }
    if (err == ASSAY_OK) {
        err = store_restored_resume(batch);
    }
    if (!end_batch(catch_up, batch, err) && has_peers) {
        return;
    }
    node_log_event(catch_up->given->log, NODE_LOG_INFO, "restore-resumed", NULL,
                   NULL);
    catch_up->is_behind = false;
    node_links_withhold(catch_up->links, 0);
    node_links_compare(catch_up->links, 0); /* Peers then ask for the bodies. */
}

static void follow_move(struct node_catch_up *catch_up)
{
    struct store_batch *batch = NULL;
    struct assay_id team = {{0}};
    char id[ASSAY_ID_TEXT_MAX];
    enum assay_err err = begin_batch(catch_up, &batch);

    if (err == ASSAY_OK) {
        err = store_move_follow(batch, &catch_up->given->key->pair.key, &team);
    }
    if (end_batch(catch_up, batch, err)) {
        assay_id_format(ASSAY_ID_TEAM, team.hash, id);
        node_log_event(catch_up->given->log, NODE_LOG_WARN, "desk-has-moved",
                       "team", id);
    }
}

static void look(struct node_catch_up *catch_up)
{
    struct store_view *view = NULL;

    if (store_view_begin(catch_up->given->ledger, STORE_NOW, &view) !=
        ASSAY_OK) {
        return;
    }
    catch_up->commits = store_view_commits(view);
    if (store_view_last_lsn(view) != catch_up->last_lsn) {
        catch_up->last_lsn = store_view_last_lsn(view);
        catch_up->progress_ms = node_clock_ms();
    }
    const bool has_missed_move =
        store_move_is_missed(view, &catch_up->given->key->pair.key);
    const bool may_finish = catch_up->is_behind && !must_wait(catch_up, view);

    store_view_end(view);
    if (has_missed_move) {
        follow_move(catch_up);
    } else if (may_finish) {
        finish(catch_up);
    }
}

/* A node that lives for one sync knows only the peer that it was given. */
enum assay_err node_catch_up_begin(struct node_catch_up *catch_up)
{
    const struct node_given *given = catch_up->given;
    struct store_view *view = NULL;

    if (given->is_alone || node_config_is_mirror(given->config)) {
        return ASSAY_OK;
    }
    const enum assay_err err =
        store_view_begin(given->ledger, STORE_NOW, &view);

    if (err != ASSAY_OK) {
        return err;
    }
    const enum store_restored_state state = store_restored_state(view);

    catch_up->was_restored = state != STORE_NEVER_RESTORED;
    catch_up->is_behind = state == STORE_BEHIND;
    catch_up->began_ms = catch_up->progress_ms = node_clock_ms();
    if (catch_up->is_behind) {
        catch_up->refusals_left = REFUSALS_MAX;
        node_links_withhold(catch_up->links, store_view_last_lsn(view));
        node_log_event(given->log, NODE_LOG_INFO, "restore-catching-up", NULL,
                       NULL);
    }
    store_view_end(view);
    return ASSAY_OK;
}

enum store_asking node_catch_up_asking(const struct node_catch_up *catch_up,
                                       const struct assay_key *node)
{
    struct store_view *view = NULL;
    enum store_asking asking = STORE_NOT_TRIED;

    if (store_view_begin(catch_up->given->ledger, STORE_NOW, &view) ==
        ASSAY_OK) {
        asking = store_restored_asking(view, node);
    }
    store_view_end(view);
    return asking;
}

bool node_catch_up_note(struct node_catch_up *catch_up,
                        const struct store_restored_node *node)
{
    struct store_batch *batch = NULL;
    enum assay_err err = begin_batch(catch_up, &batch);

    if (err == ASSAY_OK) {
        err = store_restored_note(batch, node);
    }
    if (err == ASSAY_OK && node->asking == STORE_ASKED &&
        !catch_up->is_behind) {
        err = forget_unreached(catch_up, batch);
    }
    if (!end_batch(catch_up, batch, err)) {
        return false;
    }
    log_node(catch_up, node);
    return true;
}

void node_catch_up_unopened(struct node_catch_up *catch_up,
                            const struct node_link *link)
{
    if (catch_up->refusals_left == 0 ||
        node_clock_ms() > catch_up->began_ms + REFUSALS_MS ||
        link->purpose != NODE_FROM_OUTSIDE || link->is_listed ||
        node_catch_up_asking(catch_up, link->node) != STORE_NOT_TRIED) {
        return;
    }
    catch_up->refusals_left--;
    (void)node_catch_up_note(catch_up, &(struct store_restored_node){
                                           *link->node, STORE_CALLER_REFUSED});
}

void node_catch_up_synced(struct node_catch_up *catch_up,
                          const struct node_link *link)
{
    if (!catch_up->was_restored ||
        node_config_has_mirror(catch_up->given->config, link->node)) {
        return;
    }
    const enum store_asking asking = node_catch_up_asking(catch_up, link->node);

    /* Any number of others may connect over time, and get no note. */
    if (asking == STORE_ASKED ||
        (asking == STORE_NOT_TRIED && !catch_up->is_behind)) {
        return;
    }
    (void)node_catch_up_note(
        catch_up, &(struct store_restored_node){*link->node, STORE_ASKED});
}

static bool has_work(const struct node_catch_up *catch_up)
{
    return catch_up->is_behind ||
           (catch_up->was_restored &&
            catch_up->commits != store_ledger_commits(catch_up->given->ledger));
}

uint64_t node_catch_up_work(struct node_catch_up *catch_up)
{
    if (node_clock_ms() >= catch_up->due_ms && has_work(catch_up)) {
        catch_up->due_ms = node_clock_ms() + LOOK_MS;
        look(catch_up);
    }
    return has_work(catch_up) ? catch_up->due_ms : UINT64_MAX;
}

bool node_catch_up_await(const struct node_catch_up *catch_up)
{
    while (catch_up->is_behind &&
           node_clock_ms() < catch_up->began_ms + HOLD_MS) {
        (void)poll(NULL, 0, LOOK_MS);
    }
    return !catch_up->is_behind;
}
