/* SPDX-License-Identifier: Apache-2.0 */
#include "recovery.h"

#include "../process/clock.h"
#include "pump.h"
#include "store/mirror/recovery.h"
#include "system/array.h"

#include <sodium.h>
#include <stdlib.h>

#define LOOK_MS 100

/* Then a want is sent again, also after a failure. */
#define ANSWER_MS 20000

/* The mirror has no more files when no byte has come for so long. */
#define FILES_MS 3000

/* A want for the state has about a hundred bytes. */
#define HELD_MAX 256

struct held_want {
    uint32_t link;
    size_t len;
    uint8_t bytes[HELD_MAX];
};

struct node_recovery {
    const struct node_given *given;
    struct node_catch_up *catch_up;
    struct node_mirrors *mirrors;
    struct node_captures *captures;
    struct node_pump pump;
    struct assay_buffer held; /* Of struct held_want, one for each link. */
    uint64_t look_ms;

    uint32_t link;   /* To the mirror that is being asked; 0: none. */
    uint64_t number; /* Of the last want. */
    uint64_t due_ms; /* Of its answer, or of the next byte of a file. */
    uint64_t received;

    /* The pool has these during a turn. */
    struct store_recovery job;
    enum assay_err err;
};

/* --- On the pool */

static void on_message(void *context, uint32_t link,
                       const struct assay_desk_message *message)
{
    struct node_recovery *recovery = context;

    if (message->step == ASSAY_DESK_WANT) {
        recovery->err = node_mirrors_answer(
            recovery->given->ledger, &recovery->pump.replies, link, *message);
    } else {
        recovery->err = store_recovery_take(&recovery->job, message->data,
                                            node_clock_wall_s());
    }
}

static void run_turn(void *context)
{
    struct node_recovery *recovery = context;

    node_pump_dispatch(&recovery->pump, on_message, recovery);
}

/* --- The restored node */

static void ask(struct node_recovery *recovery)
{
    uint8_t space[2 * STORE_KEY_MAX];
    struct assay_cbor_writer want;

    assay_cbor_writer_init(&want, space, sizeof(space));
    store_recovery_want(&recovery->job, &want);
    node_letters_write(
        &recovery->pump.outbox, recovery->link,
        &(struct assay_desk_message){.step = ASSAY_DESK_WANT,
                                     .number = ++recovery->number,
                                     .list = recovery->job.list,
                                     .data = {space, want.len}});
    recovery->due_ms = node_clock_ms() + ANSWER_MS;
}

static void end_turn(void *context)
{
    struct node_recovery *recovery = context;

    if (recovery->err != ASSAY_OK) {
        node_log_event(recovery->given->log, NODE_LOG_WARN,
                       "mirror-not-recovered", "reason",
                       assay_err_phrase(recovery->err));
        return;
    }
    if (recovery->link == 0 || recovery->pump.is_stopping) {
        return;
    }
    recovery->catch_up->progress_ms = node_clock_ms();
    if (recovery->job.list != STORE_MIRROR_END) {
        ask(recovery);
        return;
    }
    node_captures_configure(recovery->captures, recovery->given->config);
    recovery->due_ms = node_clock_ms() + FILES_MS;
}

static bool has_files(struct node_recovery *recovery)
{
    struct node_captures_counts counts;

    node_captures_count(recovery->captures, &counts);
    if (counts.used != recovery->received) {
        recovery->received = counts.used;
        recovery->due_ms = node_clock_ms() + FILES_MS;
    }
    return node_captures_are_idle(recovery->captures) ||
           node_clock_ms() >= recovery->due_ms;
}

static void note_asked(struct node_recovery *recovery)
{
    const struct store_restored_node node = {recovery->job.mirror, STORE_ASKED};

    if (!node_catch_up_note(recovery->catch_up, &node)) {
        recovery->look_ms = node_clock_ms() + ANSWER_MS;
    }
}

static void go_on_asking(struct node_recovery *recovery)
{
    if (node_links_by_number(recovery->pump.links, recovery->link) == NULL) {
        recovery->link = 0;
    } else if (recovery->job.list != STORE_MIRROR_END) {
        if (node_clock_ms() >= recovery->due_ms) {
            ask(recovery);
        }
    } else if (has_files(recovery)) {
        note_asked(recovery);
        recovery->link = 0;
    }
}

static bool is_settled(const struct node_recovery *recovery,
                       const struct node_link *link)
{
    return node_catch_up_asking(recovery->catch_up, link->node) == STORE_ASKED;
}

/* Returns whether the want is still held. */
static bool tend(struct node_recovery *recovery, const struct held_want *want)
{
    const struct node_link *link =
        node_links_by_number(recovery->pump.links, want->link);

    if (link == NULL) {
        return false;
    }
    if (is_settled(recovery, link)) {
        if (recovery->catch_up->is_behind) {
            return true;
        }
        (void)node_mirrors_take(recovery->mirrors, link,
                                (struct assay_bytes){want->bytes, want->len});
        return false;
    }
    if (recovery->link == 0) {
        recovery->link = want->link;
        recovery->job =
            (struct store_recovery){.ledger = recovery->given->ledger,
                                    .mirror = *link->node,
                                    .list = STORE_MIRROR_CHOICES};
        ask(recovery);
    }
    return true;
}

static void tend_all(struct node_recovery *recovery)
{
    struct held_want *wants = system_array_items(&recovery->held);
    size_t kept = 0;

    if (recovery->link != 0) {
        go_on_asking(recovery);
    }
    for (size_t i = 0; i < recovery->held.len / sizeof(*wants); i++) {
        if (tend(recovery, &wants[i])) {
            wants[kept++] = wants[i];
        }
    }
    recovery->held.len = kept * sizeof(*wants);
}

static void hold(struct node_recovery *recovery, uint32_t link,
                 struct assay_bytes bytes)
{
    struct held_want *wants = system_array_items(&recovery->held);
    struct held_want want = {.link = link, .len = bytes.len};

    memcpy(want.bytes, bytes.data, bytes.len);
    for (size_t i = 0; i < recovery->held.len / sizeof(*wants); i++) {
        if (wants[i].link == link) {
            wants[i] = want;
            return;
        }
    }
    SYSTEM_ARRAY_ADD(&recovery->held, want);
}

static bool take_from_mirror(struct node_recovery *recovery,
                             const struct node_link *link,
                             const struct assay_desk_message *message,
                             struct assay_bytes bytes)
{
    if (message->step == ASSAY_DESK_PIECE) {
        if (link->number == recovery->link &&
            message->number == recovery->number &&
            node_pump_is_ready(&recovery->pump) &&
            recovery->job.list != STORE_MIRROR_END) {
            recovery->number++; /* It is taken once. */
            (void)node_pump_receive(&recovery->pump, link->number, bytes);
        }
        return true;
    }
    if (!recovery->catch_up->is_behind && is_settled(recovery, link)) {
        return false;
    }
    if (message->list == STORE_MIRROR_STATE && bytes.len <= HELD_MAX) {
        hold(recovery, link->number, bytes);
    }
    return true;
}

/* --- Both */

bool node_recovery_take(struct node_recovery *recovery,
                        const struct node_link *link, struct assay_bytes bytes)
{
    const struct node_config *config = recovery->given->config;
    struct assay_desk_message message;

    if (assay_desk_message_read(bytes, &message) != ASSAY_OK ||
        !sodium_is_zero(message.team.hash, ASSAY_ID_SIZE)) {
        return false;
    }
    if (!node_config_is_mirror(config)) {
        return recovery->catch_up->was_restored &&
               node_config_has_mirror(config, link->node) &&
               take_from_mirror(recovery, link, &message, bytes);
    }
    if (message.step != ASSAY_DESK_WANT ||
        !assay_key_equal(link->node, &config->mirror_of.addresses->node)) {
        return false;
    }
    if (recovery->pump.inbox.first == NULL &&
        recovery->pump.outbox.first == NULL) {
        (void)node_pump_receive(&recovery->pump, link->number, bytes);
    }
    return true;
}

uint64_t node_recovery_work(struct node_recovery *recovery)
{
    if (!node_pump_is_ready(&recovery->pump)) {
        return UINT64_MAX;
    }
    if (recovery->pump.inbox.first != NULL) {
        node_pump_begin_turn(&recovery->pump);
        return UINT64_MAX;
    }
    if (recovery->held.len > 0 && node_clock_ms() >= recovery->look_ms) {
        recovery->look_ms = node_clock_ms() + LOOK_MS;
        tend_all(recovery);
    }
    const uint64_t retry_ms = node_pump_send(&recovery->pump);

    return recovery->held.len > 0 && recovery->look_ms < retry_ms
               ? recovery->look_ms
               : retry_ms;
}

struct node_recovery *node_recovery_new(struct node_catch_up *catch_up,
                                        struct node_mirrors *mirrors,
                                        struct node_captures *captures)
{
    struct node_recovery *recovery = calloc(1, sizeof(*recovery));

    if (recovery != NULL) {
        recovery->given = catch_up->given;
        recovery->catch_up = catch_up;
        recovery->mirrors = mirrors;
        recovery->captures = captures;
        recovery->pump = (struct node_pump){.loop = catch_up->given->loop,
                                            .links = catch_up->links,
                                            .context = recovery,
                                            .run = run_turn,
                                            .done = end_turn};
    }
    return recovery;
}

void node_recovery_stop(struct node_recovery *recovery)
{
    recovery->pump.is_stopping = true;
}

bool node_recovery_has_stopped(const struct node_recovery *recovery)
{
    return !recovery->pump.is_working;
}

void node_recovery_free(struct node_recovery *recovery)
{
    if (recovery != NULL) {
        node_pump_clear(&recovery->pump);
        assay_buffer_clear(&recovery->held);
        free(recovery);
    }
}
