/* SPDX-License-Identifier: Apache-2.0 */
#include "proving.h"

#include "../process/clock.h"

/* Proofs of one turn, and the pause after it. They fit into a link's queue. */
#define TURN_MAX 32
#define TURN_PAUSE_MS 100

/* A peer gets a tenth of a thread's time. */
#define REST_TIMES 9

/* A peer heeds a proof only for the records that it holds by then. */
#define REPEAT_PAUSE_MS 20000

/* A link's queue may have dropped some. */
#define RETRY_PAUSE_MS 600000

void node_proving_note_list(struct node_proving *proving,
                            struct assay_bytes list)
{
    uint8_t hash[ASSAY_HASH_SIZE];

    assay_hash(list, hash);
    if (memcmp(hash, proving->list, sizeof(hash)) != 0) {
        memcpy(proving->list, hash, sizeof(hash));
        proving->has_new_list = true;
        proving->commits = 0;
    }
}

void node_proving_note_offer(struct node_proving *proving)
{
    if (!proving->lacks_any) {
        proving->lacks_any = true;
        proving->due_ms = node_clock_ms() + NODE_PROVING_DELAY_MS;
        proving->commits = 0;
    }
}

static enum assay_err fill(struct node_proving *proving,
                           struct store_view *view,
                           const struct assay_buffer *holds)
{
    if (proving->has_new_list && node_clock_ms() >= proving->repeat_ms) {
        assay_buffer_clear(&proving->queue.sent);
        proving->repeat_ms = node_clock_ms() + REPEAT_PAUSE_MS;
        proving->has_new_list = false;
    }
    proving->commits = store_view_commits(view);
    return store_proof_queue_fill(&proving->queue, view, holds,
                                  &proving->lacks_any);
}

static enum assay_err send_some(struct node_proving *proving,
                                struct store_view *view, uint32_t link,
                                struct node_letters *replies)
{
    enum assay_err err = ASSAY_OK;

    for (size_t count = 0;
         err == ASSAY_OK && count < TURN_MAX && proving->queue.due.len > 0;) {
        struct assay_buffer file = {0};

        err = store_proof_queue_take(&proving->queue, view, &file);
        if (err == ASSAY_OK && file.len > 0) {
            node_letters_write(replies, link,
                               &(struct assay_desk_message){
                                   .step = ASSAY_DESK_PROOF,
                                   .data = assay_buffer_bytes(&file)});
            count++;
        }
        assay_buffer_clear(&file);
    }
    return err;
}

uint64_t node_proving_run(struct node_proving *proving, struct store_view *view,
                          const struct assay_buffer *holds, uint32_t link,
                          struct node_letters *replies)
{
    const uint64_t began_ms = node_clock_ms();

    proving->has_new_list |=
        proving->lacks_any && began_ms >= proving->repeat_ms + RETRY_PAUSE_MS;
    const bool owes_repeat =
        proving->has_new_list && began_ms >= proving->repeat_ms;
    const bool is_empty = proving->queue.due.len == 0;

    if (holds->len == 0 || (is_empty && !owes_repeat &&
                            proving->commits == store_view_commits(view))) {
        return 0;
    }
    if (began_ms < proving->due_ms) {
        return proving->due_ms;
    }
    enum assay_err err = is_empty ? fill(proving, view, holds) : ASSAY_OK;

    if (err == ASSAY_OK) {
        err = send_some(proving, view, link, replies);
    }
    if (err != ASSAY_OK) {
        proving->commits = 0;
    }
    const uint64_t now_ms = node_clock_ms();

    proving->due_ms = now_ms + REST_TIMES * (now_ms - began_ms) +
                      (proving->queue.due.len > 0 ? TURN_PAUSE_MS : 0);
    return proving->queue.due.len > 0 ? proving->due_ms : 0;
}
