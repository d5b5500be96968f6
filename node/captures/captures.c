/* SPDX-License-Identifier: Apache-2.0 */
/* Looks for captures that are wanted, and drives their fetches. */
#include "store/captures/captures.h"
#include "captures_internal.h"

#include "../process/clock.h"
#include "protocol/check.h"
#include "store/teams/team_list.h"

#include <stdlib.h>

/* Fetches whose files are open at a time. */
#define OPEN_MAX 16

static bool are_peers(const struct node_captures *captures)
{
    return captures->hooks.next_peer(captures->hooks.context, 0) != 0;
}

static bool is_open(const struct node_fetch *fetch)
{
    return fetch->is_working || fetch->incoming != NULL;
}

static size_t count_large(const struct node_captures *captures, bool only_open)
{
    size_t count = 0;

    for (size_t i = 0; i < NODE_CAPTURES_WANTED_MAX; i++) {
        const struct node_fetch *fetch = &captures->fetches[i];

        count += fetch->is_large && (!only_open || is_open(fetch));
    }
    return count;
}

/* --- The look */

static enum assay_err count_usage(struct node_captures *captures)
{
    const enum assay_err err =
        store_captures_usage(captures->ledger, &captures->used);

    captures->has_found_usage = true;
    assay_buffer_clear(&captures->found_usage);
    return err == ASSAY_OK ? store_usage_count(captures->ledger, NULL,
                                               &captures->found_usage)
                           : err;
}

/* Before a full look. Errors can wait until the next one. */
static void begin_again(struct node_captures *captures)
{
    struct node_look *look = &captures->look;
    struct store_stats stats;
    enum assay_err err = store_incoming_prune(captures->ledger);

    /* A node that lives for one sync needs the usage only if a file is missing.
     */
    if (err == ASSAY_OK &&
        (!captures->hooks.is_once || captures->knows_usage)) {
        err = count_usage(captures);
    }
    look->after_lsn[NODE_LOOK_CAPTURES] = 0;
    if (err == ASSAY_OK &&
        store_ledger_stats(captures->ledger, &stats) == ASSAY_OK) {
        /* The captures show which records cite them so far. */
        look->after_lsn[NODE_LOOK_DESKS] = stats.last_lsn;
        look->after_lsn[NODE_LOOK_CLAIMS] = stats.last_lsn;
        look->after_lsn[NODE_LOOK_SOURCES] = stats.last_lsn;
    }
}

static void look_on(uv_work_t *request)
{
    struct node_captures *captures = request->data;
    struct node_look *look = &captures->look;

    if (captures->is_full_look) {
        begin_again(captures);
    }
    node_look_step(captures->ledger, look);
    if (look->found_count > 0 && !captures->knows_usage &&
        !captures->has_found_usage) {
        (void)count_usage(captures);
    }
    captures->has_found_desks =
        look->found_count > 0 &&
        node_look_find_desks(captures->ledger, &look->node,
                             &captures->found_desks) == ASSAY_OK;
}

static struct node_fetch *find(struct node_captures *captures,
                               const uint8_t sha256[ASSAY_HASH_SIZE])
{
    for (size_t i = 0; i < NODE_CAPTURES_WANTED_MAX; i++) {
        struct node_fetch *fetch = &captures->fetches[i];

        if (fetch->is_used &&
            memcmp(fetch->sha256, sha256, sizeof(fetch->sha256)) == 0) {
            return fetch;
        }
    }
    return NULL;
}

/* A large one that is not open, and comes later than a hash in this round's
 * order; NULL if there is none. The order changes, so that those which no peer
 * has can't keep the others out. */
static struct node_fetch *find_later(struct node_captures *captures,
                                     const uint8_t sha256[ASSAY_HASH_SIZE])
{
    const size_t at = captures->round % ASSAY_HASH_SIZE;
    struct node_fetch *last = NULL;

    for (size_t i = 0; i < NODE_CAPTURES_WANTED_MAX; i++) {
        struct node_fetch *fetch = &captures->fetches[i];

        if (fetch->is_large && !is_open(fetch) &&
            fetch->sha256[at] > (last == NULL ? sha256 : last->sha256)[at]) {
            last = fetch;
        }
    }
    return last;
}

static bool make_room_for_large(struct node_captures *captures,
                                const uint8_t sha256[ASSAY_HASH_SIZE])
{
    if (count_large(captures, false) < NODE_CAPTURES_LARGE_WANTED_MAX) {
        return true;
    }
    struct node_fetch *later = find_later(captures, sha256);

    captures->has_left_large = true;
    if (later != NULL) {
        node_fetch_release(later, true);
    }
    return later != NULL;
}

/* There is room in the list: else the look would not have begun. */
static void want(struct node_captures *captures,
                 const struct node_look_found *found)
{
    const bool is_large =
        found->is_media && found->size > NODE_CAPTURES_LARGE_SIZE;
    const uint64_t need =
        found->size > found->held ? found->size - found->held : 0;
    struct node_fetch *place = captures->fetches;
    /* A large one takes its share only when a peer sends it. */
    struct node_fetch fetch = {.captures = captures,
                               .is_used = true,
                               .team = found->team,
                               .is_media = found->is_media,
                               .is_large = is_large,
                               .total = UINT64_MAX,
                               .need = is_large ? 0 : need,
                               .wanted_ms = node_clock_ms()};
    struct node_fetch *same = find(captures, found->sha256);

    /* An own file gets its room, also if another team's record came first. */
    if (same != NULL && store_teams_have(&captures->desks, &found->team)) {
        same->team = found->team;
    }
    /* It may have come during the look. */
    if (same != NULL || store_captures_has(captures->ledger, found->sha256) ||
        !node_fetch_fits(&fetch, need) ||
        (is_large && !make_room_for_large(captures, found->sha256))) {
        return;
    }
    while (place->is_used) {
        place++;
    }
    memcpy(fetch.sha256, found->sha256, sizeof(fetch.sha256));
    *place = fetch;
    captures->wanted++;
}

static void after_look(uv_work_t *request, int status)
{
    struct node_captures *captures = request->data;
    struct node_look *look = &captures->look;

    ASSAY_CHECK(status == 0);
    captures->is_looking = false;
    captures->working--;
    if (captures->is_stopping) {
        return;
    }
    captures->is_full_look = false;
    if (captures->has_found_usage) {
        captures->has_found_usage = false;
        captures->knows_usage = true;
        captures->counts.used = captures->used;
        assay_buffer_clear(&captures->usage);
        captures->usage = captures->found_usage;
        captures->found_usage = (struct assay_buffer){0};
        memset(captures->is_quota_told, 0, sizeof(captures->is_quota_told));
        captures->told_teams.len = 0;
    }
    if (captures->has_found_desks) {
        store_teams_clear(&captures->desks);
        captures->desks = captures->found_desks;
        captures->found_desks = (struct store_teams){NULL, 0};
    }
    captures->has_more =
        !look->is_done || captures->has_news || captures->wants_full_look;
    captures->has_news = false;
    for (size_t i = 0; i < look->found_count; i++) {
        want(captures, &look->found[i]);
    }
}

/* The files of a team that is followed now may have been passed over. */
static void copy_followed(struct node_captures *captures)
{
    const struct node_captures_hooks *hooks = &captures->hooks;
    const struct store_teams *teams =
        hooks->followed != NULL ? hooks->followed(hooks->context) : NULL;
    struct node_look *look = &captures->look;
    struct store_team_list list = {.ids = NULL};
    enum assay_err err = ASSAY_OK;

    for (size_t i = 0; teams != NULL && err == ASSAY_OK && i < teams->count;
         i++) {
        if (!store_teams_have(&look->followed, &teams->ids[i])) {
            look->after_lsn[NODE_LOOK_CAPTURES] = 0;
        }
        err = store_team_list_add(&list, &teams->ids[i]);
    }
    store_teams_clear(&look->followed);
    look->follows_all =
        store_team_list_finish(&list, err, &look->followed) == ASSAY_OK &&
        teams == NULL;
}

static void begin_look(struct node_captures *captures)
{
    if (captures->is_looking || !captures->has_more ||
        captures->keep == NODE_CAPTURES_NONE ||
        NODE_CAPTURES_WANTED_MAX - captures->wanted < NODE_LOOK_FOUND_MAX ||
        !are_peers(captures)) {
        return;
    }
    captures->is_full_look = captures->wants_full_look;
    captures->wants_full_look = false;
    if (captures->is_full_look) {
        captures->full_ms = node_clock_ms();
        captures->round++;
        captures->has_new_peer = false;
        captures->has_left_large = false;
        captures->has_kept_large = false;
    }
    if (captures->late_lsn != 0 &&
        captures->late_lsn <= captures->look.after_lsn[NODE_LOOK_CAPTURES]) {
        captures->look.after_lsn[NODE_LOOK_CAPTURES] = captures->late_lsn - 1;
    }
    captures->late_lsn = 0;
    copy_followed(captures);
    captures->look.cited_only = captures->keep == NODE_CAPTURES_CITED;
    captures->look.size_max = captures->size_max;
    captures->look.media_max = captures->media_max;
    captures->is_looking = true;
    captures->working++;
    captures->look_work.data = captures;
    ASSAY_CHECK(uv_queue_work(captures->loop, &captures->look_work, look_on,
                              after_look) == 0);
}

/* The next step begins with all captures. */
static void look_at_all(struct node_captures *captures)
{
    captures->wants_full_look = true;
    captures->has_more = true;
}

/* --- What is due */

static size_t count_open(const struct node_captures *captures)
{
    size_t open = 0;

    for (size_t i = 0; i < NODE_CAPTURES_WANTED_MAX; i++) {
        open += is_open(&captures->fetches[i]);
    }
    return open;
}

static bool may_open(const struct node_fetch *fetch, size_t open)
{
    return open < OPEN_MAX &&
           (!fetch->is_large ||
            count_large(fetch->captures, true) < NODE_CAPTURES_LARGE_OPEN_MAX);
}

/* Goes on with all fetches that can: a file may have to be opened first. */
static void go_on(struct node_captures *captures, uint64_t now_ms, size_t open)
{
    for (size_t i = 0; i < NODE_CAPTURES_WANTED_MAX; i++) {
        struct node_fetch *fetch = &captures->fetches[i];

        if (fetch->is_used && !fetch->is_working && fetch->retry_ms <= now_ms &&
            (is_open(fetch) || may_open(fetch, open))) {
            open += is_open(fetch) ? 0 : 1;
            fetch->retry_ms = 0;
            node_fetch_go_on(fetch);
        }
    }
}

/* When the next fetch has rested; UINT64_MAX: none rests. */
static uint64_t next_retry_ms(const struct node_captures *captures,
                              uint64_t now_ms)
{
    uint64_t due_ms = UINT64_MAX;

    for (size_t i = 0; i < NODE_CAPTURES_WANTED_MAX; i++) {
        const struct node_fetch *fetch = &captures->fetches[i];

        if (fetch->is_used && fetch->retry_ms > now_ms &&
            fetch->retry_ms < due_ms) {
            due_ms = fetch->retry_ms;
        }
    }
    return due_ms;
}

static uint64_t next_look_ms(const struct node_captures *captures)
{
    return captures->full_ms + (captures->has_new_peer ? NODE_CAPTURES_PEER_MS
                                                       : NODE_CAPTURES_LOOK_MS);
}

uint64_t node_captures_work(struct node_captures *captures)
{
    uint64_t now_ms = node_clock_ms();
    uint64_t look_ms = next_look_ms(captures);
    uint64_t retry_ms = UINT64_MAX;
    size_t open = 0;

    if (captures->is_stopping) {
        return UINT64_MAX;
    }
    if (captures->full_ms != 0 && now_ms >= look_ms) {
        look_at_all(captures);
    }
    while (captures->wanted > 0) {
        open = count_open(captures);
        const size_t large_open = count_large(captures, true);

        go_on(captures, now_ms, open);
        if (count_open(captures) >= open &&
            count_large(captures, true) >= large_open) {
            retry_ms = next_retry_ms(captures, now_ms);
            break;
        }
    }
    if (captures->has_left_large && captures->has_kept_large &&
        count_large(captures, false) == 0) {
        look_at_all(captures);
    }
    begin_look(captures);
    if (captures->full_ms == 0 || captures->wants_full_look) {
        return retry_ms; /* The look begins as soon as it can. */
    }
    look_ms = next_look_ms(captures);
    return retry_ms < look_ms ? retry_ms : look_ms;
}

bool node_captures_are_idle(const struct node_captures *captures)
{
    return captures->wanted == 0 && captures->working == 0 &&
           (!captures->has_more || captures->keep == NODE_CAPTURES_NONE ||
            !are_peers(captures));
}

/* --- What happens */

enum assay_err node_captures_new(uv_loop_t *loop, struct store_ledger *ledger,
                                 const struct node_log *log,
                                 const struct node_captures_hooks *hooks,
                                 struct node_captures **captures_out)
{
    struct node_captures *captures = calloc(1, sizeof(*captures));

    if (captures == NULL) {
        return ASSAY_E_NOMEM;
    }
    captures->loop = loop;
    captures->ledger = ledger;
    captures->log = log;
    captures->hooks = *hooks;
    captures->look.node = hooks->node;
    captures->keep = NODE_CAPTURES_NONE;
    for (size_t i = 0; i < NODE_CAPTURES_WANTED_MAX; i++) {
        captures->fetches[i].captures = captures;
    }
    *captures_out = captures;
    return ASSAY_OK;
}

void node_captures_configure(struct node_captures *captures,
                             const struct node_config *config)
{
    captures->keep = config->captures;
    captures->size_max = config->capture_size_max;
    captures->media_max = node_config_media_max(config);
    captures->quota = config->captures_quota;
    captures->team_quota = node_config_team_quota(config);
    look_at_all(captures);
}

void node_captures_news(struct node_captures *captures)
{
    captures->has_more = true;
    captures->has_news = captures->is_looking;
}

void node_captures_late(struct node_captures *captures, uint64_t lsn)
{
    if (captures->late_lsn == 0 || lsn < captures->late_lsn) {
        captures->late_lsn = lsn;
    }
    node_captures_news(captures);
}

void node_captures_peer_open(struct node_captures *captures)
{
    captures->has_new_peer = true;
    if (captures->full_ms != 0 && node_clock_ms() >= next_look_ms(captures)) {
        look_at_all(captures);
    }
}

void node_captures_peer_gone(struct node_captures *captures, uint32_t peer)
{
    for (size_t i = 0; i < NODE_CAPTURES_WANTED_MAX && !captures->is_stopping;
         i++) {
        struct node_fetch *fetch = &captures->fetches[i];

        if (fetch->is_used && fetch->peer == peer) {
            node_fetch_turn_away(fetch);
        }
    }
}

void node_captures_blob(struct node_captures *captures, uint32_t peer,
                        const struct assay_blob *blob)
{
    struct node_fetch *fetch = find(captures, blob->sha256);

    if (fetch == NULL || fetch->peer != peer || captures->is_stopping) {
        captures->hooks.taken(captures->hooks.context, peer, blob->bytes.len);
        return;
    }
    node_fetch_take(fetch, blob);
}

void node_captures_lacked(struct node_captures *captures, uint32_t peer,
                          const uint8_t sha256[ASSAY_HASH_SIZE])
{
    struct node_fetch *fetch = find(captures, sha256);

    if (fetch != NULL && fetch->peer == peer && !captures->is_stopping) {
        node_fetch_turn_away(fetch);
    }
}

void node_captures_count(const struct node_captures *captures,
                         struct node_captures_counts *counts_out)
{
    *counts_out = captures->counts;
    counts_out->wanted = captures->wanted;
}

void node_captures_stop(struct node_captures *captures)
{
    captures->is_stopping = true;
}

bool node_captures_have_stopped(const struct node_captures *captures)
{
    return captures->is_stopping && captures->working == 0;
}

void node_captures_free(struct node_captures *captures)
{
    if (captures == NULL) {
        return;
    }
    ASSAY_CHECK(captures->working == 0);
    for (size_t i = 0; i < NODE_CAPTURES_WANTED_MAX; i++) {
        if (captures->fetches[i].is_used) {
            node_fetch_release(&captures->fetches[i], true);
        }
    }
    assay_buffer_clear(&captures->usage);
    assay_buffer_clear(&captures->found_usage);
    assay_buffer_clear(&captures->told_teams);
    store_teams_clear(&captures->desks);
    store_teams_clear(&captures->found_desks);
    store_teams_clear(&captures->look.followed);
    free(captures);
}
