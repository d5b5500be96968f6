/* SPDX-License-Identifier: Apache-2.0 */
/* Reddit: its JSON, and the pages of its old and new site. */
#include "services.h"

#include "protocol/reading/ascii.h"
#include "store/url/split.h"

#include <cmark.h>
#include <stdlib.h>

#define ORIGIN "https://www.reddit.com"
#define IDS_PER_REQUEST 100
#define MARKDOWN_SIGNS_MAX 500

/* The comments that the next request asks for. */
struct wanted {
    struct assay_buffer ids;
    size_t count;
};

static bool locate(struct fmt_collector *collector)
{
    const char *url = collector->url;
    size_t len = strcspn(url, "?#");

    if (fmt_value_after(collector, url, "/comments/")[0] == '\0' ||
        (strstr(url, "/r/") == NULL && strstr(url, "reddit.com/") == NULL)) {
        return false;
    }
    len -= url[len - 1] == '/';
    if (strstr(url, ".json") == NULL) {
        fmt_collector_ask(collector,
                          fmt_collector_format(collector,
                                               "%.*s.json?raw_json=1&limit=500",
                                               (int)len, url));
    }
    return true;
}

/* "t1_abc" is the comment "abc". */
static const char *bare_id(const char *name)
{
    const char *mark = strchr(name, '_');

    return mark != NULL ? mark + 1 : name;
}

static bool is_removed(struct assay_bytes text)
{
    return assay_ascii_is(text, "[deleted]") ||
           assay_ascii_is(text, "[removed]") ||
           assay_ascii_is(text, "[ removed by reddit ]");
}

static void add_post(struct fmt_collector *collector,
                     struct fmt_post_facts facts)
{
    facts.is_deleted |= is_removed(assay_buffer_bytes(&collector->own.text));
    if (is_removed(assay_bytes_of(facts.author))) {
        facts.author = NULL;
    }
    if (store_url_begins(assay_bytes_of(facts.url), 0) &&
        fmt_value_is_elsewhere(collector, facts.url)) {
        facts.url = fmt_collector_copy(
            collector, store_url_split(assay_bytes_of(facts.url)).rest);
    }
    facts.is_translated = fmt_value_asks_translation(collector);
    if (facts.url[0] == '/') {
        facts.url = fmt_collector_format(
            collector, "%s%s", fmt_value_origin(collector, ORIGIN), facts.url);
    }
    fmt_collector_add(collector, &facts);
}

static void add_title(struct fmt_collector *collector, const char *title)
{
    fmt_collector_title(collector, title);
    fmt_words_plain(&collector->own, title);
}

/* Without raw_json, every text is escaped once more. */
static const char *unescaped(struct fmt_collector *collector,
                             const struct fmt_tree *data, const char *key)
{
    return fmt_value_unescaped(
        collector, assay_bytes_of(fmt_value_json(collector, data, key)));
}

/* The time of cmark can grow with the square of these signs. */
static bool has_too_many_signs(const char *markdown)
{
    size_t count = 0;

    for (; *markdown != '\0'; markdown++) {
        count += strchr("[<>-+*_.)\r\n", *markdown) != NULL;
    }
    return count > MARKDOWN_SIGNS_MAX;
}

static void add_body(struct fmt_collector *collector,
                     const struct fmt_tree *data, bool is_comment,
                     struct fmt_post_facts *facts)
{
    const char *html = fmt_value_json(
        collector, data, is_comment ? "body_html" : "selftext_html");

    if (html[0] == '&') {
        html = fmt_value_unescaped(collector, assay_bytes_of(html));
    }
    if (html[0] != '\0') {
        fmt_words_html(collector, html);
        return;
    }
    const char *markdown =
        unescaped(collector, data, is_comment ? "body" : "selftext");

    if (has_too_many_signs(markdown)) {
        fmt_words_plain(&collector->own, markdown);
        fmt_words_strike(&collector->own, "~~");
        facts->has_quote_marks = true;
        return;
    }
    char *made = cmark_markdown_to_html(markdown, strlen(markdown),
                                        CMARK_OPT_VALIDATE_UTF8);

    fmt_words_html(collector, made);
    fmt_words_strike(&collector->own, "~~");
    free(made);
}

static size_t count_media(const struct fmt_tree *data)
{
    const size_t count = fmt_value_length(data, "media_metadata");

    return count > 0 ? count
                     : fmt_tree_get(data, "is_reddit_media_domain") != NULL ||
                           fmt_tree_get(data, "is_video") != NULL ||
                           fmt_tree_says(data, "post_hint", "image");
}

/* A post that is no link has its own address there. */
static bool is_link(const char *url)
{
    return store_url_begins(assay_bytes_of(url), 0) &&
           strstr(url, "/comments/") == NULL;
}

/* A picture or a video is the post's link, too. */
static size_t count_attachments(struct fmt_collector *collector,
                                const struct fmt_tree *data)
{
    const size_t count = count_media(data);
    const bool has_link = fmt_tree_get(data, "is_self") == NULL &&
                          is_link(fmt_value_json(collector, data, "url"));

    return (count > 0 ? count : has_link) +
           (fmt_tree_get(data, "poll_data") != NULL);
}

static void read_thing(struct fmt_collector *collector,
                       const struct fmt_tree *data, bool is_comment)
{
    const char *id =
        fmt_value_or(bare_id(fmt_value_json(collector, data, "id")),
                     bare_id(fmt_value_json(collector, data, "name")));
    const char *link =
        is_comment ? bare_id(fmt_value_json(collector, data, "link_id")) : id;
    struct fmt_post_facts facts = {
        .id = fmt_collector_format(collector, "t%d_%s", is_comment ? 1 : 3, id),
        .parent = fmt_value_json(collector, data, "parent_id"),
        .author = fmt_value_json(collector, data, "author"),
        .time = fmt_value_json(collector, data, "created_utc"),
        .url = fmt_value_json(collector, data, "permalink"),
        .attachment_count = count_attachments(collector, data),
        .edited_at = fmt_value_json(collector, data, "edited"),
        .is_edited = fmt_tree_get(data, "edited") != NULL,
        .is_cut = data->is_cut};

    if (link[0] == '\0' && collector->count > 0) {
        link = bare_id((const char *)collector->posts[0].post.id.data);
    }
    if (facts.url[0] == '\0' && link[0] != '\0') {
        facts.url = fmt_collector_format(collector, "/comments/%s/_/%s", link,
                                         is_comment ? id : "");
    }
    if (!is_comment) {
        add_title(collector, unescaped(collector, data, "title"));
    }
    add_body(collector, data, is_comment, &facts);
    add_post(collector, facts);
}

static void ask_for(struct fmt_collector *collector, struct wanted *wanted)
{
    const char *ids = fmt_collector_take(collector, &wanted->ids);

    *wanted = (struct wanted){0};
    if (ids[0] != '\0' && collector->count > 0) {
        fmt_collector_ask(
            collector,
            fmt_collector_format(collector,
                                 "%s/api/"
                                 "morechildren.json?api_type=json&raw_json=1&"
                                 "link_id=%s&children=%s",
                                 fmt_value_origin(collector, ORIGIN),
                                 (const char *)collector->posts[0].post.id.data,
                                 ids + 1));
    }
}

/* Its count includes the replies to the comments that it names. */
static void read_more(struct fmt_collector *collector,
                      const struct fmt_tree *data, struct wanted *wanted)
{
    const struct fmt_tree *children = fmt_tree_get(data, "children");
    const size_t named = children != NULL ? children->size - 1 : 0;
    const size_t count = fmt_value_count(data, "count");
    size_t unnamed = count > named ? count - named : 0;

    if (named == 0) {
        fmt_collector_mention(
            collector,
            fmt_collector_format(collector, "below %s",
                                 fmt_value_json(collector, data, "parent_id")),
            count > 0 ? count : 1);
    }
    for (const struct fmt_tree *at = NULL;
         (at = fmt_tree_next(children, at)) != NULL; unnamed = 0) {
        const char *id = fmt_value_json(collector, at, "");

        fmt_collector_mention(collector,
                              fmt_collector_format(collector, "t1_%s", id),
                              1 + unnamed);
        assay_buffer_add_byte(&wanted->ids, ',');
        assay_buffer_add(&wanted->ids, assay_bytes_of(id));
        if (++wanted->count == IDS_PER_REQUEST) {
            ask_for(collector, wanted);
        }
    }
}

static void read_json(struct fmt_collector *collector,
                      const struct fmt_tree *value)
{
    struct wanted wanted = {0};

    for (const struct fmt_tree *at = value; at < value + value->size; at++) {
        const struct fmt_tree *data = fmt_tree_get(at, "data");

        if (data == NULL) {
            continue;
        }
        if (fmt_tree_says(at, "kind", "more")) {
            read_more(collector, data, &wanted);
        } else if (fmt_tree_says(at, "kind", "t1")) {
            read_thing(collector, data, true);
        } else if (fmt_tree_says(at, "kind", "t3")) {
            read_thing(collector, data, false);
            collector->stated_count =
                0; /* The page's count includes removed ones. */
        }
    }
    ask_for(collector, &wanted);
}

/* The paragraph around the link has the same class. */
static const struct fmt_tree *find_title(const struct fmt_tree *entry)
{
    const struct fmt_tree *title = fmt_tree_find(entry, ".title");

    return fmt_tree_is(title, "p") ? fmt_tree_find_after(entry, title, ".title")
                                   : title;
}

/* A deleted comment has its id only at the end of its link. */
static const char *id_of(struct fmt_collector *collector,
                         const struct fmt_tree *thing)
{
    const char *id = fmt_value_attribute(collector, thing, "data-fullname");

    if (id[0] != '\0') {
        return id;
    }
    struct assay_bytes link =
        assay_bytes_of(fmt_value_attribute(collector, thing, "data-permalink"));
    struct assay_bytes last = ASSAY_BYTES_NONE;

    while (link.len > 0) {
        last = store_url_cut(&link, "/");
    }
    if (last.len == 0 || !fmt_tree_is(thing, ".comment")) {
        return "";
    }
    return fmt_collector_format(collector, "t1_%.*s", (int)last.len, last.data);
}

/* The entry is a thing's own part, without the replies. */
static void read_old(struct fmt_collector *collector,
                     const struct fmt_tree *entry)
{
    const struct fmt_tree *thing = fmt_tree_parent(entry);
    const struct fmt_tree *above =
        fmt_tree_parent(fmt_tree_parent(fmt_tree_parent(thing)));
    const struct fmt_tree *edit = fmt_tree_find(entry, ".edited-timestamp");
    struct fmt_post_facts facts = {
        .id = id_of(collector, thing),
        .parent = id_of(collector, above),
        .author = fmt_value_or(
            fmt_value_attribute(collector, thing, "data-author"),
            fmt_value_text(collector, fmt_tree_find(entry, ".author"))),
        .time = fmt_value_attribute(collector, fmt_tree_find(entry, "time"),
                                    "datetime"),
        .url = fmt_value_or(
            fmt_value_attribute(collector, thing, "data-permalink"),
            fmt_value_attribute(collector, fmt_tree_find(entry, ".bylink"),
                                "href")),
        .edited_at = fmt_value_attribute(collector, edit, "datetime"),
        .is_edited = edit != NULL,
        .is_cut = entry->is_cut};

    if (collector->err != ASSAY_OK || !fmt_tree_is(thing, ".thing")) {
        return;
    }
    if (fmt_tree_is(thing, ".link")) {
        add_title(collector, fmt_value_text(collector, find_title(entry)));
        facts.attachment_count =
            fmt_tree_is(thing, "data-domain=.redd.it") ||
            fmt_tree_is(thing, "data-is-gallery=true") ||
            is_link(fmt_value_attribute(collector, thing, "data-url"));
        collector->stated_count =
            1 +
            fmt_value_number(fmt_tree_attribute(thing, "data-comments-count"));
    } else if (!fmt_tree_is(thing, ".comment")) {
        return;
    } else if (collector->count > 0 && !fmt_tree_is(above, ".thing")) {
        facts.parent = (const char *)collector->posts[0].post.id.data;
    }
    fmt_words_element(collector, fmt_tree_find(entry, ".md"));
    add_post(collector, facts);
}

static bool is_new_post(const struct fmt_tree *node)
{
    return fmt_tree_is(node, "shreddit-comment") ||
           fmt_tree_is(node, "shreddit-post");
}

static bool is_body(const struct fmt_tree *node)
{
    const struct assay_bytes slot = fmt_tree_attribute(node, "slot");

    return fmt_tree_is(node, ".md") || assay_ascii_is(slot, "comment") ||
           fmt_tree_is(node, "id=-post-rtjson-content");
}

static void read_new(struct fmt_collector *collector,
                     const struct fmt_tree *post)
{
    struct fmt_post_facts facts = {
        .id = fmt_value_or(fmt_value_attribute(collector, post, "thingid"),
                           fmt_value_attribute(collector, post, "id")),
        .parent = fmt_value_or(fmt_value_attribute(collector, post, "parentid"),
                               fmt_value_attribute(collector, post, "postid")),
        .author = fmt_value_attribute(collector, post, "author"),
        .time = fmt_value_or(
            fmt_value_attribute(collector, post, "created-timestamp"),
            fmt_value_attribute(collector, post, "created")),
        .url = fmt_value_attribute(collector, post, "permalink"),
        .is_cut = post->is_cut};

    if (fmt_tree_is(post, "shreddit-post")) {
        add_title(collector,
                  fmt_value_attribute(collector, post, "post-title"));
        facts.attachment_count = fmt_tree_is(post, "post-type=image") ||
                                 fmt_tree_is(post, "post-type=video") ||
                                 fmt_tree_is(post, "post-type=gallery") ||
                                 fmt_tree_is(post, "post-type=link") ||
                                 fmt_tree_is(post, "post-type=poll");
        collector->stated_count =
            1 + fmt_value_number(fmt_tree_attribute(post, "comment-count"));
    }
    for (const struct fmt_tree *at = post + 1;
         at < post + post->size && !is_new_post(at); at++) {
        if (facts.time[0] == '\0') {
            facts.time =
                fmt_value_or(fmt_value_attribute(collector, at, "ts"),
                             fmt_value_attribute(collector, at, "datetime"));
        }
        if (is_body(at)) {
            fmt_words_element(collector, at);
            break;
        }
    }
    add_post(collector, facts);
}

static void read_html(struct fmt_collector *collector,
                      const struct fmt_tree *root)
{
    for (const struct fmt_tree *at = root; at < root + root->size; at++) {
        if (is_new_post(at)) {
            read_new(collector, at);
        }
        if (fmt_tree_is(at, ".entry")) {
            read_old(collector, at);
            at += at->size - 1;
        } else if (is_body(at)) {
            at += at->size - 1;
        }
    }
}

const struct fmt_service fmt_reddit = {
    .name = "Reddit",
    .order = FMT_POSTS_AS_TREE,
    .domain = "reddit.com",
    .advice = "Reddit is reported to show threads only to "
              "browsers. " FMT_THREAD_ADVICE,
    .locate = locate,
    .read_json = read_json,
    .html_mark = "/comments/",
    .read_html = read_html};
