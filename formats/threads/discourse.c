/* SPDX-License-Identifier: Apache-2.0 */
/* Discourse: its JSON, and its pages for crawlers and as browsers save them. */
#include "services.h"

#include "protocol/reading/ascii.h"

#include <stdlib.h>

#define IDS_PER_REQUEST 20
#define WHISPER 4 /* The type of a post that only the staff sees. */
/* The cookie has had both names. */
#define ORIGINAL_WORDS                                                         \
    "Cookie: automatically_translate=false; "                                  \
    "content-localization-show-original=true"

/* The parts of BASE/t/SLUG/ID. Each may be empty. */
struct topic {
    const char *base;
    const char *slug;
    const char *id;
};

/* The number of "12" or "12.json"; else "". */
static const char *number_in(struct fmt_collector *collector, const char *part)
{
    const size_t len = strspn(part, "0123456789");

    if (part[len] != '\0' && strcmp(part + len, ".json") != 0) {
        return "";
    }
    return fmt_collector_format(collector, "%.*s", (int)len, part);
}

static struct topic topic_of_url(struct fmt_collector *collector)
{
    const char *url = collector->url;
    const char *mark = strstr(url, "/t/");
    const char *first = fmt_value_after(collector, url, "/t/");
    struct topic topic = {fmt_value_origin(collector, ""), "",
                          number_in(collector, first)};

    if (mark == NULL) {
        return topic;
    }
    topic.base =
        fmt_collector_format(collector, "%.*s", (int)(mark - url), url);
    if (topic.id[0] == '\0') {
        topic.slug = first;
        topic.id =
            number_in(collector, fmt_value_after(collector, mark + 3, "/"));
    }
    return topic;
}

static const char *permalink(struct fmt_collector *collector,
                             const struct topic *topic, const char *number)
{
    if (topic->id[0] == '\0' || number[0] == '\0') {
        return NULL;
    }
    return fmt_collector_format(collector, "%s/t/%s%s%s/%s", topic->base,
                                topic->slug, topic->slug[0] != '\0' ? "/" : "",
                                topic->id, number);
}

static bool locate(struct fmt_collector *collector)
{
    const struct topic topic = topic_of_url(collector);

    if (topic.id[0] != '\0' && collector->stated_count == 0) {
        fmt_collector_ask(collector,
                          fmt_collector_format(collector, "%s/t/%s.json",
                                               topic.base, topic.id));
    }
    return topic.id[0] != '\0';
}

static void read_post(struct fmt_collector *collector,
                      const struct fmt_tree *post, struct topic topic)
{
    struct fmt_post_facts facts = {
        .id = fmt_value_json(collector, post, "post_number"),
        .parent = fmt_value_json(collector, post, "reply_to_post_number"),
        .author = fmt_value_json(collector, post, "username"),
        .time = fmt_value_json(collector, post, "created_at"),
        .is_deleted = fmt_tree_get(post, "deleted_at") != NULL ||
                      fmt_tree_get(post, "user_deleted") != NULL ||
                      fmt_tree_get(post, "hidden") != NULL,
        .is_edited = fmt_value_count(post, "version") > 1,
        .is_translated = fmt_tree_get(post, "is_localized") != NULL,
        .is_cut = post->is_cut};

    if (facts.id[0] == '\0' && facts.author[0] == '\0') {
        return;
    }
    collector->thread.is_chat |= fmt_value_count(post, "post_type") == WHISPER;
    topic.slug =
        fmt_value_or(fmt_value_json(collector, post, "topic_slug"), topic.slug);
    topic.id =
        fmt_value_or(fmt_value_json(collector, post, "topic_id"), topic.id);
    facts.url = permalink(collector, &topic, facts.id);
    if (facts.is_edited) {
        facts.edited_at = fmt_value_json(collector, post, "updated_at");
    }
    /* A translation is asked for again, since the page came without a cookie.
     */
    if (!facts.is_translated) {
        (void)fmt_collector_note(collector,
                                 fmt_value_json(collector, post, "id"));
    }
    fmt_words_html(collector, fmt_value_json(collector, post, "cooked"));
    fmt_collector_add(collector, &facts);
}

static void ask_for_rest(struct fmt_collector *collector,
                         const struct fmt_tree *stream,
                         const struct topic *topic)
{
    const struct fmt_tree *at = fmt_tree_next(stream, NULL);

    while (at != NULL) {
        struct assay_buffer query = {0};

        for (size_t count = 0; at != NULL && count < IDS_PER_REQUEST;
             at = fmt_tree_next(stream, at)) {
            const char *id = fmt_value_json(collector, at, "");

            if (fmt_collector_note(collector, id)) {
                assay_buffer_add_byte(&query, count++ == 0 ? '?' : '&');
                assay_buffer_add(&query, assay_bytes_of("post_ids%5B%5D="));
                assay_buffer_add(&query, assay_bytes_of(id));
            }
        }
        const char *ids = fmt_collector_take(collector, &query);

        if (ids[0] != '\0') {
            fmt_collector_ask(collector, fmt_collector_format(
                                             collector, "%s/t/%s/posts.json%s",
                                             topic->base, topic->id, ids));
        }
    }
}

static void read_json(struct fmt_collector *collector,
                      const struct fmt_tree *value)
{
    const struct fmt_tree *posts = fmt_tree_get(value, "post_stream.posts");
    const struct fmt_tree *stream = fmt_tree_get(value, "post_stream.stream");

    if (posts == NULL) {
        if (fmt_tree_get(value, "cooked") != NULL &&
            fmt_tree_get(value, "post_number") != NULL) {
            read_post(collector, value, topic_of_url(collector));
        }
        return;
    }
    struct topic topic = topic_of_url(collector);

    topic.slug =
        fmt_value_or(fmt_value_json(collector, value, "slug"), topic.slug);
    topic.id = fmt_value_or(topic.id, fmt_value_json(collector, value, "id"));
    fmt_collector_title(collector, fmt_value_json(collector, value, "title"));
    collector->thread.is_chat |=
        fmt_tree_says(value, "archetype", "private_message");
    for (const struct fmt_tree *at = NULL;
         (at = fmt_tree_next(posts, at)) != NULL;) {
        read_post(collector, at, topic);
    }
    if (stream != NULL) {
        collector->stated_count = stream->size - 1;
        collector->next_page = NULL;
        ask_for_rest(collector, stream, &topic);
    } else if (collector->stated_count == 0) {
        collector->stated_count = fmt_value_count(value, "posts_count");
    }
    if (topic.base[0] == '\0') {
        fmt_collector_problem(
            collector, "The file doesn't name its forum, so the posts have no "
                       "links. Give the thread's address with it.");
    }
}

/* A browser gets the topic's JSON as a string in JSON. */
static void read_preloaded(struct fmt_collector *collector, const char *json,
                           const char *topic_id)
{
    struct fmt_tree *outer = NULL;
    struct fmt_tree *inner = NULL;

    fmt_collector_fail(collector,
                       fmt_tree_of_json(assay_bytes_of(json), &outer));
    if (collector->err == ASSAY_OK) {
        json = fmt_value_json(
            collector, fmt_tree_next(outer, NULL),
            fmt_collector_format(collector, "topic_%s", topic_id));
        fmt_collector_fail(collector,
                           fmt_tree_of_json(assay_bytes_of(json), &inner));
    }
    if (collector->err == ASSAY_OK) {
        read_json(collector, fmt_tree_next(inner, NULL));
    }
    free(outer);
    free(inner);
}

/* A script has it since July 2026, and an attribute had it before. */
static const char *find_preloaded(struct fmt_collector *collector,
                                  const struct fmt_tree *root)
{
    const struct fmt_tree *holder = fmt_tree_find(root, "id=data-preloaded");

    if (fmt_tree_is(holder, "script")) {
        return fmt_collector_copy(collector, holder->content);
    }
    return fmt_value_attribute(
        collector, fmt_tree_find(root, "data-preloaded="), "data-preloaded");
}

static void read_element(struct fmt_collector *collector,
                         const struct fmt_tree *post, const struct topic *topic)
{
    const struct fmt_tree *creator = fmt_tree_find(post, ".creator");
    const struct fmt_tree *body =
        fmt_tree_find(post, creator != NULL ? ".post" : ".cooked");
    const char *position =
        fmt_value_text(collector, fmt_tree_find(post, "itemprop=position"));
    struct fmt_post_facts facts = {
        .id = fmt_value_or(
            fmt_value_after(
                collector, fmt_value_attribute(collector, post, "id"), "post_"),
            position + (position[0] == '#')),
        .is_edited = fmt_tree_find(post, ".edits") != NULL,
        .is_translated = fmt_value_asks_translation(collector),
        .is_cut = post->is_cut};

    if (creator != NULL) {
        const struct fmt_tree *name = fmt_tree_find(creator, "a");

        facts.author = fmt_value_text(collector, name != NULL ? name : creator);
        facts.time = fmt_value_or(
            fmt_value_attribute(collector,
                                fmt_tree_find(post, "itemprop=datepublished"),
                                "content"),
            fmt_value_attribute(collector, fmt_tree_find(post, "time"),
                                "datetime"));
        const char *changed = fmt_value_attribute(
            collector, fmt_tree_find(post, "itemprop=datemodified"), "content");

        facts.edited_at = strcmp(changed, facts.time) != 0 ? changed : NULL;
    } else {
        facts.author = fmt_value_attribute(
            collector, fmt_tree_find(post, "data-user-card="),
            "data-user-card");
        /* In milliseconds. */
        facts.time = fmt_collector_format(
            collector, "%.10s",
            fmt_value_attribute(collector, fmt_tree_find(post, "data-time="),
                                "data-time"));
    }
    if (body != NULL) {
        facts.url = permalink(collector, topic, facts.id);
        fmt_words_element(collector, body);
        fmt_collector_add(collector, &facts);
    }
}

static void read_html(struct fmt_collector *collector,
                      const struct fmt_tree *root)
{
    const struct topic topic = topic_of_url(collector);
    const size_t added_count = collector->added_count;

    for (const struct fmt_tree *at = root; at < root + root->size; at++) {
        if (fmt_tree_is(at, ".crawler-post") ||
            (fmt_tree_is(at, "article") && fmt_tree_is(at, "id=post_"))) {
            read_element(collector, at, &topic);
            at += at->size - 1;
        }
    }
    if (collector->added_count > added_count) {
        const char *next = fmt_value_attribute(
            collector, fmt_tree_find(root, "rel=next"), "href");
        const char *page = fmt_value_after(collector, next, "page=");

        fmt_collector_title(
            collector, fmt_value_text(collector, fmt_tree_find(root, "h1")));
        collector->next_page = NULL;
        if (page[0] != '\0') {
            collector->next_page = fmt_collector_format(
                collector, "%s/t/%s/%s?page=%s", topic.base,
                fmt_value_or(topic.slug, "-"), topic.id, page);
        }
    }
    read_preloaded(collector, find_preloaded(collector, root), topic.id);
}

const struct fmt_service fmt_discourse = {.name = "Discourse",
                                          .order = FMT_POSTS_BY_NUMBER,
                                          .cookie = ORIGINAL_WORDS,
                                          .rates = {{50, 10}, {200, 60}},
                                          .locate = locate,
                                          .read_json = read_json,
                                          .html_mark = "topic-body",
                                          .read_html = read_html};
