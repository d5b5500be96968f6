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
    bool is_behind;
    uint64_t due_ms;
    uint64_t rest_ms;
};

static void ask(const struct node_job_run *run, struct partners_asking *asking,
                const struct store_former *former, struct turn *turn)
{
    asking->now_s = node_clock_wall_s();
    const enum assay_err err = partners_former_ask(asking, former);
    char team[ASSAY_ID_TEXT_MAX];

    assay_id_format(ASSAY_ID_TEAM, former->team.hash, team);
    if (err != ASSAY_OK && err != ASSAY_E_STOPPED) {
        node_log_event(&run->log, NODE_LOG_ERROR, "ledger-not-writable",
                       "reason", assay_err_phrase(err));
    } else if (asking->has_asked && asking->is_behind && !turn->is_behind) {
        node_log_event(&run->log, NODE_LOG_WARN, "former-partner-away", "team",
                       team);
    }
    turn->is_behind = asking->is_behind;
    turn->due_ms = node_clock_ms() + turn->rest_ms;
    turn->rest_ms =
        turn->rest_ms < REST_MAX_MS / 2 ? 2 * turn->rest_ms : REST_MAX_MS;
}

/* All that can end a path: the ties, the suppliers and the kept rooms.
 */
static void describe(const struct partners_formers *found,
                     struct assay_buffer *text)
{
    const struct store_former *teams = system_array_items(&found->teams);

    for (size_t i = 0; i < found->teams.len / sizeof(*teams); i++) {
        SYSTEM_ARRAY_ADD(text, teams[i].team);
        assay_buffer_add_byte(text, teams[i].refuses);
        assay_buffer_add_byte(text, teams[i].is_chosen);
    }
    SYSTEM_ARRAY_ADD(text, found->suppliers.len);
    SYSTEM_ARRAY_ADD(text, found->kept.count);
}

/* One parting can concern all teams, so their pauses then begin anew. */
static void ask_due(struct node_job_run *run,
                    const struct partners_formers *found)
{
    struct node_former_partners *job = run->state;
    const struct store_former *formers = system_array_items(&found->teams);
    const size_t count = found->teams.len / sizeof(*formers);
    const struct turn first = {.rest_ms = REST_MIN_MS};
    struct partners_asking asking = {
        .ledger = run->ledger, .watch = run->watch, .found = found};
    struct assay_buffer paths = {};

    describe(found, &paths);
    if (!assay_bytes_equal(assay_buffer_bytes(&paths),
                           assay_buffer_bytes(&job->paths))) {
        assay_buffer_clear(&job->turns);
    }
    assay_buffer_clear(&job->paths);
    job->paths = paths;
    for (size_t i = job->turns.len / sizeof(first); i < count; i++) {
        SYSTEM_ARRAY_ADD(&job->turns, first);
    }
    struct turn *turns = system_array_items(&job->turns);

    for (size_t i = 0; !job->turns.has_failed && i < count; i++) {
        if (node_clock_ms() >= turns[i].due_ms && !node_job_is_stopping(run) &&
            !(formers[i].is_chosen && found->is_comparing)) {
            ask(run, &asking, &formers[i], &turns[i]);
        }
        node_job_wake_at(run, turns[i].due_ms);
    }
    assay_buffer_clear(&asking.dead);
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
    struct partners_formers found = {};
    const enum assay_err err =
        store_former_settings_put(run->ledger, now_s, &job->settings);

    if (!job->has_begun) {
        job->has_begun = true;
        run->pause_ms = 1;
        run->rest_ms = 0;
    } else if (err == ASSAY_OK &&
               partners_former_find(run->ledger, now_s, &found) == ASSAY_OK) {
        run->pause_ms += FIND_PAUSE_FACTOR * (node_clock_ms() - began_ms);
        ask_due(run, &found);
    }
    partners_formers_clear(&found);
}

void node_former_partners_finish(struct node_job_run *run)
{
    struct node_former_partners *job = run->state;

    assay_buffer_clear(&job->turns);
    assay_buffer_clear(&job->paths);
}
