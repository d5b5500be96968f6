/* SPDX-License-Identifier: Apache-2.0 */
/*
 * channels.h - where a desk's notices go, and what has arrived there.
 *
 * A channel is a member's mail address or the desk's webhook. A desk's channels
 * are one file of one node (docs/engineers/store.md), so two nodes never send
 * the same notice, and no member's laptop gets the webhook's secret. All
 * functions work on any thread, and fail as system/files.h does.
 */
#ifndef ASSAY_WORKFLOW_NOTICES_CHANNELS_H
#define ASSAY_WORKFLOW_NOTICES_CHANNELS_H

#include "send.h"
#include "store/ledger.h"

#include <jansson.h>

/* More than a newsroom has members. */
#define NOTICE_CHANNELS_MAX 200

#define NOTICE_ADDRESS_SIZE 1024
#define NOTICE_CODE_SIZE 9

struct notice_channel {
    struct assay_key member; /* Zeros: the webhook. */
    char address[NOTICE_ADDRESS_SIZE];
    char app_url[NOTICE_ADDRESS_SIZE]; /* For a node without [http] url. */
    char lang[16];
    char code[NOTICE_CODE_SIZE]; /* Empty unless it has to be confirmed. */
    bool wants_test;
    json_t *delivered;      /* An object with the items' keys; or NULL. */
    uint64_t due_s;         /* When to send what is new; 0 if nothing is. */
    uint64_t attempt_count; /* Since then. */
    uint64_t notified_s;    /* The last notice that arrived, tests aside. */
    uint64_t result_s;      /* The last attempt, tests included. */
    struct notice_result result;
    uint64_t kept_until_s; /* The key is lost, and the address outlasts it. */
};

struct notice_channels {
    struct assay_id team;
    int folder;
    struct notice_channel *list;
    size_t count;
    uint64_t day;        /* Since 1970. */
    uint64_t test_count; /* Tests and wrong codes on that day. */
    bool was_damaged;    /* Channels were lost. It is saved until cleared. */
};

/* Read a desk's channels; a damaged file has none, and sets was_damaged. The
 * second also locks them for a change. Close them in any case, and soon. */
ASSAY_MUST_CHECK
enum assay_err notice_channels_read(struct store_ledger *ledger,
                                    const struct assay_id *team,
                                    struct notice_channels *channels_out);
ASSAY_MUST_CHECK
enum assay_err notice_channels_lock(struct store_ledger *ledger,
                                    const struct assay_id *team,
                                    struct notice_channels *channels_out);
ASSAY_MUST_CHECK
enum assay_err notice_channels_save(const struct notice_channels *channels);
void notice_channels_close(struct notice_channels *channels);

/* Deletes a desk's file, if it has one. */
ASSAY_MUST_CHECK
enum assay_err notice_channels_drop(struct store_ledger *ledger,
                                    const struct assay_id *team);

/* NULL if there is none. */
struct notice_channel *
notice_channels_find(const struct notice_channels *channels,
                     const struct assay_key *member);

/* The last channel takes its place. Accepts NULL. */
void notice_channels_remove(struct notice_channels *channels,
                            struct notice_channel *channel);

bool notice_channel_is_webhook(const struct notice_channel *channel);

/* "timed-out"; NULL for NOTICE_DELIVERED. */
const char *notice_failure_name(enum notice_failure failure);

#endif
