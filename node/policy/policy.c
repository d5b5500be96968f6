/* SPDX-License-Identifier: Apache-2.0 */
#include "policy.h"

#include "policy_named.h"
#include "policy_sets.h"
#include "protocol/check.h"
#include "store/teams/mirrored.h"
#include "system/array.h"

#include <stdlib.h>

#define DAY_S 86400

/* The writer's copy. The loop may use it while the writer is idle. */
struct writer_side {
    bool is_open;
    uint64_t quota; /* Records a day, of teams that only is_open lets in. */
    struct store_teams teams;
    uint64_t day;
    struct node_id_set *counts;    /* Teams, and their records today. */
    struct store_teams over_quota; /* Room for NODE_POLICY_OVER_QUOTA_MAX. */
    struct node_named *named;      /* Records kept because others name them. */
};

/* A refresh on the pool. */
struct refresh {
    uv_work_t work;
    struct store_ledger *ledger;
    struct store_teams more;
    unsigned steps;
    struct store_teams teams;
    struct store_known_nodes nodes;
    enum assay_err err;
};

struct node_policy {
    uv_loop_t *loop;
    struct store_ledger *ledger;
    void (*changed)(void *context);
    void *context;
    bool is_open;
    unsigned steps;
    uint64_t quota;
    struct node_named_quota named_quota;
    struct node_id_set *spent; /* As node_named_next_spent gives them. */
    bool has_spent;
    struct assay_buffer expected;   /* Of team ids, for the writer. */
    struct store_teams more;        /* Named in the configuration. */
    struct store_teams teams;       /* Sessions use this list. */
    struct store_known_nodes nodes; /* Until they are taken. */
    bool has_nodes;
    struct refresh refresh;
    bool is_refreshing;
    bool is_stale; /* Refresh again afterwards. */
    bool is_freed;
    bool has_news;   /* For the writer. */
    bool has_turned; /* is_open or the quota has changed; peers must know. */
    struct store_teams over_quota; /* Sessions use this list, too. */
    uv_timer_t midnight;           /* Empties over_quota. */
    struct writer_side writer;
};

static void writer_clear(struct writer_side *writer)
{
    store_teams_clear(&writer->teams);
    store_teams_clear(&writer->over_quota);
    node_id_set_free(writer->counts);
    node_named_free(writer->named);
    *writer = (struct writer_side){0};
}

static enum assay_err writer_init(struct writer_side *writer)
{
    enum assay_err err =
        node_id_set_new(NODE_POLICY_TEAMS_MAX, &writer->counts);

    writer->over_quota.ids =
        malloc(NODE_POLICY_OVER_QUOTA_MAX * sizeof(writer->over_quota.ids[0]));
    if (err == ASSAY_OK && writer->over_quota.ids == NULL) {
        err = ASSAY_E_NOMEM;
    }
    if (err == ASSAY_OK) {
        err = node_named_new(&writer->named);
    }
    if (err != ASSAY_OK) {
        writer_clear(writer);
    }
    return err;
}

enum assay_err node_policy_new(uv_loop_t *loop, struct store_ledger *ledger,
                               void (*changed)(void *context), void *context,
                               struct node_policy **policy_out)
{
    struct node_policy *policy = calloc(1, sizeof(*policy));
    enum assay_err err = ASSAY_E_NOMEM;

    if (policy == NULL) {
        return ASSAY_E_NOMEM;
    }
    err = writer_init(&policy->writer);
    if (err == ASSAY_OK) {
        err = node_id_set_new(NODE_POLICY_TEAMS_MAX, &policy->spent);
    }
    if (err != ASSAY_OK) {
        writer_clear(&policy->writer);
        free(policy);
        return err;
    }
    policy->loop = loop;
    policy->ledger = ledger;
    policy->changed = changed;
    policy->context = context;
    ASSAY_CHECK(uv_timer_init(loop, &policy->midnight) == 0);
    uv_unref((uv_handle_t *)&policy->midnight);
    policy->midnight.data = policy;
    *policy_out = policy;
    return ASSAY_OK;
}

static enum assay_err copy_teams(const struct store_teams *teams,
                                 struct store_teams *teams_out)
{
    struct store_teams copied = {NULL, teams->count};

    if (teams->count > 0) {
        copied.ids = malloc(teams->count * sizeof(copied.ids[0]));
        if (copied.ids == NULL) {
            return ASSAY_E_NOMEM;
        }
        memcpy(copied.ids, teams->ids, teams->count * sizeof(copied.ids[0]));
    }
    *teams_out = copied;
    return ASSAY_OK;
}

enum assay_err node_policy_configure(struct node_policy *policy,
                                     const struct node_config *config)
{
    struct store_teams more = {NULL, config->follow.count};
    bool is_open =
        config->accept == NODE_ACCEPT_OPEN && !node_config_is_mirror(config);

    if (more.count > 0) {
        more.ids = malloc(more.count * sizeof(more.ids[0]));
        if (more.ids == NULL) {
            return ASSAY_E_NOMEM;
        }
    }
    for (size_t i = 0; i < more.count; i++) {
        memcpy(more.ids[i].hash, config->follow.keys[i].bytes,
               sizeof(more.ids[i].hash));
    }
    store_teams_clear(&policy->more);
    policy->more = more;
    policy->has_turned |=
        policy->is_open != is_open || policy->quota != config->team_quota;
    policy->is_open = is_open;
    policy->steps = config->accept == NODE_ACCEPT_VOUCHED
                        ? (unsigned)config->vouched_steps
                        : 0;
    policy->quota = config->team_quota;
    policy->named_quota = (struct node_named_quota){config->named_quota,
                                                    !config->has_named_quota};
    policy->has_news = true;
    return ASSAY_OK;
}

/* On the pool, so it uses nothing but the request. */
static void find_teams(uv_work_t *work)
{
    struct refresh *refresh = work->data;
    struct store_view *view = NULL;

    refresh->teams = (struct store_teams){NULL, 0};
    refresh->err = store_view_begin(refresh->ledger, STORE_NOW, &view);
    /* A mirror follows no team, and works with no other node. */
    if (refresh->err == ASSAY_OK &&
        store_mirrored_role(view) != STORE_NO_MIRROR) {
        store_view_end(view);
        return;
    }
    if (refresh->err == ASSAY_OK) {
        refresh->err =
            store_followed_teams(refresh->ledger, view, &refresh->more,
                                 refresh->steps, &refresh->teams);
    }
    if (refresh->err == ASSAY_OK) {
        refresh->err =
            store_known_nodes_find(refresh->ledger, view, &refresh->nodes);
    }
    store_view_end(view);
}

static bool is_same(const struct store_teams *a, const struct store_teams *b)
{
    return a->count == b->count &&
           (a->count == 0 ||
            memcmp(a->ids, b->ids, a->count * sizeof(a->ids[0])) == 0);
}

/* Uses the result from now on. After an error, the old teams stay. Sessions
 * stop using the old list when changed is called. */
static void take_over(struct node_policy *policy)
{
    struct refresh *refresh = &policy->refresh;
    struct store_teams old = policy->teams;

    store_teams_clear(&refresh->more);
    if (refresh->err == ASSAY_OK) {
        free(policy->nodes.list);
        policy->nodes = refresh->nodes;
        policy->has_nodes = true;
        refresh->nodes = (struct store_known_nodes){NULL, 0};
    }
    if (refresh->err != ASSAY_OK ||
        (is_same(&old, &refresh->teams) && !policy->has_turned)) {
        store_teams_clear(&refresh->teams);
        return;
    }
    policy->teams = refresh->teams;
    refresh->teams = (struct store_teams){NULL, 0};
    policy->has_news = true;
    policy->has_turned = false;
    policy->over_quota.count = 0; /* The writer finds them again. */
    policy->changed(policy->context);
    store_teams_clear(&old);
}

static void destroy(uv_handle_t *midnight)
{
    struct node_policy *policy = midnight->data;

    store_teams_clear(&policy->more);
    store_teams_clear(&policy->teams);
    store_teams_clear(&policy->over_quota);
    store_teams_clear(&policy->refresh.more);
    store_teams_clear(&policy->refresh.teams);
    free(policy->nodes.list);
    free(policy->refresh.nodes.list);
    node_id_set_free(policy->spent);
    assay_buffer_clear(&policy->expected);
    writer_clear(&policy->writer);
    free(policy);
}

static void after_refresh(uv_work_t *work, int status)
{
    struct refresh *refresh = work->data;
    struct node_policy *policy =
        (struct node_policy *)(void *)((char *)refresh -
                                       offsetof(struct node_policy, refresh));

    ASSAY_CHECK(status == 0);
    policy->is_refreshing = false;
    if (policy->is_freed) {
        uv_close((uv_handle_t *)&policy->midnight, destroy);
        return;
    }
    take_over(policy);
    if (policy->is_stale) {
        node_policy_refresh(policy);
    }
}

static enum assay_err prepare(struct node_policy *policy)
{
    policy->refresh.ledger = policy->ledger;
    policy->refresh.steps = policy->steps;
    policy->refresh.work.data = &policy->refresh;
    return copy_teams(&policy->more, &policy->refresh.more);
}

void node_policy_refresh(struct node_policy *policy)
{
    policy->is_stale = policy->is_refreshing;
    if (policy->is_refreshing || prepare(policy) != ASSAY_OK) {
        return;
    }
    policy->is_refreshing = true;
    ASSAY_CHECK(uv_queue_work(policy->loop, &policy->refresh.work, find_teams,
                              after_refresh) == 0);
}

enum assay_err node_policy_refresh_now(struct node_policy *policy)
{
    enum assay_err err = prepare(policy);

    ASSAY_CHECK(!policy->is_refreshing);
    if (err == ASSAY_OK) {
        find_teams(&policy->refresh.work);
        err = policy->refresh.err;
        take_over(policy);
    }
    return err;
}

bool node_policy_is_open(const struct node_policy *policy)
{
    return policy->is_open;
}

const struct store_teams *
node_policy_over_quota(const struct node_policy *policy)
{
    return &policy->over_quota;
}

const struct store_teams *node_policy_teams(const struct node_policy *policy)
{
    return &policy->teams;
}

bool node_policy_take_nodes(struct node_policy *policy,
                            struct store_known_nodes *nodes_out)
{
    if (!policy->has_nodes) {
        return false;
    }
    *nodes_out = policy->nodes;
    policy->nodes = (struct store_known_nodes){NULL, 0};
    policy->has_nodes = false;
    return true;
}

bool node_policy_asks_for(const struct node_policy *policy,
                          struct store_view *view, const struct assay_id *id)
{
    struct node_reasons reasons = {policy->is_open, &policy->teams};

    return node_named_has_reason(&reasons, policy->spent, view, id);
}

bool node_policy_expect(struct node_policy *policy, const struct assay_id *team)
{
    if (node_id_set_find(policy->spent, team) != NULL) {
        return false;
    }
    if (!system_array_has_id(system_array_items(&policy->expected),
                             policy->expected.len / sizeof(*team), team)) {
        SYSTEM_ARRAY_ADD(&policy->expected, *team);
    }
    return true;
}

bool node_policy_has_spent(const struct node_policy *policy)
{
    return policy->has_spent;
}

static void hand_over_expected(struct node_policy *policy)
{
    const struct assay_id *teams = system_array_items(&policy->expected);

    for (size_t i = 0; i < policy->expected.len / sizeof(*teams); i++) {
        node_named_expect(policy->writer.named, &teams[i]);
    }
    assay_buffer_clear(&policy->expected);
}

static void on_midnight(uv_timer_t *midnight)
{
    struct node_policy *policy = midnight->data;

    policy->over_quota.count = 0;
    policy->changed(policy->context);
}

/* Teams over their quota are not followed for the rest of the day. Otherwise,
 * peers would send all their records again and again. */
static void take_over_quota(struct node_policy *policy, uint64_t now_s)
{
    struct store_teams old = policy->over_quota;

    /* The list only grows or is emptied, so its length shows a change. */
    if (policy->writer.over_quota.count == old.count ||
        copy_teams(&policy->writer.over_quota, &policy->over_quota) !=
            ASSAY_OK) {
        return;
    }
    ASSAY_CHECK(uv_timer_start(&policy->midnight, on_midnight,
                               (DAY_S - now_s % DAY_S) * 1000, 0) == 0);
    policy->changed(policy->context);
    store_teams_clear(&old);
}

void node_policy_rest(struct node_policy *policy, uint64_t now_s)
{
    struct writer_side *writer = &policy->writer;
    struct store_teams teams;
    struct assay_id spent;

    if (policy->has_news && copy_teams(&policy->teams, &teams) == ASSAY_OK) {
        store_teams_clear(&writer->teams);
        writer->teams = teams;
        writer->is_open = policy->is_open;
        writer->quota = policy->quota;
        node_named_set_quota(writer->named, policy->named_quota);
        node_id_set_empty(policy->spent); /* The quota may have changed. */
        policy->has_spent = false;
        writer->over_quota.count = 0;
        policy->has_news = false;
    }
    if (writer->day != now_s / DAY_S) {
        writer->day = now_s / DAY_S;
        node_id_set_empty(writer->counts);
        writer->over_quota.count = 0;
        node_id_set_empty(policy->spent);
        policy->has_spent = false;
        node_named_begin_day(writer->named);
    }
    while (node_named_next_spent(writer->named, &spent)) {
        node_id_set_put(policy->spent, &spent, 0);
        policy->has_spent = true;
    }
    hand_over_expected(policy);
    node_id_set_keep(writer->counts);
    node_named_keep(writer->named);
    take_over_quota(policy, now_s);
}

/* The team that a record is signed for; false if its grant is missing. */
static bool find_team(struct store_batch *batch,
                      const struct assay_record *record,
                      struct assay_id *team_out)
{
    if (record->payload.kind == ASSAY_KIND_FOUND) {
        *team_out = record->id;
        return true;
    }
    return store_batch_team(batch, &record->payload.auth, team_out) == ASSAY_OK;
}

/* Whether to keep a record that was asked for: only its body was missing,
 * another record names it, or it comes with a correction. */
static bool is_named_wanted(struct writer_side *writer,
                            struct store_batch *batch,
                            const struct assay_record *record)
{
    struct node_reasons reasons = {writer->is_open, &writer->teams};
    struct store_view *view = store_batch_view(batch);
    struct store_row row;
    struct assay_id team = {{0}};
    const bool has_team = find_team(batch, record, &team);

    return store_view_by_id(view, &record->id, &row) == ASSAY_OK ||
           (has_team && node_named_is_expected(writer->named, &team)) ||
           node_named_is_wanted(writer->named, &reasons, view, record, &team);
}

static void note_over_quota(struct writer_side *writer,
                            const struct assay_id *team)
{
    struct store_teams *over_quota = &writer->over_quota;
    size_t index = 0;

    while (index < over_quota->count &&
           !assay_id_equal(&over_quota->ids[index], team)) {
        index++;
    }
    if (index == over_quota->count && index < NODE_POLICY_OVER_QUOTA_MAX) {
        over_quota->ids[over_quota->count++] = *team;
    }
}

/* Whether a record is of a followed team that has quota left. */
static bool is_followed(struct writer_side *writer, struct store_batch *batch,
                        const struct assay_record *record, bool is_named)
{
    const uint64_t *count = NULL;
    struct assay_id team;

    if (!find_team(batch, record, &team)) {
        /* The record is early, so its team will be known later. Until then, it
         * counts as followed. Remember what it builds on. */
        if (is_named) {
            (void)is_named_wanted(writer, batch, record);
        }
        return true;
    }
    if (store_teams_have(&writer->teams, &team)) {
        return true;
    }
    if (!writer->is_open) {
        return false;
    }
    count = node_id_set_find(writer->counts, &team);
    if (count == NULL || *count < writer->quota) {
        return true;
    }
    note_over_quota(writer, &team);
    return false;
}

static enum assay_session_fate judge(void *context, struct store_batch *batch,
                                     const struct assay_record *record,
                                     struct store_arrival *arrival)
{
    struct writer_side *writer = context;

    arrival->is_followed =
        is_followed(writer, batch, record, arrival->is_named);
    if (arrival->is_followed ||
        (arrival->is_named && is_named_wanted(writer, batch, record))) {
        return ASSAY_FATE_ACCEPTED;
    }
    /* Don't blame the peer for a record that we asked for, or that only the
     * quota keeps out. */
    return arrival->is_named || writer->is_open ? ASSAY_FATE_DROPPED
                                                : ASSAY_FATE_UNWANTED;
}

/* Takes a new record off the quota that let it in. */
static void charge(void *context, struct store_batch *batch,
                   const struct assay_record *record,
                   const struct store_arrival *arrival)
{
    struct writer_side *writer = context;
    struct assay_id team;

    if (!arrival->is_followed) {
        node_named_charge(writer->named, record);
    } else if (writer->is_open && find_team(batch, record, &team) &&
               !store_teams_have(&writer->teams, &team)) {
        const uint64_t *count = node_id_set_find(writer->counts, &team);

        node_id_set_put(writer->counts, &team, count == NULL ? 1 : *count + 1);
    }
}

static void undo(void *context)
{
    struct writer_side *writer = context;

    node_id_set_undo(writer->counts);
    node_named_undo(writer->named);
}

struct store_writer_policy node_policy_for_writer(struct node_policy *policy)
{
    return (struct store_writer_policy){.context = &policy->writer,
                                        .judge = judge,
                                        .stored = charge,
                                        .undone = undo};
}

void node_policy_free(struct node_policy *policy)
{
    if (policy == NULL) {
        return;
    }
    policy->is_freed = true;
    (void)uv_timer_stop(&policy->midnight);
    if (!policy->is_refreshing) {
        uv_close((uv_handle_t *)&policy->midnight, destroy);
    }
}
