/* SPDX-License-Identifier: Apache-2.0 */
#include "message_text.h"

#include "protocol/messages/blob.h"
#include "protocol/messages/gossip.h"
#include "protocol/messages/hello.h"
#include "protocol/messages/sync.h"
#include "protocol/messages/transfer.h"
#include "testing.h"

#include <inttypes.h>
#include <stdio.h>

struct text {
    const struct history *history;
    FILE *out;
};

static const char *plural(uint64_t count)
{
    return count == 1 ? "" : "s";
}

/* -------------------------------------------------------------- records */

/* The record's place in the history; HISTORY_NONE if it is not there. */
static size_t place_of(const struct history *history, const struct assay_id *id)
{
    for (size_t index = 0; index < history_count(history); index++) {
        if (assay_id_equal(&history_item(history, index)->id, id)) {
            return index;
        }
    }
    return HISTORY_NONE;
}

static void add_record(struct text *text, size_t place)
{
    uint64_t kind;
    size_t number = 0;

    if (place == HISTORY_NONE) {
        (void)fprintf(text->out, "another record");
        return;
    }
    kind = history_item(text->history, place)->kind;
    for (size_t index = 0; index <= place; index++) {
        number += history_item(text->history, index)->kind == kind ? 1 : 0;
    }
    (void)fprintf(text->out, "%s %zu",
                  kind == ASSAY_KIND_FOUND ? "team" : assay_kind_name(kind),
                  number);
}

/* Names the first and the last of many. */
static void add_places(struct text *text, const size_t *places, size_t count)
{
    add_record(text, places[0]);
    if (count > 1) {
        (void)fprintf(text->out, count == 2 ? " and " : " to ");
        add_record(text, places[count - 1]);
    }
    if (count > 2) {
        (void)fprintf(text->out, " (%zu)", count);
    }
}

static size_t place_of_envelope(const struct history *history,
                                struct assay_bytes envelope)
{
    for (size_t index = 0; index < history_count(history); index++) {
        if (assay_bytes_equal(history_item(history, index)->envelope,
                              envelope)) {
            return index;
        }
    }
    return HISTORY_NONE;
}

static void add_records(struct text *text, struct assay_message *message)
{
    size_t places[ASSAY_RECORDS_MAX] = {0};
    size_t count = 0;
    size_t bare_count = 0;
    struct assay_records records;
    struct assay_bytes envelope;
    struct assay_bytes body;

    assert_int_equal(assay_records_read(message, &records, NULL), ASSAY_OK);
    while (assay_records_next(&records, &envelope, &body)) {
        places[count] = place_of_envelope(text->history, envelope);
        count++;
        bare_count += body.data == NULL ? 1 : 0;
    }
    add_places(text, places, count);
    if (bare_count > 0) {
        (void)fprintf(text->out, ", %zu without a body", bare_count);
    }
}

static void add_ids(struct text *text, struct assay_message *message)
{
    size_t places[ASSAY_WANT_MAX] = {0};
    struct assay_id_list list;

    assert_int_equal(assay_id_list_read(message, &list, NULL), ASSAY_OK);
    for (size_t index = 0; index < list.count; index++) {
        places[index] = place_of(text->history, &list.ids[index]);
    }
    add_places(text, places, list.count);
}

static void add_range(struct text *text, struct assay_message *message)
{
    struct assay_range range;

    assert_int_equal(assay_range_read(message, &range, NULL), ASSAY_OK);
    (void)fprintf(text->out, "%" PRIu64 " to %" PRIu64 " of the log of ",
                  range.from, range.to);
    add_record(text, place_of(text->history, &range.grant));
}

static void add_gossip(struct text *text, struct assay_message *message)
{
    struct assay_bytes gossip;
    struct assay_bytes envelope;
    struct assay_bytes body;

    assert_int_equal(assay_gossip_read(message, &gossip, NULL), ASSAY_OK);
    assert_int_equal(assay_record_split(gossip, &envelope, &body, NULL),
                     ASSAY_OK);
    add_record(text, place_of_envelope(text->history, envelope));
}

/* -------------------------------------------------------------- session */

static void add_hello(struct text *text, struct assay_message *message)
{
    struct assay_hello hello;

    assert_int_equal(assay_hello_read(message, &hello, NULL), ASSAY_OK);
    (void)fprintf(text->out, "%" PRIu64 " log%s", hello.log_count,
                  plural(hello.log_count));
}

static void add_close(struct text *text, struct assay_message *message)
{
    struct assay_close close;

    assert_int_equal(assay_close_read(message, &close, NULL), ASSAY_OK);
    (void)fprintf(text->out, "(%s) %.*s", assay_close_name(close.code),
                  (int)close.text.len, (const char *)close.text.data);
}

/* --------------------------------------------------------- anti-entropy */

static void add_follows(struct text *text, struct assay_message *message)
{
    struct assay_msg_follows follows;
    size_t count;

    assert_int_equal(assay_msg_follows_read(message, &follows, NULL), ASSAY_OK);
    count = follows.ids.len / ASSAY_SYNC_SHORT_SIZE;
    if (follows.is_all && count == 0) {
        (void)fprintf(text->out, "all teams");
        return;
    }
    (void)fprintf(text->out, "%s%zu team%s", follows.is_all ? "all but " : "",
                  count, plural(count));
}

static void add_root(struct text *text, struct assay_message *message)
{
    struct assay_msg_root root;

    assert_int_equal(assay_msg_root_read(message, &root, NULL), ASSAY_OK);
    (void)fprintf(text->out, "round %" PRIu64 ", %" PRIu64 " log%s", root.round,
                  root.log_count, plural(root.log_count));
    if (root.new_count > 0) {
        (void)fprintf(text->out, ", %" PRIu64 " new record%s", root.new_count,
                      plural(root.new_count));
    }
}

/* Where the sender stands in each log; 0 in one that it does not hold. */
static void add_frontier(struct text *text, struct assay_message *message)
{
    struct assay_msg_frontier frontier;
    struct assay_sync_entries entries;
    struct assay_sync_entry entry;
    uint64_t bucket;
    size_t left;
    size_t count = 0;

    assert_int_equal(assay_msg_frontier_read(message, &frontier, NULL),
                     ASSAY_OK);
    assay_sync_entries_init(&entries, &frontier);
    while (assay_sync_entries_bucket(&entries, &bucket, &left) == ASSAY_OK) {
        while (assay_sync_entries_next(&entries, &entry) == ASSAY_OK) {
            (void)fprintf(text->out, "%s%" PRIu64 "%s",
                          count == 0 ? "logs at " : ", ", entry.seq,
                          entry.is_plain || entry.seq == 0 ? "" : " (forked)");
            count++;
        }
    }
    if (count == 0) {
        (void)fprintf(text->out, "nothing");
    }
}

static void add_heads(struct text *text, struct assay_message *message)
{
    struct assay_msg_heads heads;
    size_t held_count = 0;

    assert_int_equal(assay_msg_heads_read(message, &heads, NULL), ASSAY_OK);
    for (uint64_t bit = 0; bit < (uint64_t)heads.held.len * 8; bit++) {
        held_count += assay_sync_bit(heads.held, bit) ? 1 : 0;
    }
    if (heads.stage != ASSAY_HEADS_CLOSE) {
        (void)fprintf(
            text->out, "%s %zu head%s at %" PRIu64,
            heads.stage == ASSAY_HEADS_ASK ? "fork? mine has" : "mine has",
            heads.head_count, plural(heads.head_count), heads.last_seq);
    }
    if (heads.stage == ASSAY_HEADS_ANSWER) {
        (void)fprintf(text->out, ", ");
    }
    if (heads.stage != ASSAY_HEADS_ASK) {
        (void)fprintf(text->out, "I hold %zu of your records", held_count);
    }
}

static void add_done(struct text *text, struct assay_message *message)
{
    static const char *const statuses[] = {"done", "done in part", "later"};
    struct assay_msg_done done;

    assert_int_equal(assay_msg_done_read(message, &done, NULL), ASSAY_OK);
    (void)fprintf(text->out, "%s", statuses[done.status]);
    if (done.status != ASSAY_DONE_LATER) {
        (void)fprintf(text->out, ", %" PRIu64 " record%s", done.count,
                      plural(done.count));
    }
}

/* ------------------------------------------------------------- captures */

static void add_blob_want(struct text *text, struct assay_message *message)
{
    struct assay_blob_want want;

    assert_int_equal(assay_blob_want_read(message, &want, NULL), ASSAY_OK);
    (void)fprintf(text->out, "%" PRIu64 " to %" PRIu64, want.offset,
                  want.offset + want.len);
}

static void add_blob(struct text *text, struct assay_message *message)
{
    struct assay_blob blob;

    assert_int_equal(assay_blob_read(message, &blob, NULL), ASSAY_OK);
    (void)fprintf(text->out, "%" PRIu64 " to %" PRIu64 " of %" PRIu64,
                  blob.offset, blob.offset + blob.bytes.len, blob.total);
}

/* What stands for a type, and the function that adds the fields. */
static const struct {
    enum assay_message_type type;
    const char *words;
    void (*add)(struct text *text, struct assay_message *message);
} types[] = {
    {ASSAY_MSG_HELLO, "hello, ", add_hello},
    {ASSAY_MSG_PING, "ping", NULL},
    {ASSAY_MSG_PONG, "pong", NULL},
    {ASSAY_MSG_CLOSE, "close ", add_close},
    {ASSAY_MSG_FOLLOWS, "follows ", add_follows},
    {ASSAY_MSG_COMPARE, "asks to compare", NULL},
    {ASSAY_MSG_ROOT, "root of ", add_root},
    {ASSAY_MSG_BUCKETS, "hashes of the logs", NULL},
    {ASSAY_MSG_FRONTIER, "frontier: ", add_frontier},
    {ASSAY_MSG_HEADS, "", add_heads},
    {ASSAY_MSG_RECORDS, "gives ", add_records},
    {ASSAY_MSG_RANGE, "wants ", add_range},
    {ASSAY_MSG_WANT, "wants ", add_ids},
    {ASSAY_MSG_LACK, "lacks ", add_ids},
    {ASSAY_MSG_DONE, "", add_done},
    {ASSAY_MSG_GOSSIP, "news: ", add_gossip},
    {ASSAY_MSG_BLOB_WANT, "wants bytes ", add_blob_want},
    {ASSAY_MSG_BLOB, "gives bytes ", add_blob},
    {ASSAY_MSG_BLOB_LACK, "lacks the capture", NULL},
};

static void write_message(struct text *text, struct assay_bytes bytes)
{
    struct assay_message message;

    assert_int_equal(assay_message_open(bytes, &message), ASSAY_OK);
    for (size_t i = 0; i < sizeof(types) / sizeof(types[0]); i++) {
        if (types[i].type != message.type) {
            continue;
        }
        (void)fprintf(text->out, "%s", types[i].words);
        if (types[i].add != NULL) {
            types[i].add(text, &message);
        }
        return;
    }
    (void)fprintf(text->out, "message %" PRIu64, message.type);
}

void message_text(const struct history *history, struct assay_bytes bytes,
                  char text_out[MESSAGE_TEXT_MAX])
{
    struct text text = {history, fmemopen(text_out, MESSAGE_TEXT_MAX, "w")};

    assert_non_null(text.out);
    write_message(&text, bytes);
    /* Fails where there was no room. */
    assert_int_equal(fclose(text.out), 0);
}
