/* SPDX-License-Identifier: Apache-2.0 */
/*
 * A client that has only closed its sending side counts as gone after GRACE_MS.
 *
 * Requests for many large pages can still delay ordinary ones.
 */
#include "lanes.h"

#include "../process/clock.h"
#include "web/site/answer.h"
#include "work.h"

#include <microhttpd.h>

#define SILENCE_MS 10000

/* Some clients close their sending side and still wait for the answer. That
 * looks like leaving, so every request gets this long. */
#define GRACE_MS 1000

/* A browser doesn't ask for a picture twice, so drawings wait so many times as
 * long as other requests. */
#define DRAWING_PATIENCE 4

/* Readers' texts that may wait; each holds a connection and its body. */
#define TEXTS_QUEUED_MAX 16

/* How long a lane waits for files from the bucket. After that a page does
 * without them, and a file is refused for now. */
#define PAGE_WAIT_MS 2000
#define FILE_WAIT_MS 20000

/* Reads of the ledger; docs/engineers/performance.md has what pages need. */
#define SMALL_BUDGET 30000
#define FULL_BUDGET 20000000

static const struct lane {
    unsigned workers;
    bool has_worker_per_core; /* Besides those. */
    int niceness;
    uint64_t wait_ms;
    uint64_t budget; /* 0: the job is neither limited nor cancelled. */
} lanes[NODE_LANE_COUNT] = {
    [NODE_LANE_BUILT_IN] = {.workers = 2},
    /* They mostly wait: for other servers, and for their turn to write. */
    [NODE_LANE_DESK] = {.workers = 8, .wait_ms = FILE_WAIT_MS / 4},
    [NODE_LANE_FORMS] = {.workers = 4, .wait_ms = FILE_WAIT_MS / 4},
    /* Searches can fill all cores, so they get a lower priority than pages. */
    [NODE_LANE_SEARCH] = {.workers = 1,
                          .has_worker_per_core = true,
                          .niceness = 8,
                          .wait_ms = PAGE_WAIT_MS / 4,
                          .budget = FULL_BUDGET},
    /* One core, and only when nothing else needs it. */
    [NODE_LANE_TEXTS] = {.workers = 1,
                         .niceness = 15,
                         .wait_ms = PAGE_WAIT_MS / 4,
                         .budget = FULL_BUDGET},
    [NODE_LANE_READERS] = {.workers = 2,
                           .has_worker_per_core = true,
                           .budget = SMALL_BUDGET},
    /* Few, since each may hold a large chain in memory. */
    [NODE_LANE_COSTLY] = {.workers = 2, .niceness = 8, .budget = FULL_BUDGET},
    [NODE_LANE_FILES] = {.workers = 8,
                         .wait_ms = PAGE_WAIT_MS,
                         .budget = FULL_BUDGET},
    /* As many as may draw at a time (formats/image/picture.h). */
    [NODE_LANE_DRAWING] = {.workers = 2,
                           .wait_ms = FILE_WAIT_MS / 4,
                           .budget = FULL_BUDGET},
};

static enum node_lane first_lane(const struct node_exchange *exchange)
{
    const struct web_request *request = &exchange->request.web;

    if (web_is_pasted_text(request)) {
        return NODE_LANE_TEXTS;
    }
    if (web_is_desk_call(request) || strcmp(request->path, "/operator/") == 0) {
        return NODE_LANE_DESK;
    }
    if (!exchange->has_key) {
        return NODE_LANE_FORMS;
    }
    if (web_is_built_in(request) || strcmp(request->path, "/health") == 0) {
        return NODE_LANE_BUILT_IN;
    }
    return web_is_search(request) ? NODE_LANE_SEARCH : NODE_LANE_READERS;
}

static void queue(struct node_exchange *exchange, enum node_lane lane)
{
    exchange->lane = lane;
    exchange->patience =
        (struct store_patience){.wait_ms = lanes[lane].wait_ms};
    exchange->reads = (struct store_reads){
        .budget = lanes[lane].budget, .is_cancelled = &exchange->is_cancelled};
    exchange->may_draw = lane == NODE_LANE_DRAWING;
    exchange->job.topic = exchange->may_draw ? exchange->put_off : 0;
    node_reply_release(exchange->reply);
    exchange->reply = NULL;
    node_workers_queue(&exchange->all->lanes[lane], &exchange->job);
}

static uint64_t hash_of_path(const struct node_exchange *exchange)
{
    const struct assay_bytes path = assay_bytes_of(exchange->request.web.path);

    return node_cache_key(&exchange->all->cache, path).hash[0];
}

/* Its view is yet to be begun, so the reply is good for all who have come. */
static void begin_job(struct node_exchange *exchange)
{
    exchange->key.round = exchange->all->cache.round;
    exchange->job.context = exchange;
    exchange->job.path = exchange->has_key ? hash_of_path(exchange) : 0;
    exchange->next_equal = NULL;
    exchange->is_cancelled = false;
    TAILQ_INSERT_TAIL(&exchange->all->at_work, exchange, link);
    queue(exchange, first_lane(exchange));
}

static struct node_exchange *find_equal(const struct node_exchange *exchange)
{
    for (struct node_exchange *at = TAILQ_FIRST(&exchange->all->at_work);
         exchange->has_key && at != NULL; at = TAILQ_NEXT(at, link)) {
        if (at->has_key && !at->is_cancelled &&
            memcmp(at->key.hash, exchange->key.hash, sizeof(at->key.hash)) ==
                0) {
            return at;
        }
    }
    return NULL;
}

/* The cache knows whether a reply is still true for one who came later. */
static void serve_equal(struct node_exchange *equal, struct node_reply *reply)
{
    if (reply == NULL || reply->response.status == 503) {
        equal->reply = reply == NULL ? NULL : node_reply_hold(reply);
        MHD_resume_connection(equal->handle);
    } else if (node_lanes_find_cached(equal)) {
        MHD_resume_connection(equal->handle);
    } else if (node_cache_takes(reply)) {
        node_lanes_add(equal);
    } else {
        begin_job(equal);
    }
}

static void end_job(struct node_exchange *exchange)
{
    TAILQ_REMOVE(&exchange->all->at_work, exchange, link);
    while (exchange->next_equal != NULL) {
        struct node_exchange *equal = exchange->next_equal;

        exchange->next_equal = equal->next_equal;
        serve_equal(equal, exchange->reply);
    }
    MHD_resume_connection(exchange->handle);
}

static void log_failure(const struct node_exchange *exchange)
{
    struct node_exchanges *all = exchange->all;
    struct node_log_line line;

    if (node_clock_ms() < all->silent_until_ms) {
        return;
    }
    all->silent_until_ms = node_clock_ms() + SILENCE_MS;
    node_log_begin(&line, &all->site.log, NODE_LOG_WARN, "http-failed");
    node_log_text(&line, "path", exchange->request.web.path);
    node_log_bytes(&line, "answer",
                   assay_buffer_bytes(&exchange->reply->response.body));
    node_log_end(&line);
}

/* Half of the connections stay free for ordinary pages. */
static void move(struct node_exchange *exchange, enum node_lane lane)
{
    if (node_workers_count_queued(&exchange->all->lanes[lane]) <
        exchange->all->site.config->connections_max / 2) {
        queue(exchange, lane);
        return;
    }
    node_reply_release(exchange->reply);
    exchange->reply = NULL;
    end_job(exchange);
}

/* Only with a free worker, so that a slow bucket makes no queue. */
static bool may_wait_for_file(const struct node_exchange *exchange)
{
    return exchange->patience.is_coming && exchange->reply != NULL &&
           (exchange->lane == NODE_LANE_READERS ||
            exchange->lane == NODE_LANE_COSTLY) &&
           node_workers_have_room(&exchange->all->lanes[NODE_LANE_FILES]);
}

static void keep_reply(struct node_exchange *exchange)
{
    if (exchange->reply->response.status == 500 ||
        store_reads_are_over_budget(&exchange->reads)) {
        log_failure(exchange);
    }
    if (exchange->has_key) {
        node_cache_put(&exchange->all->cache, &exchange->key, exchange->reply,
                       node_clock_ms());
    }
}

static void finish(struct node_exchange *exchange)
{
    if (exchange->lane == NODE_LANE_READERS &&
        store_reads_are_over_budget(&exchange->reads)) {
        move(exchange, NODE_LANE_COSTLY);
    } else if (exchange->put_off != 0) {
        move(exchange, NODE_LANE_DRAWING);
    } else if (may_wait_for_file(exchange)) {
        const bool is_needed = exchange->reply->response.status != 200;

        queue(exchange, NODE_LANE_FILES);
        if (is_needed) {
            exchange->patience.wait_ms = FILE_WAIT_MS;
        }
    } else {
        if (exchange->reply != NULL) {
            keep_reply(exchange);
        }
        end_job(exchange);
    }
}

static bool is_overdue(const struct node_exchange *exchange)
{
    return node_clock_ms() - exchange->connection.since_ms >
           exchange->all->site.config->request_s * 1000 *
               (exchange->may_draw ? DRAWING_PATIENCE : 1);
}

/* True if it has ended a job, which may have queued others. */
static bool start_jobs(struct node_workers *lane, bool is_stopped)
{
    struct node_job *job = NULL;
    bool has_ended = false;

    while ((job = node_workers_next(lane)) != NULL) {
        struct node_exchange *exchange = job->context;

        if (node_lanes_find_cached(exchange) || is_stopped ||
            exchange->is_cancelled || is_overdue(exchange)) {
            end_job(exchange);
            has_ended = true;
        } else {
            node_workers_run(lane, job);
        }
    }
    return has_ended;
}

static bool is_abandoned(const struct node_exchange *exchange, uint64_t now_ms)
{
    for (; exchange != NULL; exchange = exchange->next_equal) {
        if (now_ms < exchange->connection.since_ms + GRACE_MS ||
            !node_connection_has_left(&exchange->connection)) {
            return false;
        }
    }
    return true;
}

enum assay_err node_lanes_start(struct node_exchanges *all, int wake_fd)
{
    enum assay_err err = ASSAY_OK;

    for (size_t i = 0; err == ASSAY_OK && i < NODE_LANE_COUNT; i++) {
        const unsigned more =
            lanes[i].has_worker_per_core ? uv_available_parallelism() : 0;

        all->lanes[i].niceness = lanes[i].niceness;
        err = node_workers_start(&all->lanes[i], lanes[i].workers + more,
                                 node_work, wake_fd);
    }
    return err;
}

bool node_lanes_have_room(const struct node_exchange *exchange)
{
    return !web_is_pasted_text(&exchange->request.web) ||
           node_workers_count_queued(&exchange->all->lanes[NODE_LANE_TEXTS]) <
               TEXTS_QUEUED_MAX;
}

bool node_lanes_find_cached(struct node_exchange *exchange)
{
    if (exchange->has_key) {
        exchange->reply = node_cache_find(&exchange->all->cache, &exchange->key,
                                          node_clock_ms());
    }
    return exchange->reply != NULL;
}

void node_lanes_add(struct node_exchange *exchange)
{
    struct node_exchange *first = find_equal(exchange);

    if (first == NULL) {
        begin_job(exchange);
    } else {
        exchange->next_equal = first->next_equal;
        first->next_equal = exchange;
    }
}

void node_lanes_dispatch(struct node_exchanges *all, bool is_stopped)
{
    struct node_job *job = NULL;

    for (size_t i = 0; i < NODE_LANE_COUNT; i++) {
        while ((job = node_workers_collect(&all->lanes[i])) != NULL) {
            finish(job->context);
        }
    }
    for (bool has_more = true; has_more;) {
        has_more = false;
        for (size_t i = 0; i < NODE_LANE_COUNT; i++) {
            has_more |= start_jobs(&all->lanes[i], is_stopped);
        }
    }
}

void node_lanes_sweep(struct node_exchanges *all, uint64_t now_ms)
{
    for (struct node_exchange *at = TAILQ_FIRST(&all->at_work); at != NULL;
         at = TAILQ_NEXT(at, link)) {
        if (lanes[at->lane].budget > 0 && is_abandoned(at, now_ms)) {
            at->is_cancelled = true;
        }
    }
}

void node_lanes_stop(struct node_exchanges *all)
{
    for (struct node_exchange *at = TAILQ_FIRST(&all->at_work); at != NULL;
         at = TAILQ_NEXT(at, link)) {
        if (lanes[at->lane].budget > SMALL_BUDGET) {
            at->is_cancelled = true;
        }
    }
    for (size_t i = 0; i < NODE_LANE_COUNT; i++) {
        node_workers_stop(&all->lanes[i]);
    }
}
