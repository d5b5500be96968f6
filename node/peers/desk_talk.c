/* SPDX-License-Identifier: Apache-2.0 */
#include "desk_talk.h"

#include "desk_lists.h"

/* A want, or the answer, was dropped if nothing comes for so long. */
#define ANSWER_MS 30000

/* The digest is said again, in case it was dropped. */
#define REPEAT_MS 60000

/* A node that says nothing for so long takes no part in the desk. */
#define SILENCE_MS 3000

/* After a failure, such as a full disk. */
#define REST_MS 5000

/* Between two checks of an inventory: at least this, and some times as long as
 * the last one took. */
#define PASS_MS 200
#define PASS_FACTOR 4

/* Records are asked for by id when nothing else has brought any for so long. */
#define STALL_MS 1000

/* This node may never keep some of what other teams have added, by its quotas
 * or its settings. That must not keep the desk from moving. */
#define OTHERS_MS 30000

#define PROGRESS_MAX 128

static bool is_same(const uint8_t *a, const uint8_t *b)
{
    return memcmp(a, b, ASSAY_HASH_SIZE) == 0;
}

static void say(const struct node_desk_talk *talk,
                const struct node_desk_world *world, enum assay_desk_step step,
                struct assay_bytes data)
{
    const struct assay_desk_message message = {
        .team = talk->team, .step = step, .data = data};

    world->send(world->context, talk->link, &message);
}

static void want(struct node_desk_talk *talk,
                 const struct node_desk_world *world, struct assay_bytes place)
{
    const struct assay_desk_message message = {.team = talk->team,
                                               .step = ASSAY_DESK_WANT,
                                               .number = ++talk->pull.number,
                                               .list = talk->pull.list,
                                               .place = place};

    talk->pull.until_ms = world->now_ms + ANSWER_MS;
    world->send(world->context, talk->link, &message);
}

/* A restored node may lack what it had when the desk was handed over. It makes
 * sure, unless the source is too old to help. */
static bool may_open(const struct node_desk_talk *talk)
{
    return talk->is_released && (talk->is_complete || !talk->may_ask_again);
}

static void begin_pull(struct node_desk_talk *talk,
                       const struct node_desk_world *world,
                       enum assay_desk_list list)
{
    talk->pull.is_on = true;
    talk->pull.list = list;
    talk->is_final_pull = may_open(talk);
    memcpy(talk->pull.digest, talk->theirs, ASSAY_HASH_SIZE);
    want(talk, world, ASSAY_BYTES_NONE);
}

/* --- The new node */

static void ask_for_lacking(const struct node_desk_talk *talk,
                            const struct node_desk_world *world)
{
    for (size_t i = 0; i < talk->check.wanted_count; i++) {
        world->fetch(world->context, talk->link, &talk->check.wanted[i]);
    }
    if (talk->counts.files_lacking + talk->counts.others_lacking > 0) {
        world->look_for_files(world->context);
    }
}

static enum assay_err end_pass(struct node_desk_talk *talk,
                               const struct node_desk_world *world)
{
    const struct store_inventory_counts *counts = &talk->check.counts;
    struct store_move_progress progress = {.counts = *counts,
                                           .is_guest = talk->is_guest};
    uint8_t space[PROGRESS_MAX];
    struct assay_cbor_writer writer;

    if (talk->progress_ms == 0 ||
        counts->records_lacking < talk->counts.records_lacking ||
        counts->files_lacking < talk->counts.files_lacking ||
        counts->others_lacking < talk->counts.others_lacking) {
        talk->progress_ms = world->now_ms;
    }
    const uint64_t stalled_ms = world->now_ms - talk->progress_ms;

    talk->counts = *counts;
    talk->pass_ms = world->now_ms + PASS_MS +
                    PASS_FACTOR * (world->now_ms - talk->pass_began_ms);
    if (stalled_ms >= STALL_MS) {
        ask_for_lacking(talk, world);
    }
    progress.is_complete =
        counts->records_lacking + counts->files_lacking == 0 &&
        (counts->others_lacking == 0 || stalled_ms >= OTHERS_MS);
    talk->is_complete = progress.is_complete;
    assay_hasher_end(&talk->check.hasher, progress.inventory);
    memcpy(progress.decisions, talk->merged, ASSAY_HASH_SIZE);
    assay_cbor_writer_init(&writer, space, sizeof(space));
    store_move_progress_write(&writer, &progress);
    say(talk, world, ASSAY_DESK_LACKS, (struct assay_bytes){space, writer.len});
    return store_move_note(world->ledger, &talk->team, counts, world->now_s);
}

static void go_on_arriving(struct node_desk_talk *talk,
                           const struct node_desk_world *world)
{
    if (may_open(talk) && talk->has_marks) {
        /* A reader's report is no part of a batch, and may have come late. */
        begin_pull(talk, world, ASSAY_DESK_DECISIONS);
    } else if (!talk->has_trusted || may_open(talk)) {
        begin_pull(talk, world, ASSAY_DESK_TRUSTED);
    } else if (world->now_ms >= talk->pass_ms) {
        talk->pass_began_ms = world->now_ms;
        store_inventory_check_init(&talk->check);
        begin_pull(talk, world, ASSAY_DESK_INVENTORY);
    }
}

/* --- The old node */

static enum assay_err hear_lacks(const struct node_desk_talk *talk,
                                 const struct node_desk_world *world,
                                 struct assay_bytes data)
{
    struct store_move_progress progress;
    enum assay_err err = ASSAY_E_BUSY;

    if (!store_move_progress_read(data, &progress)) {
        return ASSAY_E_MALFORMED;
    }
    if (progress.is_complete) {
        err = store_move_hand_over(world->ledger, &talk->team, &talk->node,
                                   &progress, world->now_s);
    }
    return err == ASSAY_E_BUSY ? store_move_note(world->ledger, &talk->team,
                                                 &progress.counts, world->now_s)
                               : err;
}

/* --- Both */

static enum assay_err end_pull(struct node_desk_talk *talk,
                               const struct node_desk_world *world)
{
    talk->pull.is_on = false;
    if (talk->pull.list == ASSAY_DESK_INVENTORY) {
        return end_pass(talk, world);
    }
    if (talk->pull.list == ASSAY_DESK_TRUSTED) {
        talk->has_trusted = true;
        talk->has_marks = may_open(talk);
        return ASSAY_OK;
    }
    memcpy(talk->merged, talk->pull.digest, ASSAY_HASH_SIZE);
    return talk->is_final_pull && talk->role == NODE_DESK_SOURCE
               ? store_move_arrive(world->ledger, &talk->team, world->now_s)
               : ASSAY_OK;
}

static enum assay_err hear_piece(struct node_desk_talk *talk,
                                 const struct node_desk_world *world,
                                 const struct assay_desk_message *piece)
{
    if (!talk->pull.is_on || piece->number != talk->pull.number) {
        return ASSAY_OK;
    }
    enum assay_err err = node_desk_lists_take(talk, world, piece->data);

    if (err == ASSAY_OK && piece->place.len > 0) {
        want(talk, world, piece->place);
    } else if (err == ASSAY_OK) {
        err = end_pull(talk, world);
    }
    if (err != ASSAY_OK) {
        talk->pull.is_on = false;
        talk->rest_ms = world->now_ms + REST_MS;
    }
    return err;
}

static void hear_state(struct node_desk_talk *talk,
                       const struct assay_desk_message *message)
{
    if (message->data.len == ASSAY_HASH_SIZE) {
        memcpy(talk->theirs, message->data.data, ASSAY_HASH_SIZE);
        talk->has_theirs = true;
    }
    if (message->step == ASSAY_DESK_ASK) {
        talk->is_asked = true;
        /* The other side has begun anew, and may have dropped our want. */
        talk->pull.is_on = false;
    }
}

enum assay_err node_desk_talk_hear(struct node_desk_talk *talk,
                                   const struct node_desk_world *world,
                                   const struct assay_desk_message *message)
{
    switch (message->step) {
    case ASSAY_DESK_ASK:
    case ASSAY_DESK_STATE:
        hear_state(talk, message);
        return ASSAY_OK;
    case ASSAY_DESK_WANT:
        return node_desk_lists_answer(talk, world, message);
    case ASSAY_DESK_PIECE:
        return hear_piece(talk, world, message);
    case ASSAY_DESK_LACKS:
        return talk->role == NODE_DESK_TARGET
                   ? hear_lacks(talk, world, message->data)
                   : ASSAY_OK;
    case ASSAY_DESK_MOVED:
        talk->is_released = talk->role == NODE_DESK_SOURCE;
        talk->may_ask_again = message->data.len > 0;
        return ASSAY_OK;
    default:
        return ASSAY_OK;
    }
}

static void tell(struct node_desk_talk *talk,
                 const struct node_desk_world *world)
{
    if (talk->told_ms != 0 && !talk->is_asked &&
        is_same(talk->told, world->digest) &&
        world->now_ms - talk->told_ms < REPEAT_MS) {
        return;
    }
    say(talk, world, talk->told_ms == 0 ? ASSAY_DESK_ASK : ASSAY_DESK_STATE,
        (struct assay_bytes){world->digest, ASSAY_HASH_SIZE});
    if (talk->role == NODE_DESK_HEIR) {
        say(talk, world, ASSAY_DESK_MOVED,
            (struct assay_bytes){(const uint8_t[]){1}, 1});
    }
    memcpy(talk->told, world->digest, ASSAY_HASH_SIZE);
    talk->told_ms = world->now_ms;
    talk->is_asked = false;
}

void node_desk_talk_work(struct node_desk_talk *talk,
                         const struct node_desk_world *world)
{
    tell(talk, world);
    if (talk->pull.is_on && world->now_ms >= talk->pull.until_ms) {
        talk->pull.is_on = false;
    }
    if (talk->pull.is_on || !talk->has_theirs || talk->role == NODE_DESK_HEIR ||
        world->now_ms < talk->rest_ms) {
        return;
    }
    if (is_same(talk->theirs, world->digest)) {
        memcpy(talk->merged, talk->theirs, ASSAY_HASH_SIZE);
    }
    if (!is_same(talk->theirs, talk->merged)) {
        begin_pull(talk, world, ASSAY_DESK_DECISIONS);
    } else if (talk->role == NODE_DESK_SOURCE) {
        go_on_arriving(talk, world);
    }
}

bool node_desk_talk_awaits(const struct node_desk_talk *talk, uint64_t now_ms)
{
    if (talk->role == NODE_DESK_HEIR) {
        return false;
    }
    if (!talk->has_theirs) {
        return now_ms < talk->told_ms + SILENCE_MS;
    }
    return !is_same(talk->theirs, talk->merged);
}
