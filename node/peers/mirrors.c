/* SPDX-License-Identifier: Apache-2.0 */
#include "mirrors.h"

#include "../process/clock.h"
#include "pump.h"
#include "store/mirror/round.h"
#include "store/mirror/source.h"
#include "workflow/conditions.h"

#include <sodium.h>
#include <stdatomic.h>
#include <stdlib.h>

#define ROUND_MS 1000

/* A round vouches for so long. With the caches, a takedown takes a minute. */
#define IN_STEP_MS 10000

/* Then a want counts as lost. */
#define ANSWER_MS 5000
#define ANSWER_MAX_MS 80000

/* At its start, a mirror has the files when no byte has come for so long. */
#define FILES_MS 3000

/* One turn on the pool. */
struct job {
    struct node_pump *pump;
    struct store_mirror mirror;
    uint32_t link;   /* To the first node; 0: none. */
    uint64_t number; /* Of the last want. */
    enum store_mirror_outcome outcome;
    enum assay_err err;
};

struct node_mirrors {
    const struct node_given *given;
    struct node_links *links;
    struct node_captures *captures;
    bool is_mirror;
    struct node_pump pump;
    bool must_restart;
    struct job job;

    /* Of a mirror. */
    bool is_asking;
    uint64_t round_ms; /* When the last one began. */
    uint64_t due_ms;   /* Of the next round, or of the answer. */
    uint64_t answer_ms;
    uint64_t copied_ms; /* When the last round began that ended in step. */
    uint64_t received;  /* Bytes of files. */
    uint64_t files_ms;  /* When that last changed. */
    uint64_t warn_ms;   /* UINT64_MAX: it has been said. */
    enum assay_err err;
    _Atomic uint64_t in_step_ms; /* Until when. */
};

/* --- On the pool */

enum assay_err node_mirrors_answer(struct store_ledger *ledger,
                                   struct node_letters *replies, uint32_t link,
                                   struct assay_desk_message message)
{
    uint8_t space[ASSAY_DESK_DATA_MAX];
    struct assay_cbor_writer piece;

    assay_cbor_writer_init(&piece, space, sizeof(space));
    const enum assay_err err =
        store_mirror_answer(ledger, message.list, message.data, &piece);

    if (err == ASSAY_OK) {
        message.step = ASSAY_DESK_PIECE;
        message.place = ASSAY_BYTES_NONE;
        message.data = (struct assay_bytes){space, piece.len};
        node_letters_write(replies, link, &message);
    }
    return assay_allow_not_found(err);
}

static void ask(struct job *job)
{
    uint8_t space[ASSAY_DESK_DATA_MAX];
    struct assay_cbor_writer want;

    assay_cbor_writer_init(&want, space, sizeof(space));
    job->err = store_mirror_want(&job->mirror, &want);
    if (job->err == ASSAY_OK) {
        node_letters_write(
            &job->pump->replies, job->link,
            &(struct assay_desk_message){.step = ASSAY_DESK_WANT,
                                         .number = ++job->number,
                                         .list = job->mirror.list,
                                         .data = {space, want.len}});
    }
}

static void on_message(void *context, uint32_t link,
                       const struct assay_desk_message *message)
{
    struct job *job = context;

    if (message->step == ASSAY_DESK_WANT) {
        const enum assay_err err = node_mirrors_answer(
            job->mirror.ledger, &job->pump->replies, link, *message);

        job->err = err != ASSAY_OK ? err : job->err;
    } else {
        job->err = store_mirror_take(&job->mirror, message->data,
                                     node_clock_wall_s(), &job->outcome);
    }
}

static void run_turn(void *context)
{
    struct node_mirrors *mirrors = context;
    struct job *job = &mirrors->job;

    job->err = ASSAY_OK;
    job->outcome = STORE_MIRROR_GOES_ON;
    node_pump_dispatch(job->pump, on_message, job);
    if (job->link != 0 && job->err == ASSAY_OK &&
        job->outcome == STORE_MIRROR_GOES_ON) {
        ask(job);
    }
}

/* --- A mirror, on the loop */

static void end_round(struct node_mirrors *mirrors)
{
    mirrors->is_asking = false;
    mirrors->due_ms = mirrors->round_ms + ROUND_MS;
}

static void follow_job(struct node_mirrors *mirrors)
{
    struct job *job = &mirrors->job;

    if (job->mirror.capture_lsn != UINT64_MAX) {
        node_captures_late(mirrors->captures, job->mirror.capture_lsn);
        job->mirror.capture_lsn = UINT64_MAX;
    }
    mirrors->due_ms = node_clock_ms() + mirrors->answer_ms;
    if (job->err != ASSAY_OK) {
        mirrors->err = job->err;
        store_mirror_forget(&job->mirror);
        end_round(mirrors);
    } else if (job->outcome == STORE_MIRROR_DIVERGED) {
        node_log_event(mirrors->given->log, NODE_LOG_WARN, "mirror-starts-over",
                       NULL, NULL);
        mirrors->in_step_ms = 0;
        mirrors->must_restart = !mirrors->pump.is_stopping;
        mirrors->pump.is_stopping = true;
    } else if (job->outcome != STORE_MIRROR_GOES_ON) {
        end_round(mirrors);
        if (job->mirror.has_new_rows) {
            node_captures_news(mirrors->captures);
        }
    }
    if (job->outcome == STORE_MIRROR_IN_STEP) {
        mirrors->files_ms =
            mirrors->copied_ms == 0 ? node_clock_ms() : mirrors->files_ms;
        mirrors->copied_ms = mirrors->round_ms;
        mirrors->answer_ms = ANSWER_MS;
        mirrors->err = ASSAY_OK;
    }
}

/* The first node may lack some files itself, so they can't all be awaited. */
static bool has_files(struct node_mirrors *mirrors, uint64_t now_ms)
{
    struct node_captures_counts counts;

    node_captures_count(mirrors->captures, &counts);
    if (counts.used != mirrors->received) {
        mirrors->received = counts.used;
        mirrors->files_ms = now_ms;
    }
    return mirrors->in_step_ms != 0 ||
           node_captures_are_idle(mirrors->captures) ||
           now_ms > mirrors->files_ms + FILES_MS;
}

static const char *why_behind(const struct node_mirrors *mirrors)
{
    if (mirrors->job.link == 0) {
        return "there is no connection to the first node";
    }
    if (mirrors->err != ASSAY_OK) {
        return assay_err_phrase(mirrors->err);
    }
    return mirrors->answer_ms > ANSWER_MS
               ? "the first node doesn't answer. It must name this node in "
                 "[network] mirrors"
               : "it is still copying";
}

static void judge_health(struct node_mirrors *mirrors, uint64_t now_ms)
{
    const struct node_log *log = mirrors->given->log;
    const uint64_t until_ms = mirrors->copied_ms + IN_STEP_MS;

    if (mirrors->copied_ms != 0 && until_ms > now_ms &&
        has_files(mirrors, now_ms)) {
        const bool is_news =
            mirrors->in_step_ms == 0 || mirrors->warn_ms == UINT64_MAX;

        mirrors->in_step_ms = mirrors->warn_ms = until_ms;
        if (is_news) {
            node_log_event(log, NODE_LOG_INFO, "mirror-in-step", NULL, NULL);
            workflow_condition_set(mirrors->given->ledger,
                                   WORKFLOW_MIRROR_BEHIND, NULL, 0);
        }
    } else if (now_ms >= mirrors->warn_ms) {
        mirrors->warn_ms = UINT64_MAX;
        node_log_event(log, NODE_LOG_WARN, "mirror-behind", "reason",
                       why_behind(mirrors));
        workflow_condition_set(mirrors->given->ledger, WORKFLOW_MIRROR_BEHIND,
                               why_behind(mirrors), node_clock_wall_s());
    }
}

static uint32_t link_to_first(const struct node_mirrors *mirrors)
{
    const struct node_link *link = node_links_to(
        mirrors->links, &mirrors->given->config->mirror_of.addresses->node);

    return link != NULL && node_link_knows_desks(link) ? link->number : 0;
}

/* Whether a round is to begin. On a new link nothing is believed, since the
 * first node may have been restored. A slow line gets more time for each try.
 */
static bool begin_round(struct node_mirrors *mirrors, uint64_t now_ms)
{
    struct job *job = &mirrors->job;
    const uint32_t link = link_to_first(mirrors);

    if (link == job->link &&
        (now_ms < mirrors->due_ms || mirrors->pump.inbox.first != NULL)) {
        return false;
    }
    if (link != job->link) {
        mirrors->answer_ms = ANSWER_MS;
    } else if (mirrors->is_asking && mirrors->answer_ms < ANSWER_MAX_MS) {
        mirrors->answer_ms *= 2;
    }
    if (link != job->link || mirrors->is_asking) {
        store_mirror_forget(&job->mirror);
        node_letters_clear(&mirrors->pump.inbox);
    }
    job->link = link;
    mirrors->is_asking = link != 0;
    mirrors->round_ms = now_ms;
    mirrors->due_ms = now_ms + ROUND_MS;
    return link != 0;
}

/* --- Both */

static void end_turn(void *context)
{
    struct node_mirrors *mirrors = context;

    if (mirrors->is_mirror) {
        follow_job(mirrors);
    } else if (mirrors->job.err != ASSAY_OK) {
        node_log_event(mirrors->given->log, NODE_LOG_WARN, "mirror-not-served",
                       "reason", assay_err_phrase(mirrors->job.err));
    }
}

/* PROTOCOL 7.3: "A side MUST act on desk messages whose team is all zeros only
 * if they come from a node that its operator has named for mirroring." */
static bool is_awaited(const struct node_mirrors *mirrors,
                       const struct node_link *link,
                       const struct assay_desk_message *message)
{
    if (mirrors->is_mirror) {
        return !mirrors->pump.is_working && mirrors->is_asking &&
               link->number == mirrors->job.link &&
               message->step == ASSAY_DESK_PIECE &&
               message->number == mirrors->job.number;
    }
    return message->step == ASSAY_DESK_WANT &&
           node_config_has_mirror(mirrors->given->config, link->node) &&
           !node_letters_have_link(&mirrors->pump.outbox, link->number);
}

bool node_mirrors_take(struct node_mirrors *mirrors,
                       const struct node_link *link, struct assay_bytes bytes)
{
    struct assay_desk_message message;

    if (assay_desk_message_read(bytes, &message) != ASSAY_OK ||
        !sodium_is_zero(message.team.hash, ASSAY_ID_SIZE)) {
        return false;
    }
    if (is_awaited(mirrors, link, &message) &&
        !node_letters_have_link(&mirrors->pump.inbox, link->number)) {
        (void)node_pump_receive(&mirrors->pump, link->number, bytes);
    }
    return true;
}

uint64_t node_mirrors_work(struct node_mirrors *mirrors)
{
    const uint64_t now_ms = node_clock_ms();

    if (!node_pump_is_ready(&mirrors->pump)) {
        return UINT64_MAX;
    }
    const uint64_t retry_ms = node_pump_send(&mirrors->pump);
    const bool begins = mirrors->is_mirror && begin_round(mirrors, now_ms);

    if (mirrors->is_mirror) {
        judge_health(mirrors, now_ms);
    }
    if (begins || mirrors->pump.inbox.first != NULL) {
        node_pump_begin_turn(&mirrors->pump);
        return UINT64_MAX;
    }
    if (retry_ms != UINT64_MAX) {
        return retry_ms;
    }
    if (!mirrors->is_mirror) {
        return UINT64_MAX;
    }
    return mirrors->warn_ms < mirrors->due_ms ? mirrors->warn_ms
                                              : mirrors->due_ms;
}

bool node_mirrors_is_behind(struct node_mirrors *mirrors)
{
    return mirrors->is_mirror && node_clock_ms() >= mirrors->in_step_ms;
}

bool node_mirrors_is_starting(struct node_mirrors *mirrors)
{
    return mirrors->is_mirror && mirrors->in_step_ms == 0;
}

bool node_mirrors_take_restart(struct node_mirrors *mirrors)
{
    const bool must_restart = mirrors->must_restart;

    mirrors->must_restart = false;
    return must_restart;
}

struct node_mirrors *node_mirrors_new(const struct node_given *given,
                                      struct node_links *links,
                                      struct node_captures *captures)
{
    struct node_mirrors *mirrors = calloc(1, sizeof(*mirrors));

    if (mirrors != NULL) {
        mirrors->given = given;
        mirrors->links = links;
        mirrors->captures = captures;
        mirrors->is_mirror = node_config_is_mirror(given->config);
        mirrors->warn_ms = node_clock_ms() + IN_STEP_MS;
        mirrors->pump = (struct node_pump){.loop = given->loop,
                                           .links = links,
                                           .context = mirrors,
                                           .run = run_turn,
                                           .done = end_turn};
        mirrors->job.pump = &mirrors->pump;
        mirrors->job.mirror.ledger = given->ledger;
        store_mirror_forget(&mirrors->job.mirror);
    }
    return mirrors;
}

void node_mirrors_stop(struct node_mirrors *mirrors)
{
    mirrors->pump.is_stopping = true;
}

bool node_mirrors_have_stopped(const struct node_mirrors *mirrors)
{
    return !mirrors->pump.is_working;
}

void node_mirrors_free(struct node_mirrors *mirrors)
{
    if (mirrors != NULL) {
        node_pump_clear(&mirrors->pump);
        store_mirror_forget(&mirrors->job.mirror);
        free(mirrors);
    }
}
