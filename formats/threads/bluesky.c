/* SPDX-License-Identifier: Apache-2.0 */
/* Bluesky: the answers of getPostThread, and of feeds. */
#include "services.h"

#include "protocol/reading/ascii.h"

#define DOMAIN "bsky.app"
#define METHOD "/xrpc/app.bsky.feed.getPostThread"
#define SIGNED_IN_LABEL "!no-unauthenticated"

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
static const struct fmt_tree *media_in(const struct fmt_tree *embed)
{
    const struct fmt_tree *media = fmt_tree_get(embed, "media");

    return media != NULL ? media : embed;
}

static size_t count_media(const struct fmt_tree *embed)
{
    const struct fmt_tree *media = media_in(embed);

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

/* A negation takes back an earlier label of the same source. */
static bool has_signed_in_label(struct fmt_collector *collector,
                                const struct fmt_tree *labels)
{
    json_t *sources = json_object();
    const struct fmt_tree *at = NULL;

    while ((at = fmt_tree_next(labels, at)) != NULL) {
        if (!fmt_tree_says(at, "val", SIGNED_IN_LABEL)) {
            continue;
        }
        const char *source = fmt_value_json(collector, at, "src");

        if (fmt_tree_get(at, "neg") != NULL) {
            (void)json_object_del(sources, source);
        } else {
            fmt_collector_put(collector, sources, source, 1);
        }
    }
    const bool has_label = json_object_size(sources) > 0;

    json_decref(sources);
    return has_label;
}

/* The API serves such a post to anybody, and leaves hiding it to its clients.
 * The view is the service's, and the record is the author's. */
static bool is_for_signed_in(struct fmt_collector *collector,
                             const struct fmt_tree *view,
                             const struct fmt_tree *record)
{
    return has_signed_in_label(collector,
                               fmt_tree_get(view, "author.labels")) ||
           has_signed_in_label(collector, fmt_tree_get(view, "labels")) ||
           has_signed_in_label(collector,
                               fmt_tree_get(record, "labels.values"));
}

/* NULL if the embed has no link card. */
static const struct fmt_tree *card_in(const struct fmt_tree *embed)
{
    return fmt_tree_get(media_in(embed), "external");
}

static void read_embeds(struct fmt_collector *collector,
                        const struct fmt_tree *post)
{
    const struct fmt_tree *card = card_in(fmt_tree_get(post, "record.embed"));
    const struct fmt_tree *view = fmt_tree_get(post, "embed.record.record");

    if (card == NULL) {
        card = card_in(fmt_tree_get(post, "embed"));
    }
    if (view == NULL) {
        view = fmt_tree_get(post, "embed.record");
    }
    const struct fmt_tree *record = fmt_tree_get(view, "value");

    collector->attachment_count = count_media(fmt_tree_get(post, "embed"));
    collector->thread.has_signed_in_posts |=
        is_for_signed_in(collector, view, record);
    fmt_words_card(collector, card, "uri");
    fmt_words_plain(&collector->quoted,
                    fmt_value_json(collector, record, "text"));
    fmt_words_card(collector, card_in(fmt_tree_get(record, "embed")), "uri");
}

/* The text has a long address cut short. Only a facet has all of it. */
static size_t count_lost_links(struct fmt_collector *collector,
                               const struct fmt_tree *post)
{
    const struct fmt_tree *facets = fmt_tree_get(post, "record.facets");
    const char *text = fmt_value_json(collector, post, "record.text");
    size_t count = 0;

    for (const struct fmt_tree *facet = NULL;
         (facet = fmt_tree_next(facets, facet)) != NULL;) {
        const struct fmt_tree *feature =
            fmt_tree_next(fmt_tree_get(facet, "features"), NULL);

        count += fmt_value_loses_link(
            collector, text, fmt_value_json(collector, feature, "uri"));
    }
    return count;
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
        .attachment_count = count_media(fmt_tree_get(post, "record.embed")) +
                            count_lost_links(collector, post),
        .is_for_signed_in =
            is_for_signed_in(collector, post, fmt_tree_get(post, "record")),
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
    fmt_words_plain(&collector->own,
                    fmt_value_json(collector, post, "record.text"));
    read_embeds(collector, post);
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
