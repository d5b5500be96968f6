/* SPDX-License-Identifier: Apache-2.0 */
#include "receipts.h"

#include "../process/clock.h"
#include "pump.h"
#include "store/receipts/exchange.h"
#include "store/receipts/signing.h"
#include "system/array.h"

/* A mirror must show what its first node shows, so it asks so often. */
#define MIRROR_ASK_MS 1000

/* All series are listed once in so many rounds. In between, a series is listed
 * for a while after it has grown: more than once, as a want may be dropped. */
#define WHOLE_ROUNDS 10
#define NEWS_S ((uint64_t)3 * STORE_RECEIPTS_ROUND_S)

/* A shorter answer had room for another receipt, so it was complete. */
#define COMPLETE_LEN (ASSAY_DESK_DATA_MAX / 4)

/* How long a node waits for a peer to ask, before it signs without. */
#define LONELY_ROUNDS 6

/* One turn on the pool. */
struct job {
    struct node_pump *pump;
    struct store_receipt_signer signer;
    bool is_mirror;
    struct assay_key first_node;
    struct assay_buffer wanted;
    uint64_t round_count;     /* At 0, the next round lists all series. */
    struct assay_buffer told; /* The links of the last round, sorted. */

    /* In. */
    bool signs;
    struct assay_buffer links; /* Of uint32_t: the peers to ask. */

    /* Out. */
    bool has_more;
    uint32_t forger; /* A link; 0: none. */
    enum assay_err err;
};

struct node_receipts {
    const struct node_given *given;
    struct node_links *links;
    struct node_pump pump;
    bool has_asked;
    uint64_t sign_ms;
    uint64_t ask_ms;
    struct node_letters wants; /* They join the inbox behind the answers. */
    struct job job;
};

/* --- On the pool */

static void note(struct job *job, enum assay_err err)
{
    job->err = job->err == ASSAY_OK ? err : job->err;
}

static void say(struct job *job, uint32_t link, enum assay_desk_step step,
                const struct assay_cbor_writer *data)
{
    if (data->len > 0) {
        node_letters_write(&job->pump->replies, link,
                           &(struct assay_desk_message){
                               .step = step, .data = {data->data, data->len}});
    }
}

static void ask_for_all(struct job *job, uint32_t link)
{
    uint8_t space[ASSAY_DESK_DATA_MAX];
    struct assay_cbor_writer want;

    assay_cbor_writer_init(&want, space, sizeof(space));
    note(job,
         store_receipts_write_want(job->signer.ledger, &job->wanted, 0, &want));
    say(job, link, ASSAY_DESK_WANT_RECEIPTS, &want);
}

static void ask_back(struct job *job, uint32_t link,
                     struct assay_bytes peers_want)
{
    uint8_t space[ASSAY_DESK_DATA_MAX];
    struct assay_cbor_writer want;

    assay_cbor_writer_init(&want, space, sizeof(space));
    note(job, store_receipts_write_lacking(job->signer.ledger, &job->wanted,
                                           peers_want, &want));
    say(job, link, ASSAY_DESK_WANT_RECEIPTS, &want);
}

static int compare_links(const void *left, const void *right)
{
    return system_array_order(*(const uint32_t *)left,
                              *(const uint32_t *)right);
}

/* Returns whether other series are wanted than before. */
static bool update_wanted(struct job *job)
{
    struct assay_buffer before = job->wanted;

    job->wanted = (struct assay_buffer){0};
    note(job, store_receipts_wanted(job->signer.ledger,
                                    job->is_mirror ? &job->first_node : NULL,
                                    node_clock_wall_s(), &job->wanted));
    const bool is_same = store_receipts_wanted_equal(&before, &job->wanted);

    assay_buffer_clear(&before);
    return !is_same;
}

/* Sends each peer its want of this round. */
static void ask_peers(struct job *job)
{
    const uint32_t *links = system_array_items(&job->links);
    const size_t count =
        system_array_unique(&job->links, sizeof(*links), compare_links);
    const bool is_whole = update_wanted(job) || job->is_mirror ||
                          job->round_count % WHOLE_ROUNDS == 0;
    uint8_t space[ASSAY_DESK_DATA_MAX];
    struct assay_cbor_writer want;

    assay_cbor_writer_init(&want, space, sizeof(space));
    note(job, store_receipts_write_want(
                  job->signer.ledger, &job->wanted,
                  is_whole ? 0 : node_clock_wall_s() - NEWS_S, &want));
    for (size_t i = 0; i < count; i++) {
        if (is_whole || system_array_has(&job->told, &links[i], sizeof(*links),
                                         compare_links)) {
            say(job, links[i], ASSAY_DESK_WANT_RECEIPTS, &want);
        } else {
            ask_for_all(job, links[i]);
        }
    }
    job->round_count++;
    assay_buffer_clear(&job->told);
    assay_buffer_add(&job->told, assay_buffer_bytes(&job->links));
}

static void answer(struct job *job, uint32_t link, struct assay_bytes want)
{
    uint8_t space[ASSAY_DESK_DATA_MAX];
    struct assay_cbor_writer receipts;

    assay_cbor_writer_init(&receipts, space, sizeof(space));
    note(job, store_receipts_answer(job->signer.ledger, want, &receipts));
    say(job, link, ASSAY_DESK_RECEIPTS, &receipts);
}

static void take(struct job *job, uint32_t link, struct assay_bytes receipts)
{
    struct store_receipts_intake intake = {
        .wanted = &job->wanted,
        .first_node = job->is_mirror ? &job->first_node : NULL,
        .now_s = node_clock_wall_s()};
    const enum assay_err err =
        store_receipts_take(job->signer.ledger, receipts, &intake);

    note(job, err);
    if (intake.has_forgery) {
        job->forger = link;
    } else if (err == ASSAY_OK && intake.added_count > 0 &&
               (job->is_mirror || receipts.len > COMPLETE_LEN)) {
        ask_for_all(job, link);
        job->round_count = 0; /* In case that want is dropped. */
    }
}

static void on_message(void *context, uint32_t link,
                       const struct assay_desk_message *message)
{
    struct job *job = context;

    if (message->step != ASSAY_DESK_WANT_RECEIPTS) {
        take(job, link, message->data);
        return;
    }
    answer(job, link, message->data);
    if (!job->is_mirror) {
        ask_back(job, link, message->data);
    }
}

static void run_turn(void *context)
{
    struct node_receipts *receipts = context;
    struct job *job = &receipts->job;

    if (job->signs) {
        note(job, store_receipts_sign(&job->signer, node_clock_wall_s(),
                                      &job->has_more));
    }
    node_pump_dispatch(job->pump, on_message, job);
    if (job->links.len > 0) {
        ask_peers(job);
    }
}

/* --- On the loop */

static void end_turn(void *context)
{
    struct node_receipts *receipts = context;
    struct job *job = &receipts->job;
    struct node_link *forger =
        node_links_by_number(receipts->links, job->forger);

    if (job->has_more) {
        receipts->sign_ms = 0;
    }
    if (job->forger != 0 && forger != NULL) {
        node_link_log(forger, NODE_LOG_WARN, "receipt-forged", NULL);
    }
    if (job->err != ASSAY_OK && node_links_may_log(receipts->links)) {
        node_log_event(receipts->given->log, NODE_LOG_WARN, "receipt-failed",
                       "reason", assay_err_phrase(job->err));
    }
}

static uint64_t sign_pause_ms(const struct node_receipts *receipts)
{
    return receipts->given->config->receipt_s * 1000;
}

static uint64_t ask_pause_ms(const struct node_receipts *receipts)
{
    const uint64_t interval_s = receipts->given->config->receipt_s;

    return receipts->job.is_mirror ? MIRROR_ASK_MS
                                   : store_receipts_round_s(interval_s) * 1000;
}

/* A mirror meets other nodes, too, but must show what its first node shows. */
static bool is_source(const struct node_receipts *receipts,
                      const struct node_link *link)
{
    return node_link_knows_desks(link) &&
           (!receipts->job.is_mirror ||
            assay_key_equal(link->node, &receipts->job.first_node));
}

static void list_peers(struct node_receipts *receipts)
{
    for (const struct node_link *link = node_links_after(receipts->links, NULL);
         link != NULL; link = node_links_after(receipts->links, link)) {
        if (is_source(receipts, link) &&
            !node_letters_have_link(&receipts->pump.outbox, link->number)) {
            SYSTEM_ARRAY_ADD(&receipts->job.links, link->number);
        }
    }
}

static bool has_peer(const struct node_receipts *receipts)
{
    const struct node_link *link = node_links_after(receipts->links, NULL);

    while (link != NULL && !is_source(receipts, link)) {
        link = node_links_after(receipts->links, link);
    }
    return link != NULL;
}

/* A restored node gets its own receipts back before it signs the next. */
static void begin_signing(struct node_receipts *receipts, uint64_t now_ms)
{
    if (!receipts->has_asked && !receipts->job.is_mirror &&
        receipts->job.links.len > 0) {
        receipts->has_asked = true;
        receipts->sign_ms = now_ms + ask_pause_ms(receipts) / 2;
    }
}

/* Whether there is anything for the pool to do. */
static bool fill_job(struct node_receipts *receipts, uint64_t now_ms)
{
    struct job *job = &receipts->job;

    job->has_more = false;
    job->forger = 0;
    job->err = ASSAY_OK;
    job->links.len = 0;
    job->signs = now_ms >= receipts->sign_ms;
    if (job->signs) {
        store_receipts_note_peers(&job->signer, has_peer(receipts),
                                  node_clock_wall_s());
        receipts->sign_ms = now_ms + sign_pause_ms(receipts);
    }
    if (now_ms >= receipts->ask_ms) {
        receipts->ask_ms = now_ms + ask_pause_ms(receipts);
        list_peers(receipts);
        begin_signing(receipts, now_ms);
    }
    node_letters_move(&receipts->wants, &receipts->pump.inbox);
    return job->signs || job->links.len > 0 ||
           receipts->pump.inbox.first != NULL;
}

uint64_t node_receipts_work(struct node_receipts *receipts)
{
    const uint64_t now_ms = node_clock_ms();

    if (!node_pump_is_ready(&receipts->pump)) {
        return UINT64_MAX;
    }
    const uint64_t retry_ms = node_pump_send(&receipts->pump);

    if (fill_job(receipts, now_ms)) {
        node_pump_begin_turn(&receipts->pump);
        return UINT64_MAX;
    }
    if (retry_ms != UINT64_MAX) {
        return retry_ms;
    }
    return receipts->sign_ms < receipts->ask_ms ? receipts->sign_ms
                                                : receipts->ask_ms;
}

bool node_receipts_take(struct node_receipts *receipts,
                        const struct node_link *link, struct assay_bytes bytes)
{
    struct assay_desk_message message;

    if (assay_desk_message_read(bytes, &message) != ASSAY_OK ||
        (message.step != ASSAY_DESK_WANT_RECEIPTS &&
         message.step != ASSAY_DESK_RECEIPTS)) {
        return false;
    }
    const bool is_want = message.step == ASSAY_DESK_WANT_RECEIPTS;
    struct node_letters *queue =
        is_want ? &receipts->wants : &receipts->pump.inbox;

    /* What is dropped here is asked for again. */
    if (!receipts->pump.is_stopping && (is_want || is_source(receipts, link)) &&
        !node_letters_have_link(queue, link->number) &&
        !(is_want &&
          node_letters_have_link(&receipts->pump.outbox, link->number))) {
        (void)node_letters_add(queue, link->number, bytes);
    }
    return true;
}

struct node_receipts *node_receipts_new(const struct node_given *given,
                                        struct node_links *links)
{
    struct node_receipts *receipts = calloc(1, sizeof(*receipts));

    if (receipts == NULL) {
        return NULL;
    }
    struct job *job = &receipts->job;

    receipts->given = given;
    receipts->links = links;
    receipts->pump = (struct node_pump){.loop = given->loop,
                                        .links = links,
                                        .context = receipts,
                                        .run = run_turn,
                                        .done = end_turn};
    receipts->job.pump = &receipts->pump;
    receipts->pump.is_stopping = given->is_alone;
    job->signer =
        (struct store_receipt_signer){.ledger = given->ledger,
                                      .key = given->key,
                                      .interval_s = given->config->receipt_s};
    store_receipts_note_start(&job->signer, node_clock_wall_s());
    job->is_mirror = node_config_is_mirror(given->config);
    if (job->is_mirror) {
        job->first_node = given->config->mirror_of.addresses->node;
    }
    receipts->ask_ms = node_clock_ms() + ask_pause_ms(receipts);
    receipts->sign_ms =
        job->is_mirror
            ? UINT64_MAX
            : node_clock_ms() + LONELY_ROUNDS * sign_pause_ms(receipts);
    return receipts;
}

void node_receipts_stop(struct node_receipts *receipts)
{
    receipts->pump.is_stopping = true;
}

bool node_receipts_have_stopped(const struct node_receipts *receipts)
{
    return !receipts->pump.is_working;
}

void node_receipts_free(struct node_receipts *receipts)
{
    if (receipts != NULL) {
        node_letters_clear(&receipts->wants);
        node_pump_clear(&receipts->pump);
        assay_buffer_clear(&receipts->job.wanted);
        assay_buffer_clear(&receipts->job.links);
        assay_buffer_clear(&receipts->job.told);
        store_receipt_signer_clear(&receipts->job.signer);
        free(receipts);
    }
}
