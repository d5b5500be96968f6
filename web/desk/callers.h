/* SPDX-License-Identifier: Apache-2.0 */
/*
 * callers.h - what the node remembers of each member's key while it runs: its
 * limits, its last logins and its upload. Works on any thread.
 */
#ifndef ASSAY_WEB_DESK_CALLERS_H
#define ASSAY_WEB_DESK_CALLERS_H

#include "protocol/id.h"

#include <pthread.h>
#include <stdio.h>

/* Keys at work on one node. The one that was idle longest makes room. */
#define WEB_CALLERS_MAX 1024

/* Windows of one key that can log in at the same moment. */
#define WEB_CALLER_STATE_LOGINS 8

enum web_cost {
    WEB_COST_CALL,
    WEB_COST_RECORD,
    WEB_COST_CAPTURE,
    WEB_COST_BYTE,
    WEB_COST_MEDIA_BYTE,
    WEB_COST_COUNT
};

struct web_caller_state {
    struct assay_key key;
    uint64_t seen_s;
    uint64_t spent[WEB_COST_COUNT];
    uint64_t logins[WEB_CALLER_STATE_LOGINS];
    FILE *upload;
};

struct web_callers {
    pthread_mutex_t lock;
    size_t count;
    struct web_caller_state list[WEB_CALLERS_MAX];
};

/* A key at a moment. */
struct web_caller {
    struct web_callers *callers;
    struct assay_key key;
    uint64_t now_s;
};

/* callers must be zeros. */
void web_callers_init(struct web_callers *callers);
void web_callers_clear(struct web_callers *callers);

/* False if the key is over its limit; nothing is spent then. */
bool web_caller_state_spend(const struct web_caller *caller, enum web_cost cost,
                            uint64_t amount);

/* False if the key may have used this challenge before. Numbers rise from 1. */
bool web_caller_state_log_in(const struct web_caller *caller,
                             uint64_t challenge);

/* Hands over the key's unfinished upload, or NULL. */
FILE *web_caller_state_take_upload(const struct web_caller *caller);

/* Takes an upload, in place of any other. */
void web_caller_state_keep_upload(const struct web_caller *caller,
                                  FILE *upload);

#endif
