/* SPDX-License-Identifier: Apache-2.0 */
/*
 * seats.h - what the node remembers of each member's key while it runs: its
 * limits, its last logins and its upload. Works on any thread.
 */
#ifndef ASSAY_WEB_DESK_SEATS_H
#define ASSAY_WEB_DESK_SEATS_H

#include "protocol/id.h"

#include <pthread.h>
#include <stdio.h>

/* Keys at work on one node. The one that was idle longest makes room. */
#define WEB_SEATS_MAX 1024

/* Windows of one key that can log in at the same moment. */
#define WEB_SEAT_LOGINS 8

enum web_cost {
    WEB_COST_CALL,
    WEB_COST_RECORD,
    WEB_COST_CAPTURE,
    WEB_COST_BYTE,
    WEB_COST_COUNT
};

struct web_seat {
    struct assay_key key;
    uint64_t seen_s;
    uint64_t spent[WEB_COST_COUNT];
    uint64_t logins[WEB_SEAT_LOGINS];
    FILE *upload;
};

struct web_seats {
    pthread_mutex_t lock;
    size_t count;
    struct web_seat list[WEB_SEATS_MAX];
};

/* A key at a moment. */
struct web_sitter {
    struct web_seats *seats;
    struct assay_key key;
    uint64_t now_s;
};

/* seats must be zeros. */
void web_seats_init(struct web_seats *seats);
void web_seats_clear(struct web_seats *seats);

/* False if the key is over its limit; nothing is spent then. */
bool web_seat_spend(const struct web_sitter *sitter, enum web_cost cost,
                    uint64_t amount);

/* False if the key may have used this challenge before. Numbers rise from 1. */
bool web_seat_log_in(const struct web_sitter *sitter, uint64_t challenge);

/* Hands over the key's unfinished upload, or NULL. */
FILE *web_seat_take_upload(const struct web_sitter *sitter);

/* Takes an upload, in place of any other. */
void web_seat_keep_upload(const struct web_sitter *sitter, FILE *upload);

#endif
