/* SPDX-License-Identifier: Apache-2.0 */
/* One capture's way from a peer to its place. */
#include "captures_internal.h"
#include "system/array.h"

#include "../process/clock.h"
#include "protocol/check.h"

#include <stdlib.h>

/* All peers are asked again after this, and each time after twice as long. A
 * peer may have the bytes a moment after the record. */
#define RETRY_MS 1000

/* When all peers that were not asked yet are busy. */
#define BUSY_MS 500

/* How long to wait for busy peers when the others do not have the bytes. */
#define WAIT_MS ((uint64_t)2 * 60 * 1000)

static uint64_t less(uint64_t from, uint64_t part)
{
    return from > part ? from - part : 0;
}

static bool is_within(const struct node_fetch *fetch, uint64_t quota,
                      uint64_t used, uint64_t len)
{
    const uint64_t spare =
        fetch->is_large && fetch->total == UINT64_MAX ? quota / 10 : 0;

    return used <= quota && len + spare <= quota - used;
}

static bool is_own(const struct node_fetch *fetch)
{
    return store_teams_have(&fetch->captures->desks, &fetch->team);
}

static void tell_quota(const struct node_fetch *fetch)
{
    bool *is_told = &fetch->captures->is_quota_told[is_own(fetch)];

    if (!*is_told) {
        node_log_event(fetch->captures->log, NODE_LOG_WARN,
                       "captures-quota-reached", "files",
                       is_own(fetch) ? "own" : "others");
    }
    *is_told = true;
}

static void tell_team_quota(const struct node_fetch *fetch)
{
    struct node_captures *captures = fetch->captures;
    struct assay_buffer *told = &captures->told_teams;
    char team[ASSAY_ID_TEXT_MAX];

    if (!system_array_has_id(system_array_items(told),
                             told->len / sizeof(fetch->team), &fetch->team)) {
        SYSTEM_ARRAY_ADD(told, fetch->team);
        assay_id_format(ASSAY_ID_TEAM, fetch->team.hash, team);
        node_log_event(captures->log, NODE_LOG_WARN,
                       "captures-team-quota-reached", "team", team);
    }
}

/* Not by held, which the pool may be writing. */
static uint64_t share_of(const struct node_fetch *fetch)
{
    return fetch->total != UINT64_MAX ? fetch->total : fetch->need;
}

/* What the files of the node's desks take, with those on their way. */
static uint64_t own_size(const struct node_fetch *fetch)
{
    const struct node_captures *captures = fetch->captures;
    const struct store_usage *usage = system_array_items(&captures->usage);
    uint64_t size = is_own(fetch) ? fetch->held : 0;

    for (size_t i = 0; i < captures->usage.len / sizeof(*usage); i++) {
        if (store_teams_have(&captures->desks, &usage[i].team)) {
            size += usage[i].size;
        }
    }
    for (size_t i = 0; i < NODE_CAPTURES_WANTED_MAX; i++) {
        const struct node_fetch *other = &captures->fetches[i];

        if (other != fetch && other->is_used && is_own(other)) {
            size += share_of(other);
        }
    }
    return size;
}

/* How much of the quota is closed to a fetch. To other teams' files, the unused
 * reserve is closed, too. To own files, others close at most their half. */
static uint64_t closed_to(const struct node_fetch *fetch, uint64_t used)
{
    const struct node_captures *captures = fetch->captures;
    const uint64_t reserve =
        captures->desks.count > 0 ? captures->quota / 2 : 0;
    const uint64_t own = own_size(fetch);

    return is_own(fetch)
               ? used - less(less(used, own), captures->quota - reserve)
               : used + less(reserve, own);
}

bool node_fetch_fits(const struct node_fetch *fetch, uint64_t len)
{
    struct node_captures *captures = fetch->captures;
    const struct store_usage *usage =
        store_usage_of(&captures->usage, &fetch->team);
    uint64_t of_team = fetch->held + (usage != NULL ? usage->size : 0);
    uint64_t used = captures->counts.used;

    for (size_t i = 0; i < NODE_CAPTURES_WANTED_MAX; i++) {
        const struct node_fetch *other = &captures->fetches[i];

        if (other != fetch && other->is_used) {
            used += other->need;
            of_team += assay_id_equal(&other->team, &fetch->team)
                           ? share_of(other)
                           : 0;
        }
    }
    if (!is_within(fetch, captures->quota, closed_to(fetch, used), len)) {
        tell_quota(fetch);
        return false;
    }
    if (!is_within(fetch, captures->team_quota, of_team, len)) {
        tell_team_quota(fetch);
        return false;
    }
    return true;
}

static void free_parts(struct node_part *part)
{
    while (part != NULL) {
        struct node_part *next = part->next;

        free(part);
        part = next;
    }
}

/* The bytes that were written are gone. */
static void give_back(struct node_fetch *fetch)
{
    struct node_captures_counts *counts = &fetch->captures->counts;

    counts->used = less(counts->used, fetch->held);
    fetch->need += fetch->held;
    fetch->held = 0;
}

void node_fetch_release(struct node_fetch *fetch, bool keep)
{
    struct node_captures *captures = fetch->captures;

    ASSAY_CHECK(fetch->is_used && !fetch->is_working);
    struct store_usage *usage = store_usage_of(&captures->usage, &fetch->team);

    if (fetch->is_kept && usage != NULL) {
        usage->size += fetch->held;
    }
    if (!keep) {
        give_back(fetch);
    }
    store_incoming_close(fetch->incoming, keep);
    free_parts(fetch->first);
    free_parts(fetch->writing);
    *fetch = (struct node_fetch){.captures = captures};
    captures->wanted--;
}

static void begin_line(struct node_log_line *line,
                       const struct node_fetch *fetch,
                       enum node_log_level level, const char *event)
{
    char hex[2 * ASSAY_HASH_SIZE + 1];

    for (size_t i = 0; i < sizeof(fetch->sha256); i++) {
        (void)snprintf(hex + 2 * i, 3, "%02x", fetch->sha256[i]);
    }
    node_log_begin(line, fetch->captures->log, level, event);
    node_log_text(line, "sha256", hex);
}

static void log_fetch(const struct node_fetch *fetch, enum node_log_level level,
                      const char *event, enum assay_err err)
{
    struct node_log_line line;

    begin_line(&line, fetch, level, event);
    if (err != ASSAY_OK) {
        node_log_err(&line, err);
    }
    node_log_end(&line);
}

/* Logs each node that sent some of the bytes, also if it is gone by now. The
 * sender of bytes from an earlier run is unknown. */
static void log_refused(const struct node_fetch *fetch)
{
    const struct node_captures_hooks *hooks = &fetch->captures->hooks;
    size_t count = fetch->sender_count == 0 ? 1 : fetch->sender_count;

    for (size_t i = 0; i < count; i++) {
        const struct assay_key *key =
            i < fetch->sender_count ? &fetch->senders[i] : NULL;
        char node[ASSAY_ID_TEXT_MAX] = "unknown";
        struct node_log_line line;

        if (!hooks->may_log(hooks->context)) {
            continue;
        }
        if (key != NULL) {
            assay_id_format(ASSAY_ID_NODE, key->bytes, node);
        }
        begin_line(&line, fetch, NODE_LOG_WARN, "capture-refused");
        node_log_text(&line, "node", node);
        node_log_text(&line, "reason",
                      fetch->is_mixed
                          ? "it sent a part of bytes that don't match their "
                            "hash"
                          : "the bytes don't match their hash");
        node_log_end(&line);
    }
}

/* --- On the pool, with the fetch's file and parts alone */

static enum assay_err open_file(struct node_fetch *fetch)
{
    enum assay_err err = store_incoming_open(
        fetch->captures->ledger, fetch->sha256, &fetch->incoming, &fetch->held);

    if (err == ASSAY_OK && fetch->held > 0) {
        /* An earlier run may have ended just before the finish. */
        fetch->is_kept = store_incoming_finish(fetch->incoming) == ASSAY_OK;
    }
    return err;
}

static enum assay_err write_parts(struct node_fetch *fetch)
{
    enum assay_err err = ASSAY_OK;

    for (const struct node_part *part = fetch->writing;
         part != NULL && err == ASSAY_OK; part = part->next) {
        err = store_incoming_add(fetch->incoming,
                                 (struct assay_bytes){part->data, part->len});
    }
    return err;
}

static enum assay_err finish_file(struct node_fetch *fetch)
{
    enum assay_err err = store_incoming_finish(fetch->incoming);

    fetch->is_kept = err == ASSAY_OK;
    if (err == ASSAY_E_CORRUPT) {
        err = store_incoming_restart(fetch->incoming);
    }
    return err;
}

static void work(uv_work_t *request)
{
    struct node_fetch *fetch = request->data;

    switch (fetch->job) {
    case NODE_FETCH_OPEN:
        fetch->err = open_file(fetch);
        break;
    case NODE_FETCH_WRITE:
        fetch->err = write_parts(fetch);
        break;
    case NODE_FETCH_FINISH:
        fetch->err = finish_file(fetch);
        break;
    }
}

/* --- On the loop */

/* The bytes are written, so peers may send more. */
static void tell_taken(struct node_fetch *fetch)
{
    const struct node_captures_hooks *hooks = &fetch->captures->hooks;

    for (const struct node_part *part = fetch->writing; part != NULL;
         part = part->next) {
        hooks->taken(hooks->context, part->peer, part->len);
        fetch->captures->counts.used += part->len;
        fetch->held += part->len;
        fetch->need = less(fetch->need, part->len);
    }
    free_parts(fetch->writing);
    fetch->writing = NULL;
}

static void after_open(struct node_fetch *fetch)
{
    fetch->offset = fetch->held;
    fetch->is_mixed = fetch->held > 0;
    if (fetch->is_kept) {
        fetch->total = fetch->held;
        fetch->need = 0; /* It was counted. */
    }
}

/* If the bytes were bad, the next peer is asked for all of them. */
static void after_finish(struct node_fetch *fetch)
{
    struct node_captures *captures = fetch->captures;

    if (fetch->is_kept) {
        return;
    }
    captures->counts.failed++;
    give_back(fetch);
    log_refused(fetch);
    if (!fetch->is_mixed) {
        captures->hooks.blame(captures->hooks.context, fetch->only_peer);
    } else if (fetch->last_peer > 0) {
        fetch->last_peer--; /* Ask the last one again. */
    }
    fetch->offset = 0;
    fetch->total = UINT64_MAX;
    fetch->only_peer = 0;
    fetch->sender_count = 0;
    fetch->is_mixed = false;
}

/* The bytes cannot be written. */
static void give_up(struct node_fetch *fetch)
{
    const struct node_captures_hooks *hooks = &fetch->captures->hooks;

    if (fetch->peer != 0) {
        hooks->cancel(hooks->context, fetch->peer, fetch->sha256);
    }
    node_fetch_release(fetch, true);
}

static void after_work(uv_work_t *request, int status)
{
    struct node_fetch *fetch = request->data;
    struct node_captures *captures = fetch->captures;

    ASSAY_CHECK(status == 0);
    fetch->is_working = false;
    captures->working--;
    if (captures->is_stopping) {
        return;
    }
    tell_taken(fetch);
    if (fetch->err != ASSAY_OK) {
        log_fetch(fetch, NODE_LOG_WARN, "capture-not-written", fetch->err);
        give_up(fetch);
    } else if (fetch->job == NODE_FETCH_OPEN) {
        after_open(fetch);
    } else if (fetch->job == NODE_FETCH_FINISH) {
        after_finish(fetch);
    }
}

static void start(struct node_fetch *fetch, enum node_fetch_job job)
{
    ASSAY_CHECK(!fetch->is_working);
    fetch->job = job;
    fetch->is_working = true;
    fetch->captures->working++;
    fetch->work.data = fetch;
    ASSAY_CHECK(uv_queue_work(fetch->captures->loop, &fetch->work, work,
                              after_work) == 0);
}

/* Whether to leave a fetch that no peer can serve now for another look. */
static bool is_given_up(const struct node_fetch *fetch)
{
    const struct node_captures *captures = fetch->captures;
    const struct node_captures_hooks *hooks = &captures->hooks;

    if (hooks->next_peer(hooks->context, 0) == 0) {
        return true;
    }
    if (fetch->is_put_off) {
        return !hooks->is_once && node_clock_ms() >= fetch->wanted_ms + WAIT_MS;
    }
    return hooks->is_once || fetch->tries >= NODE_CAPTURES_TRIES_MAX ||
           NODE_CAPTURES_WANTED_MAX - captures->wanted < NODE_LOOK_FOUND_MAX;
}

/* All peers were asked. */
static void rest(struct node_fetch *fetch)
{
    const struct node_captures_hooks *hooks = &fetch->captures->hooks;
    uint64_t pause_ms = RETRY_MS;

    if (!fetch->is_put_off) {
        pause_ms <<= fetch->tries++;
    }
    if (is_given_up(fetch)) {
        /* It goes on as soon as its peer is back. */
        if (fetch->sender_count > 0 &&
            hooks->next_peer(hooks->context, 0) == 0) {
            fetch->captures->wants_full_look = true;
            fetch->captures->has_more = true;
        }
        node_fetch_release(fetch, true);
        return;
    }
    store_incoming_close(fetch->incoming, true); /* Make room for others. */
    fetch->incoming = NULL;
    fetch->only_peer = 0;
    fetch->retry_ms = node_clock_ms() + pause_ms;
}

/* Asks the next peer. Busy ones are skipped: others may have the bytes, too. */
static void ask(struct node_fetch *fetch)
{
    const struct node_captures_hooks *hooks = &fetch->captures->hooks;
    uint32_t peer = hooks->next_peer(hooks->context, fetch->last_peer);

    if (fetch->last_peer == 0) {
        fetch->is_put_off = false;
        fetch->is_lacked = false;
    }
    for (; peer != 0; peer = hooks->next_peer(hooks->context, peer)) {
        enum assay_err err =
            hooks->ask(hooks->context, peer, fetch->sha256, fetch->offset);

        if (err == ASSAY_OK) {
            fetch->peer = peer;
            fetch->last_peer = peer;
            return;
        }
        fetch->is_put_off |= err == ASSAY_E_BUSY || err == ASSAY_E_EXISTS;
    }
    fetch->last_peer = 0;
    if (fetch->is_put_off && !fetch->is_lacked) {
        fetch->retry_ms = node_clock_ms() + BUSY_MS;
    } else {
        rest(fetch);
    }
}

static void keep(struct node_fetch *fetch)
{
    struct node_captures *captures = fetch->captures;

    captures->counts.fetched++;
    captures->has_kept_large |= fetch->is_large;
    log_fetch(fetch, NODE_LOG_DEBUG, "capture-kept", ASSAY_OK);
    node_fetch_release(fetch, true);
}

void node_fetch_go_on(struct node_fetch *fetch)
{
    if (fetch->is_over) {
        node_fetch_release(fetch, false);
    } else if (fetch->is_kept) {
        keep(fetch);
    } else if (fetch->first != NULL) {
        fetch->writing = fetch->first;
        fetch->first = NULL;
        start(fetch, NODE_FETCH_WRITE);
    } else if (fetch->incoming == NULL) {
        start(fetch, NODE_FETCH_OPEN);
    } else if (fetch->offset == fetch->total) {
        start(fetch, NODE_FETCH_FINISH);
    } else if (fetch->peer == 0) {
        ask(fetch);
    }
}

void node_fetch_turn_away(struct node_fetch *fetch)
{
    fetch->peer = 0;
    fetch->is_lacked = true;
}

/* Notes who has sent bytes: the peer may be gone when they turn out bad. */
static void note_sender(struct node_fetch *fetch)
{
    const struct node_captures_hooks *hooks = &fetch->captures->hooks;
    const struct assay_key *key = hooks->key(hooks->context, fetch->peer);
    size_t index = 0;

    while (index < fetch->sender_count &&
           (key == NULL || !assay_key_equal(&fetch->senders[index], key))) {
        index++;
    }
    if (key != NULL && index == fetch->sender_count &&
        index < NODE_FETCH_SENDERS_MAX) {
        fetch->senders[fetch->sender_count++] = *key;
    }
    fetch->is_mixed |= fetch->only_peer != 0 && fetch->only_peer != fetch->peer;
    fetch->only_peer = fetch->peer;
}

/* Adds bytes to those that are to be written; false without memory. */
static bool queue_bytes(struct node_fetch *fetch, struct assay_bytes bytes)
{
    struct node_part *part = fetch->first == NULL ? NULL : fetch->last;

    if (part == NULL || part->peer != fetch->peer ||
        bytes.len > sizeof(part->data) - part->len) {
        struct node_part *fresh = malloc(sizeof(*fresh));

        if (fresh == NULL) {
            return false;
        }
        fresh->next = NULL;
        fresh->peer = fetch->peer;
        fresh->len = 0;
        if (part == NULL) {
            fetch->first = fresh;
        } else {
            part->next = fresh;
        }
        fetch->last = fresh;
        part = fresh;
    }
    if (bytes.len > 0) {
        memcpy(part->data + part->len, bytes.data, bytes.len);
    }
    part->len += bytes.len;
    return true;
}

/* A record that understates a size must not get past the limits for large
 * files. */
static uint64_t size_max_of(const struct node_fetch *fetch)
{
    const struct node_captures *captures = fetch->captures;

    if (!fetch->is_media) {
        return captures->size_max;
    }
    return fetch->is_large || captures->media_max < NODE_CAPTURES_LARGE_SIZE
               ? captures->media_max
               : NODE_CAPTURES_LARGE_SIZE;
}

void node_fetch_take(struct node_fetch *fetch, const struct assay_blob *blob)
{
    struct node_captures *captures = fetch->captures;
    const struct node_captures_hooks *hooks = &captures->hooks;
    const uint64_t need = less(blob->total, fetch->held);

    ASSAY_CHECK(blob->offset == fetch->offset);
    /* The peer may lie about the size, so others are still asked. */
    const bool is_too_large = blob->total > size_max_of(fetch);

    fetch->is_over = !is_too_large && !node_fetch_fits(fetch, need);
    if (is_too_large || fetch->is_over || !queue_bytes(fetch, blob->bytes)) {
        hooks->cancel(hooks->context, fetch->peer, fetch->sha256);
        hooks->taken(hooks->context, fetch->peer, blob->bytes.len);
        node_fetch_turn_away(fetch);
        return;
    }
    note_sender(fetch);
    fetch->offset += blob->bytes.len;
    fetch->total = blob->total;
    fetch->need = need;
    if (fetch->offset == fetch->total) {
        fetch->peer = 0; /* It has sent all. */
    }
}
