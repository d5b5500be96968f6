/* SPDX-License-Identifier: Apache-2.0 */
#include "callers.h"

/* The upload of a key that was silent for so long is dropped. */
#define UPLOAD_IDLE_S 600

#define MINUTE_S 60

/* Far more than a person needs, and a brake on a stolen key. */
static const struct {
    uint64_t at_once;
    uint64_t a_minute;
} limits[WEB_COST_COUNT] = {
    [WEB_COST_CALL] = {3000, 1200},
    [WEB_COST_RECORD] = {2000, 60},
    [WEB_COST_CAPTURE] = {60, 2},
    [WEB_COST_BYTE] = {UINT64_C(1) << 30, UINT64_C(1) << 24},
    [WEB_COST_MEDIA_BYTE] = {UINT64_C(6) << 30, UINT64_C(1) << 26},
};

static void drop_upload(struct web_caller_state *state)
{
    if (state->upload != NULL) {
        (void)fclose(state->upload);
        state->upload = NULL;
    }
}

static void refill(struct web_caller_state *state, uint64_t now_s)
{
    for (size_t i = 0; i < WEB_COST_COUNT && now_s > state->seen_s; i++) {
        const uint64_t gained =
            (now_s / MINUTE_S - state->seen_s / MINUTE_S) * limits[i].a_minute;

        state->spent[i] -= gained < state->spent[i] ? gained : state->spent[i];
    }
    /* A slow call brings an old time; a clock that was set back, an older one.
     */
    if (now_s > state->seen_s || state->seen_s - now_s > UPLOAD_IDLE_S) {
        state->seen_s = now_s;
    }
}

/* Finds or makes the key's state. The caller unlocks the callers. */
static struct web_caller_state *lock_state(const struct web_caller *caller)
{
    struct web_callers *callers = caller->callers;
    struct web_caller_state *oldest = callers->list;
    struct web_caller_state *found = NULL;

    (void)pthread_mutex_lock(&callers->lock);
    for (size_t i = 0; i < callers->count; i++) {
        struct web_caller_state *state = &callers->list[i];

        if (state->seen_s + UPLOAD_IDLE_S < caller->now_s) {
            drop_upload(state);
        }
        found = assay_key_equal(&state->key, &caller->key) ? state : found;
        oldest = state->seen_s < oldest->seen_s ? state : oldest;
    }
    if (found == NULL) {
        found = callers->count < WEB_CALLERS_MAX
                    ? &callers->list[callers->count++]
                    : oldest;
        drop_upload(found);
        *found = (struct web_caller_state){.key = caller->key};
    }
    refill(found, caller->now_s);
    return found;
}

void web_callers_init(struct web_callers *callers)
{
    (void)pthread_mutex_init(&callers->lock, NULL);
}

void web_callers_clear(struct web_callers *callers)
{
    for (size_t i = 0; i < callers->count; i++) {
        drop_upload(&callers->list[i]);
    }
    (void)pthread_mutex_destroy(&callers->lock);
}

bool web_caller_state_spend(const struct web_caller *caller, enum web_cost cost,
                            uint64_t amount)
{
    struct web_caller_state *state = lock_state(caller);
    const bool fits = amount <= limits[cost].at_once - state->spent[cost];

    state->spent[cost] += fits ? amount : 0;
    (void)pthread_mutex_unlock(&caller->callers->lock);
    return fits;
}

bool web_caller_state_log_in(const struct web_caller *caller,
                             uint64_t challenge)
{
    struct web_caller_state *state = lock_state(caller);
    uint64_t *least = state->logins;
    bool is_new = true;

    for (size_t i = 0; i < WEB_CALLER_STATE_LOGINS; i++) {
        is_new = is_new && state->logins[i] != challenge;
        least = state->logins[i] < *least ? &state->logins[i] : least;
    }
    is_new = is_new && challenge > *least;
    if (is_new) {
        *least = challenge;
    }
    (void)pthread_mutex_unlock(&caller->callers->lock);
    return is_new;
}

FILE *web_caller_state_take_upload(const struct web_caller *caller)
{
    struct web_caller_state *state = lock_state(caller);
    FILE *upload = state->upload;

    state->upload = NULL;
    (void)pthread_mutex_unlock(&caller->callers->lock);
    return upload;
}

void web_caller_state_keep_upload(const struct web_caller *caller, FILE *upload)
{
    struct web_caller_state *state = lock_state(caller);

    drop_upload(state);
    state->upload = upload;
    (void)pthread_mutex_unlock(&caller->callers->lock);
}
