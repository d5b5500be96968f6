/* SPDX-License-Identifier: Apache-2.0 */
#include "former_partners.h"

#include "../process/clock.h"
#include "system/array.h"
#include "workflow/partners/ask_former.h"

#define REST_MIN_MS 5000
#define REST_MAX_MS 1800000

/* Finding the teams gets at most a hundredth of one core. */
#define FIND_PAUSE_FACTOR 100

struct turn {
    struct assay_id team;
    bool has_failed;
    uint64_t due_ms;
    uint64_t rest_ms;
};

/* A team mostly keeps its index. */
static struct turn turn_of(const struct node_job_run *run,
                           const struct store_former *former, size_t index)
{
    const struct node_former_partners *job = run->state;
    const struct turn *turns = system_array_items(&job->turns);
    const size_t count = job->turns.len / sizeof(*turns);

    for (size_t i = 0; i < count; i++) {
        const struct turn *turn = &turns[(index + i) % count];

        if (assay_id_equal(&turn->team, &former->team)) {
            return *turn;
        }
    }
    return (struct turn){.team = former->team, .rest_ms = REST_MIN_MS};
}

static void ask(const struct node_job_run *run,
                const struct assay_buffer *found,
                const struct store_former *former, struct turn *turn)
{
    struct partners_asking asking = {.ledger = run->ledger,
                                     .now_s = node_clock_wall_s(),
                                     .watch = run->watch,
                                     .formers = found};
    const enum assay_err err = partners_former_ask(&asking, former);
    char team[ASSAY_ID_TEXT_MAX];

    assay_id_format(ASSAY_ID_TEAM, former->team.hash, team);
    if (err != ASSAY_OK && err != ASSAY_E_STOPPED) {
        node_log_event(&run->log, NODE_LOG_ERROR, "ledger-not-writable",
                       "reason", assay_err_phrase(err));
    } else if (err == ASSAY_OK && asking.has_failed && !turn->has_failed) {
        node_log_event(&run->log, NODE_LOG_WARN, "former-partner-away", "team",
                       team);
    }
    turn->has_failed = asking.has_failed;
    turn->due_ms = node_clock_ms() + turn->rest_ms;
    turn->rest_ms =
        turn->rest_ms < REST_MAX_MS / 2 ? 2 * turn->rest_ms : REST_MAX_MS;
}

static void ask_due(struct node_job_run *run, const struct assay_buffer *found)
{
    struct node_former_partners *job = run->state;
    const struct store_former *formers = system_array_items(found);
    struct assay_buffer turns = {0};

    for (size_t i = 0; i < found->len / sizeof(*formers); i++) {
        struct turn turn = turn_of(run, &formers[i], i);

        if (node_clock_ms() >= turn.due_ms && !node_job_is_stopping(run)) {
            ask(run, found, &formers[i], &turn);
        }
        SYSTEM_ARRAY_ADD(&turns, turn);
    }
    assay_buffer_clear(&job->turns);
    job->turns = turns;
}

void node_former_partners_prepare(void *state,
                                  const struct node_job_shared *shared)
{
    struct node_former_partners *job = state;
    const bool is_off = shared->config->asks_former == 0;

    if (is_off != job->settings.is_off) {
        assay_buffer_clear(&job->turns);
    }
    job->settings = (struct store_former_settings){
        .is_off = is_off,
        .allows_private = shared->config->allows_private != 0};
}

/* The node's start waits for the first run, so that commands know the settings
 * from then on. That run asks nobody. */
void node_former_partners_run(struct node_job_run *run)
{
    struct node_former_partners *job = run->state;
    const uint64_t began_ms = node_clock_ms();
    const uint64_t now_s = node_clock_wall_s();
    struct assay_buffer found = {0};
    const enum assay_err err =
        store_former_settings_put(run->ledger, now_s, &job->settings);

    if (!job->has_begun) {
        job->has_begun = true;
        run->pause_ms = 1;
    } else if (err == ASSAY_OK &&
               partners_former_find(run->ledger, now_s, &found) == ASSAY_OK) {
        run->pause_ms += FIND_PAUSE_FACTOR * (node_clock_ms() - began_ms);
        ask_due(run, &found);
    }
    assay_buffer_clear(&found);
}

void node_former_partners_finish(struct node_job_run *run)
{
    struct node_former_partners *job = run->state;

    assay_buffer_clear(&job->turns);
}
