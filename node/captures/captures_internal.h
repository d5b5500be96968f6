/* SPDX-License-Identifier: Apache-2.0 */
/*
 * captures_internal.h - the fetches: captures.c chooses and drives them, and
 * captures_fetch.c does the work.
 *
 * A fetch's incoming file belongs to the pool while is_working, else to the
 * loop.
 */
#ifndef ASSAY_NODE_CAPTURES_CAPTURES_INTERNAL_H
#define ASSAY_NODE_CAPTURES_CAPTURES_INTERNAL_H

#include "captures.h"
#include "captures_look.h"
#include "store/captures/incoming.h"
#include "store/desk/usage.h"

/* Bytes on their way to the file, from one peer. Small messages share a part.
 */
struct node_part {
    struct node_part *next;
    uint32_t peer;
    size_t len;
    uint8_t data[ASSAY_BLOB_CHUNK_MAX];
};

/* Senders of bad bytes that are logged. */
#define NODE_FETCH_SENDERS_MAX 8

enum node_fetch_job { NODE_FETCH_OPEN, NODE_FETCH_WRITE, NODE_FETCH_FINISH };

struct node_fetch {
    struct node_captures *captures;
    bool is_used;
    uint8_t sha256[ASSAY_HASH_SIZE];
    struct assay_id team; /* Whose quota it takes. */
    uint64_t offset;      /* Of the next bytes from a peer. */
    uint64_t total;       /* UINT64_MAX: not known. */
    uint64_t need;        /* Of the quota, for what is not written yet. */
    bool is_media;
    bool is_large;
    uint32_t peer; /* It was asked and answers; 0: none. */
    uint32_t last_peer;
    uint32_t only_peer; /* It has sent all bytes so far; 0: none has. */
    bool is_mixed;      /* Several peers have, or an earlier run. */
    struct assay_key senders[NODE_FETCH_SENDERS_MAX]; /* Of this run. */
    size_t sender_count;
    bool is_kept;    /* It is complete and in its place. */
    bool is_over;    /* It is too large. */
    bool is_put_off; /* In this round a peer was busy, */
    bool is_lacked;  /* or did not have it. */
    unsigned tries;  /* Rounds over all peers. */
    uint64_t wanted_ms;
    uint64_t retry_ms; /* It rests until then. */

    struct store_incoming *incoming; /* NULL: not opened. */
    struct node_part *first;         /* To be written. */
    struct node_part *last;

    uv_work_t work;
    bool is_working;
    enum node_fetch_job job;
    struct node_part *writing;
    uint64_t held; /* In the file. */
    enum assay_err err;
};

struct node_captures {
    uv_loop_t *loop;
    struct store_ledger *ledger;
    const struct node_log *log;
    struct node_captures_hooks hooks;
    uint64_t keep; /* enum node_captures_keep */
    uint64_t size_max;
    uint64_t media_max;
    uint64_t quota;
    uint64_t team_quota;

    struct node_fetch fetches[NODE_CAPTURES_WANTED_MAX];
    size_t wanted;
    size_t working; /* Tasks on the pool, the look's too. */
    struct node_captures_counts counts;
    struct assay_buffer
        usage; /* Of struct store_usage, without what is being fetched. */
    bool knows_usage;         /* It has been counted, and counts.used too. */
    struct store_teams desks; /* Their files are this node's own. */
    bool is_quota_told[2];    /* For others' files, and for its own. */
    struct assay_buffer told_teams; /* Their quotas were logged. */

    uv_work_t look_work;
    struct node_look look;
    bool is_looking;
    bool wants_full_look;
    bool is_full_look; /* The step under way begins with all captures. */
    bool has_more;     /* There is more to look at. */
    bool has_news;     /* New records came during the look. */
    uint64_t late_lsn; /* The next step goes back to this capture; or 0. */
    uint64_t full_ms;  /* When the last full look began; 0: never. */
    uint64_t used;     /* What the full look found. */
    struct assay_buffer found_usage;
    bool has_found_usage; /* By the step that has just ended. */
    bool has_found_desks; /* Likewise. */
    struct store_teams found_desks;

    bool has_new_peer;   /* Since the last full look began. */
    uint8_t round;       /* Counts the full looks. */
    bool has_left_large; /* The look found more than are wanted at a time. */
    bool has_kept_large; /* Since the last full look began. */

    bool is_stopping;
};

/* Does the next step of a fetch that is not working. */
void node_fetch_go_on(struct node_fetch *fetch);

/* Ends a fetch. With keep, its bytes stay for the next time. */
void node_fetch_release(struct node_fetch *fetch, bool keep);

/* The peer that was asked sent bytes; it does not have them. */
void node_fetch_take(struct node_fetch *fetch, const struct assay_blob *blob);
void node_fetch_turn_away(struct node_fetch *fetch);

/* Whether len more bytes for a fetch, which need not be in the list yet, are
 * within the quotas, with what the others need. A large fetch that begins must
 * leave a tenth of each, and other teams' files the room of the node's desks.
 * Logs it once if not. */
bool node_fetch_fits(const struct node_fetch *fetch, uint64_t len);

#endif
