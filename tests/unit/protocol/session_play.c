/* SPDX-License-Identifier: Apache-2.0 */
#include "session_play.h"

#include <stdio.h>

/* A dial takes two round trips. */
#define DELAY_MS 10
#define DIAL_MS (4 * DELAY_MS)

/* Points that a story tells of; a ping costs fewer. */
#define BLAME_MIN 50

static const char *const names[] = {"ann", "ben"};

static uint64_t now_ms(const struct play *play)
{
    return sim_now_us(play->sim) / SIM_MS;
}

/* ---------------------------------------------------------------- lines */

/* Ends a run of messages of one type, of which only the first is told. */
static void end_run(struct play *play)
{
    const char *from = names[play->run_node];
    const char *to = names[1 - play->run_node];

    if (play->run_count > 2) {
        story_add(&play->story, play->run_ms, "%s -> %s: ... %zu more ...",
                  from, to, play->run_count - 2);
    }
    if (play->run_count > 1) {
        story_add(&play->story, play->run_ms, "%s -> %s: %s", from, to,
                  play->run_last);
    }
    play->run_count = 0;
}

static void tell_message(struct play *play, enum play_node node,
                         struct assay_bytes bytes)
{
    struct assay_message message;

    assert_int_equal(assay_message_open(bytes, &message), ASSAY_OK);
    if (play->run_count > 0 && play->run_node == node &&
        play->run_type == message.type && play->run_ms == now_ms(play)) {
        play->run_count++;
        message_text(play->history, bytes, play->run_last);
        return;
    }
    end_run(play);
    message_text(play->history, bytes, play->run_last);
    story_add(&play->story, now_ms(play), "%s -> %s: %s", names[node],
              names[1 - node], play->run_last);
    play->run_count = 1;
    play->run_node = node;
    play->run_type = message.type;
    play->run_ms = now_ms(play);
}

static void tell(struct play *play, enum play_node node, const char *text)
{
    end_run(play);
    story_add(&play->story, play->moment_ms, "%s: %s", names[node], text);
}

static void tell_count(struct play *play, enum play_node node, size_t count,
                       size_t *told, const char *what)
{
    char text[MESSAGE_TEXT_MAX];

    if (count > *told) {
        (void)snprintf(text, sizeof(text), "%zu record%s %s", count - *told,
                       count - *told == 1 ? "" : "s", what);
        tell(play, node, text);
        *told = count;
    }
}

static void tell_blame(struct play *play, enum play_node node)
{
    const struct side *side = &play->pair->sides[node];
    struct assay_session_stats stats = {.score = 0};
    char text[MESSAGE_TEXT_MAX];

    if (side->session != NULL) {
        assay_session_stats(side->session, &stats);
    }
    if (stats.score >= play->told[node].score + BLAME_MIN) {
        (void)snprintf(text, sizeof(text), "holds %u points against %s",
                       (unsigned)stats.score, names[1 - node]);
        tell(play, node, text);
    }
    play->told[node].score = stats.score;
}

static bool follow_all(const struct play *play)
{
    return play->ann->config.follows.is_all && play->ben->config.follows.is_all;
}

/* What a node has concluded since the last time. */
static void tell_changes(struct play *play, enum play_node node)
{
    const struct side *side = &play->pair->sides[node];
    struct play_told *told = &play->told[node];

    tell_count(play, node, side->accepted_count, &told->accepted_count,
               "stored");
    tell_count(play, node, side->held_count, &told->held_count, "held already");
    tell_count(play, node, side->early_count, &told->early_count,
               "too early to store");
    tell_count(play, node, side->unwanted_count, &told->unwanted_count,
               "not wanted");
    tell_count(play, node, side->lacked_count, &told->lacked_count,
               "not to be had from this peer");
    if (side->blob_lacked_count > told->blob_lacked_count) {
        tell(play, node, "the capture is not to be had from this peer");
        told->blob_lacked_count = side->blob_lacked_count;
    }
    if (play->is_withholding[1 - node]) {
        tell_blame(play, node);
    }
    if (side->synced_count > told->synced_count) {
        assert_true(!side->is_equal || !follow_all(play) ||
                    memledger_equal(play->ann->ledger, play->ben->ledger));
        tell(play, node,
             side->is_equal ? "the ledgers are equal" : "the ledgers differ");
        told->synced_count = side->synced_count;
    }
}

/* Time goes on: tells what became of the messages so far. */
static void end_moment(struct play *play)
{
    tell_changes(play, PLAY_ANN);
    tell_changes(play, PLAY_BEN);
    end_run(play);
}

static void begin_moment(struct play *play)
{
    if (play->moment_ms != now_ms(play)) {
        end_moment(play);
        play->moment_ms = now_ms(play);
    }
}

/* ---------------------------------------------------------------- nodes */

static void open_session(struct play *play, enum play_node node, uint32_t conn)
{
    struct side *side = &play->pair->sides[node];

    play->conns[node] = conn;
    side->is_closed = false;
    side->config.now_ms = now_ms(play);
    assert_int_equal(assay_session_new(&side->config, &side->session),
                     ASSAY_OK);
}

static void end_session(struct play *play, enum play_node node)
{
    struct side *side = &play->pair->sides[node];

    assay_session_free(side->session);
    side->session = NULL;
}

static bool is_sign_of_life(struct assay_bytes bytes)
{
    struct assay_message message;

    assert_int_equal(assay_message_open(bytes, &message), ASSAY_OK);
    return message.type == ASSAY_MSG_PING || message.type == ASSAY_MSG_PONG;
}

/* Sends what a node has to say, and sets its timer. */
static void settle(struct play *play, enum play_node node)
{
    struct side *side = &play->pair->sides[node];
    uint64_t deadline_ms;

    while (assay_session_has_output(side->session, now_ms(play))) {
        struct assay_bytes message = side_pull(side, now_ms(play));

        if (message.len == 0) {
            break;
        }
        if (play->is_withholding[node] && !is_sign_of_life(message)) {
            continue;
        }
        if (play->has_pings || !is_sign_of_life(message)) {
            tell_message(play, node, message);
        }
        sim_send(play->sim, node, play->conns[node], message);
    }
    if (assay_session_is_over(side->session)) {
        sim_close(play->sim, node, play->conns[node]);
        end_session(play, node);
        return;
    }
    deadline_ms = assay_session_deadline_ms(side->session);
    sim_set_timer(play->sim, node,
                  deadline_ms == UINT64_MAX ? SIM_NEVER : deadline_ms * SIM_MS);
}

static void on_event(void *context, struct sim *sim,
                     const struct sim_event *event)
{
    struct play *play = context;
    enum play_node node = (enum play_node)event->node;
    struct side *side = &play->pair->sides[node];
    (void)sim;

    begin_moment(play);
    if (event->type == SIM_CONNECTED) {
        open_session(play, node, event->conn);
    }
    if (side->session == NULL) {
        return;
    }
    if (event->type == SIM_MESSAGE) {
        side_feed(side, now_ms(play), event->bytes);
    } else if (event->type == SIM_TIMER) {
        side_tick(side, now_ms(play));
    } else if (event->type == SIM_LOST) {
        tell(play, node, "the connection is lost");
        end_session(play, node);
        return;
    }
    settle(play, node);
}

/* ----------------------------------------------------------------- play */

struct play *play_new(uint64_t seed)
{
    struct play *play = test_calloc(1, sizeof(*play));
    struct sim_config config = {.seed = 1,
                                .node_count = 2,
                                .delay_median_us = DELAY_MS * SIM_MS,
                                .dial_timeout_us = SIM_S};

    play->history = history_new(seed);
    play->pair = pair_new();
    play->ann = &play->pair->sides[PLAY_ANN];
    play->ben = &play->pair->sides[PLAY_BEN];
    play->sim = sim_new(&config, on_event, play);
    play->moment_ms = now_ms(play);
    sim_start(play->sim, PLAY_ANN);
    sim_start(play->sim, PLAY_BEN);
    return play;
}

void play_free(struct play *play)
{
    sim_free(play->sim);
    pair_free(play->pair);
    history_free(play->history);
    test_free(play);
}

size_t play_give(struct play *play, enum play_node node, size_t record)
{
    if (node != PLAY_BEN) {
        memledger_put(play->ann->ledger, play->history, record);
    }
    if (node != PLAY_ANN) {
        memledger_put(play->ben->ledger, play->history, record);
    }
    return record;
}

size_t play_begin_log(struct play *play)
{
    size_t team = play_give(play, PLAY_BOTH, history_found(play->history));

    play_add_claims(play, PLAY_BOTH, team, 1);
    return team;
}

void play_add_claims(struct play *play, enum play_node node, size_t grant,
                     size_t count)
{
    for (size_t added = 0; added < count; added++) {
        (void)play_give(play, node, history_claim(play->history, grant));
    }
}

void play_connect(struct play *play)
{
    sim_dial(play->sim, PLAY_ANN, PLAY_BEN, 0);
    sim_run_until(play->sim, sim_now_us(play->sim) + DIAL_MS * SIM_MS);
}

void play_meet(struct play *play)
{
    play_connect(play);
    play_run(play, 1000);
    end_moment(play);
    assert_true(play->ann->is_equal);
    assert_true(play->ben->is_equal);
    story_clear(&play->story);
}

void play_disconnect(struct play *play)
{
    begin_moment(play);
    end_moment(play);
    story_add(&play->story, now_ms(play), "(the connection breaks)");
    sim_break(play->sim, play->conns[PLAY_ANN]);
    sim_run_until(play->sim, sim_now_us(play->sim));
}

void play_run(struct play *play, uint64_t ms)
{
    begin_moment(play);
    for (enum play_node node = PLAY_ANN; node <= PLAY_BEN; node++) {
        if (play->pair->sides[node].session != NULL) {
            settle(play, node);
        }
    }
    sim_run_until(play->sim, sim_now_us(play->sim) + ms * SIM_MS);
}

bool play_announce(struct play *play, enum play_node node, size_t record)
{
    struct assay_id news = history_item(play->history, record)->id;

    return assay_session_tell(play->pair->sides[node].session, &news);
}

void play_expect(struct play *play, const char *text)
{
    end_moment(play);
    story_expect(&play->story, text);
}
