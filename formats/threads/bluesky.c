/* SPDX-License-Identifier: Apache-2.0 */
/* Bluesky: the answers of getPostThread, and of feeds. */
#include "services.h"

#include "protocol/reading/ascii.h"

#define DOMAIN "bsky.app"
#define METHOD "/xrpc/app.bsky.feed.getPostThread"

static bool locate(struct fmt_collector *collector)
{
    const char *who = fmt_value_after(collector, collector->url, "/profile/");
    const char *key = fmt_value_after(collector, collector->url, "/post/");
    const char *origin = fmt_value_origin(collector, "");

    if (strpbrk(who, ".:") == NULL || key[0] == '\0') {
        return false;
    }
    if (strcmp(fmt_value_after(collector, origin, "//"), DOMAIN) == 0) {
        origin = "https://public.api." DOMAIN;
    }
    fmt_collector_ask(collector,
                      fmt_collector_format(
                          collector,
                          "%s" METHOD "?uri=at://%s/"
                          "app.bsky.feed.post/%s&depth=1000&parentHeight=1000",
                          origin, who, key));
    return true;
}

/* The post among whose replies a node of the thread stands. */
static const char *post_above(struct fmt_collector *collector,
                              const struct fmt_tree *node)
{
    const struct fmt_tree *list = fmt_tree_parent(node);

    if (list == NULL || list->type != FMT_TREE_LIST) {
        return fmt_value_json(collector, node, "parent.post.uri");
    }
    return fmt_value_json(collector, fmt_tree_parent(list), "post.uri");
}

/* Any site can answer as Bluesky does. */
static const char *home_of_posts(struct fmt_collector *collector)
{
    return fmt_value_is_from(collector, DOMAIN)
               ? "https://" DOMAIN
               : fmt_value_origin(collector, "https://" DOMAIN);
}

/* The author's record and the service's view of it have the same layout. */
static size_t count_media(const struct fmt_tree *embed)
{
    const struct fmt_tree *media = fmt_tree_get(embed, "media");

    media = media != NULL ? media : embed;
    return fmt_value_length(media, "images") +
           fmt_value_length(media, "items") +
           (fmt_tree_get(media, "video") != NULL ||
            fmt_tree_get(media, "playlist") != NULL);
}

/* An answer has ten levels, whatever is asked. Its last posts have no list of
 * replies, and neither have the ancestors, which are in no list themselves. */
static void ask_for_deeper(struct fmt_collector *collector,
                           const struct fmt_tree *node, const char *uri)
{
    const struct fmt_tree *list = fmt_tree_parent(node);

    if (list != NULL && assay_ascii_is(list->name, "replies") &&
        fmt_tree_get(node, "replies") == NULL) {
        fmt_collector_ask(collector,
                          fmt_collector_format(
                              collector,
                              "%s" METHOD "?uri=%s&depth=1000&parentHeight=0",
                              fmt_value_origin(collector, ""), uri));
    }
}

static void read_post(struct fmt_collector *collector,
                      const struct fmt_tree *post)
{
    struct fmt_post_facts facts = {
        .id = fmt_value_json(collector, post, "uri"),
        .parent = fmt_value_json(collector, post, "record.reply.parent.uri"),
        .author = fmt_value_json(collector, post, "author.handle"),
        .time = fmt_value_json(collector, post, "record.createdAt"),
        .first_seen = fmt_value_json(collector, post, "indexedAt"),
        .reply_count = fmt_value_count(post, "replyCount"),
        .attachment_count = count_media(fmt_tree_get(post, "record.embed")),
        .is_cut = post->is_cut,
        .has_quote_marks = true};

    if (facts.parent[0] == '\0') {
        facts.parent = post_above(collector, fmt_tree_parent(post));
    }
    if (facts.reply_count > 0) {
        ask_for_deeper(collector, fmt_tree_parent(post), facts.id);
    }
    if (strcmp(facts.author, "handle.invalid") == 0) {
        facts.author = fmt_value_json(collector, post, "author.did");
    }
    facts.url = fmt_collector_format(
        collector, "%s/profile/%s/post/%s", home_of_posts(collector),
        facts.author,
        fmt_value_after(collector, facts.id, "/app.bsky.feed.post/"));
    collector->attachment_count = count_media(fmt_tree_get(post, "embed"));
    fmt_words_plain(&collector->own,
                    fmt_value_json(collector, post, "record.text"));
    fmt_words_plain(&collector->quoted,
                    fmt_value_json(collector, post, "embed.record.value.text"));
    fmt_words_plain(
        &collector->quoted,
        fmt_value_json(collector, post, "embed.record.record.value.text"));
    fmt_collector_add(collector, &facts);
}

static void read_json(struct fmt_collector *collector,
                      const struct fmt_tree *value)
{
    for (const struct fmt_tree *at = value; at < value + value->size; at++) {
        const struct fmt_tree *uri = fmt_tree_get(at, "uri");

        if (uri == NULL || !assay_ascii_has(uri->content, 0, "at:")) {
            continue;
        }
        if (fmt_tree_get(at, "record.text") != NULL) {
            read_post(collector, at);
            at += at->size - 1; /* Its author can put anything inside. */
        } else if (fmt_tree_get(at, "notFound") != NULL) {
            const struct fmt_post_facts facts = {
                .id = fmt_value_json(collector, uri, ""),
                .parent = post_above(collector, at),
                .is_deleted = true};

            fmt_collector_add(collector, &facts);
        } else if (fmt_tree_get(at, "blocked") != NULL &&
                   fmt_value_count(fmt_tree_parent(fmt_tree_parent(at)),
                                   "post.replyCount") == 0) {
            fmt_collector_mention(collector, fmt_value_json(collector, uri, ""),
                                  1);
        }
    }
}

const struct fmt_service fmt_bluesky = {.name = "Bluesky",
                                        .order = FMT_POSTS_AS_TREE,
                                        .domain = DOMAIN,
                                        .advice = FMT_THREAD_ADVICE_FOR_APPS,
                                        .locate = locate,
                                        .read_json = read_json};
