/* SPDX-License-Identifier: Apache-2.0 */
/*
 * collector.h - what the readers of the services fill: the posts of one or
 * more answers, the posts that these only mention, and addresses to ask next.
 *
 * The collector keeps its first error and ignores what follows. Strings that it
 * returns are never NULL, and live as long as the thread.
 */
#ifndef ASSAY_FORMATS_THREADS_COLLECTOR_H
#define ASSAY_FORMATS_THREADS_COLLECTOR_H

#include "protocol/reading/lines.h"
#include "thread.h"
#include "tree.h"

#include <jansson.h>

/* What a reader knows of a post beside its words. Strings may be NULL. */
struct fmt_post_facts {
    const char *id;
    const char *parent;
    const char *author;
    const char *time;       /* ISO 8601 or Unix seconds. */
    const char *first_seen; /* In the same forms, as is the next. */
    const char *edited_at;
    const char *moment;
    const char *url;
    size_t reply_count;      /* Direct ones, as the service says. */
    size_t attachment_count; /* Its words may show more of them. */
    bool is_deleted;
    bool is_for_signed_in;
    bool is_edited;
    bool is_translated;
    bool is_forwarded;
    bool is_cut; /* Then it counts only if it has words and an author. */
    bool has_quote_marks; /* Lines that begin with ">" are quoted. */
};

struct fmt_collected {
    struct fmt_post post;
    size_t reply_count;
    struct assay_bytes italics; /* Its passages in italics, one a line. */
};

enum fmt_post_order {
    FMT_POSTS_AS_READ,
    FMT_POSTS_BY_NUMBER,
    FMT_POSTS_AS_TREE
};

struct fmt_service;

struct fmt_collector {
    struct fmt_thread thread; /* Gets its posts at the end. */
    const char *url;          /* Of the answer that is being read. */
    /* Its host. Empty if only the file itself says where it is from. */
    struct assay_bytes served_by;
    const struct fmt_service *reader;   /* The first that found a post. */
    const struct fmt_service *expected; /* As an address suggests. */
    const char *next_page; /* Asked for when the queue is empty; or NULL. */
    bool is_in_zip;
    enum fmt_file_origin file_origin;
    enum fmt_post_order order;
    size_t stated_count;    /* Of all posts, as the service says. */
    struct assay_lines own; /* These four are the next post's. */
    struct assay_lines quoted;
    struct assay_lines italics;
    size_t attachment_count;

    struct fmt_collected *posts;
    size_t count;
    size_t added_count; /* Also of posts that came again. */
    json_t *indexes;    /* Of the posts, by id. */
    json_t *mentioned;  /* For an id, how many posts it stands for. */
    json_t *seen;       /* The addresses that were queued or read. */
    const char **queue;
    size_t queue_count;
    size_t asked_count;
    size_t input_len; /* Of all documents so far. */
    size_t spent;     /* Bytes that were copied or searched. */
    enum assay_err err;
};

void fmt_collector_init(struct fmt_collector *collector);
void fmt_collector_fail(struct fmt_collector *collector, enum assay_err err);

/* Counts bytes that are copied or searched. False after any error. */
bool fmt_collector_spend(struct fmt_collector *collector, size_t len);

/* Leaves out zero bytes. */
const char *fmt_collector_copy(struct fmt_collector *collector,
                               struct assay_bytes text);
/* The same, and clears the buffer. */
const char *fmt_collector_take(struct fmt_collector *collector,
                               struct assay_buffer *text);
/* Empty if it would be longer than a web address. */
__attribute__((format(printf, 2, 3))) const char *
fmt_collector_format(struct fmt_collector *collector, const char *format, ...);

/* Adds a post with the words that were gathered. It replaces one of its id. */
void fmt_collector_add(struct fmt_collector *collector,
                       const struct fmt_post_facts *facts);
/* Gives a post the own and the quoted words that were gathered. */
void fmt_collector_give_words(struct fmt_collector *collector,
                              struct fmt_post *post);
/* So many posts are missing unless the one with this id comes. */
void fmt_collector_mention(struct fmt_collector *collector, const char *id,
                           size_t count);
void fmt_collector_title(struct fmt_collector *collector, const char *title);
/* Adds a sentence to the thread's problem, once. */
void fmt_collector_problem(struct fmt_collector *collector,
                           const char *sentence);

/* Sets a key's number in a table. */
void fmt_collector_put(struct fmt_collector *collector, json_t *table,
                       const char *key, size_t number);
/* Notes a key, such as an address. False if it was noted before. */
bool fmt_collector_note(struct fmt_collector *collector, const char *key);
/* Queues an address unless it was noted. */
void fmt_collector_ask(struct fmt_collector *collector, const char *url);
/* The next address to fetch; NULL at the end. */
const char *fmt_collector_next(struct fmt_collector *collector);

/* Orders the posts, counts the missing ones, and ends the collector. Clear the
 * thread in any case. */
ASSAY_MUST_CHECK
enum assay_err fmt_collector_finish(struct fmt_collector *collector,
                                    struct fmt_thread *thread_out);

/* Makes the text from the layout, which a zero follows. False: no memory. */
bool fmt_post_set_text(struct fmt_post *post, struct system_arena *arena);

#endif
