/* SPDX-License-Identifier: Apache-2.0 */
/* Hacker News: its pages, the items of its API, and Algolia's trees. */
#include "services.h"

#include "protocol/reading/ascii.h"

#define ORIGIN "https://news.ycombinator.com"
#define INDENT_PIXELS 40
#define DEPTH_MAX 256 /* Deeper replies lose only their parent. */

/* The latest post at each depth; the story is at 0. */
struct ancestors {
    const char *ids[DEPTH_MAX];
};

/* The page has all that is needed. Algolia serves if the page is refused. */
static bool locate(struct fmt_collector *collector)
{
    const char *id = fmt_value_after(collector, collector->url,
                                     "//news.ycombinator.com/item?id=");

    if (id[0] != '\0' && collector->count == 0) {
        fmt_collector_ask(
            collector,
            fmt_collector_format(collector,
                                 "https://hn.algolia.com/api/v1/items/%s", id));
    }
    return id[0] != '\0';
}

static void add_post(struct fmt_collector *collector,
                     struct fmt_post_facts facts, const char *origin)
{
    const struct assay_bytes text = assay_buffer_bytes(&collector->own.text);

    facts.is_deleted |= text.len == 0 || assay_ascii_is(text, "[deleted]") ||
                        assay_ascii_is(text, "[flagged]") ||
                        assay_ascii_is(text, "[dead]");
    facts.has_quote_marks = true;
    if (facts.id[0] != '\0') {
        facts.url =
            fmt_collector_format(collector, "%s/item?id=%s", origin, facts.id);
    }
    fmt_collector_add(collector, &facts);
}

static void ask_for_kids(struct fmt_collector *collector,
                         const struct fmt_tree *kids)
{
    const char *mark = strstr(collector->url, "/item/");

    for (const struct fmt_tree *at = NULL;
         (at = fmt_tree_next(kids, at)) != NULL;) {
        const char *id = fmt_value_json(collector, at, "");

        fmt_collector_mention(collector, id, 1);
        if (mark != NULL) {
            fmt_collector_ask(
                collector, fmt_collector_format(collector, "%.*s/item/%s.json",
                                                (int)(mark - collector->url),
                                                collector->url, id));
        }
    }
}

/* Any site can answer as the two APIs do. */
static const char *home_of_items(struct fmt_collector *collector)
{
    return fmt_value_is_from(collector, "hn.algolia.com") ||
                   fmt_value_is_from(collector, "hacker-news.firebaseio.com")
               ? ORIGIN
               : fmt_value_origin(collector, ORIGIN);
}

static void read_item(struct fmt_collector *collector,
                      const struct fmt_tree *item)
{
    const bool is_algolia = fmt_tree_get(item, "created_at") != NULL;
    const char *title = fmt_value_json(collector, item, "title");
    struct fmt_post_facts facts = {
        .id = fmt_value_json(collector, item, "id"),
        .parent = fmt_value_json(collector, item,
                                 is_algolia ? "parent_id" : "parent"),
        .author = fmt_value_json(collector, item, is_algolia ? "author" : "by"),
        .time =
            fmt_value_json(collector, item, is_algolia ? "created_at" : "time"),
        .is_deleted = fmt_tree_get(item, "deleted") != NULL,
        .is_cut = item->is_cut};

    if (facts.parent[0] == '\0') {
        facts.parent = fmt_value_json(
            collector, fmt_tree_parent(fmt_tree_parent(item)), "id");
    }
    if (fmt_tree_get(item, "descendants") != NULL) {
        collector->stated_count = 1 + fmt_value_count(item, "descendants");
    }
    fmt_collector_title(collector, title);
    fmt_words_plain(&collector->own, title);
    fmt_words_html(collector, fmt_value_json(collector, item, "text"));
    add_post(collector, facts, home_of_items(collector));
    ask_for_kids(collector, fmt_tree_get(item, "kids"));
}

static bool is_item(const struct fmt_tree *node)
{
    const struct fmt_tree *id = fmt_tree_get(node, "id");

    if (id == NULL || id->type != FMT_TREE_OTHER) {
        return false;
    }
    if (fmt_tree_get(node, "type") == NULL &&
        fmt_tree_get(node, "text") == NULL &&
        fmt_tree_get(node, "children") == NULL) {
        return false;
    }
    if (fmt_tree_get(node, "created_at") != NULL) {
        return fmt_tree_get(node, "children") != NULL &&
               (fmt_tree_get(node, "author") != NULL ||
                fmt_tree_says(node, "type", "comment"));
    }
    return fmt_tree_get(node, "time") != NULL &&
           (fmt_tree_get(node, "by") != NULL ||
            fmt_tree_says(node, "type", "comment"));
}

static void read_json(struct fmt_collector *collector,
                      const struct fmt_tree *value)
{
    for (const struct fmt_tree *at = value; at < value + value->size; at++) {
        if (is_item(at)) {
            read_item(collector, at);
        }
    }
}

static struct fmt_post_facts read_head(struct fmt_collector *collector,
                                       const struct fmt_tree *head)
{
    const char *link = fmt_value_attribute(
        collector, fmt_tree_find(head, "href=item?id="), "href");
    const char *time =
        fmt_value_attribute(collector, fmt_tree_find(head, ".age"), "title");
    const struct fmt_post_facts facts = {
        .id = fmt_value_after(collector, link, "id="),
        .author = fmt_value_or(
            fmt_value_text(collector, fmt_tree_find(head, ".hnuser")),
            fmt_value_text(collector, fmt_tree_find(head, "href=user?id="))),
        .time = fmt_collector_format(collector, "%.19sZ", time)};

    if (time[0] == '\0' && facts.author[0] != '\0') {
        fmt_collector_problem(collector,
                              "The page says only how long ago its posts were "
                              "written, so they have no dates.");
    }
    return facts;
}

/* Pages from before 2022 have a story's text in a cell without a class. */
static const struct fmt_tree *find_story_text(const struct fmt_tree *table,
                                              const struct fmt_tree *head)
{
    const struct fmt_tree *cell = fmt_tree_find(table, ".toptext");

    if (cell != NULL) {
        return cell;
    }
    for (cell = head;
         (cell = fmt_tree_find_after(table, cell, "td")) != NULL;) {
        if (cell->content.len > 0) {
            return fmt_tree_find(cell, "form") == NULL &&
                           fmt_tree_find(cell, ".comhead") == NULL
                       ? cell
                       : NULL;
        }
    }
    return NULL;
}

static const char *read_story(struct fmt_collector *collector,
                              const struct fmt_tree *head)
{
    const struct fmt_tree *table = fmt_tree_parent(fmt_tree_parent(head));
    const struct fmt_post_facts facts = read_head(collector, head);
    const struct fmt_tree *at = NULL;
    const char *title = "";

    while (title[0] == '\0' &&
           (at = fmt_tree_find_after(table, at, "class=title")) != NULL) {
        title = fmt_value_text(collector, fmt_tree_find(at, "a"));
    }
    for (at = NULL; (at = fmt_tree_find_after(head, at, "a")) != NULL;) {
        if (fmt_tree_is(at, "href=item?id=") &&
            assay_ascii_contains(at->content, "comment")) {
            collector->stated_count = 1 + fmt_value_number(at->content);
        }
    }
    if (facts.id[0] != '\0') {
        fmt_collector_title(collector, title);
        fmt_words_plain(&collector->own, title);
        fmt_words_element(collector, find_story_text(table, head));
        add_post(collector, facts, fmt_value_origin(collector, ORIGIN));
    }
    return facts.id;
}

static void read_comment(struct fmt_collector *collector,
                         const struct fmt_tree *cell, size_t depth,
                         struct ancestors *ancestors)
{
    const struct fmt_tree *head = fmt_tree_find(cell, ".comhead");
    struct fmt_post_facts facts = read_head(collector, head);

    if (head == NULL) {
        return;
    }
    if (depth < DEPTH_MAX) {
        facts.parent = depth > 0 ? ancestors->ids[depth - 1] : NULL;
        ancestors->ids[depth] = facts.id;
    }
    facts.is_cut = cell->is_cut;
    fmt_words_element(collector, fmt_tree_find(cell, ".comment"));
    add_post(collector, facts, fmt_value_origin(collector, ORIGIN));
}

static void read_html(struct fmt_collector *collector,
                      const struct fmt_tree *root)
{
    const struct fmt_tree *item = fmt_tree_find(root, ".fatitem");
    const struct fmt_tree *story =
        fmt_tree_find(item != NULL ? item : root, ".subtext");
    const char *more = fmt_value_attribute(
        collector, fmt_tree_find(root, ".morelink"), "href");
    struct ancestors ancestors = {{NULL}};
    size_t depth = 0;

    if (item == NULL && story != NULL &&
        fmt_tree_find_after(root, story, ".subtext") != NULL) {
        return; /* A list of stories. */
    }
    if (story != NULL) {
        ancestors.ids[0] = read_story(collector, story);
    }
    for (const struct fmt_tree *at = root; at < root + root->size; at++) {
        if (fmt_tree_is(at, "indent=")) {
            depth = 1 + fmt_value_number(fmt_tree_attribute(at, "indent"));
            at += at->size - 1;
        } else if (fmt_tree_is(at, "src=s.gif") &&
                   fmt_tree_is(at, "height=1")) {
            const size_t width =
                fmt_value_number(fmt_tree_attribute(at, "width"));

            depth =
                width % INDENT_PIXELS == 0 ? 1 + width / INDENT_PIXELS : depth;
        } else if (fmt_tree_is(at, ".default")) {
            read_comment(collector, at, depth, &ancestors);
            at += at->size - 1;
        }
    }
    collector->next_page = NULL;
    if (strstr(more, "?id=") != NULL && collector->count > 0) {
        collector->next_page = fmt_collector_format(
            collector, "%s/item%s", fmt_value_origin(collector, ORIGIN),
            strstr(more, "?id="));
    } else if (collector->count > 0 &&
               fmt_tree_find(root, "href=/x?fnid=") != NULL) {
        fmt_collector_problem(
            collector,
            "The thread goes on, on a page that is not in this file.");
    }
}

const struct fmt_service fmt_hacker_news = {.name = "Hacker News",
                                            .order = FMT_POSTS_AS_TREE,
                                            .domain = "news.ycombinator.com",
                                            .locate = locate,
                                            .read_json = read_json,
                                            .html_mark = "item?id=",
                                            .read_html = read_html};
